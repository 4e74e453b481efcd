/** Rules about what staff have recorded: adjustments, extensions and releases. */

import { Temporal } from 'temporal-polyfill';
import { plainTime } from '../../../course/policy/dates.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { basisOf, resultName } from '../book/basis.ts';
import type { Book } from '../book/book.ts';
import { conflictsOf } from '../book/conflicts.ts';
import { ignoredPointsNotes } from '../scores/limit-text.ts';
import { changesSince, releasedScore } from '../scores/score.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { forLogin } from '../tables/releases.ts';
import { type Found, oncePerLab } from './finding.ts';
import type { Remedy } from './remedy.ts';
import { choices, formatVersion } from './version-text.ts';

/** An open case holds a student back in all labs. */
export function openMisconduct({ grades: { labs, general } }: StudentLab): Found[] {
  return [...labs.flatMap(({ adjustment }) => adjustment.rows), ...general]
    .filter(({ kind, value }) => kind === 'misconduct' && value === '')
    .map(({ id, source }) => ({
      kind: 'misconduct',
      subject: id,
      text: `open misconduct case (${source})`,
      remedies: [{ type: 'revoke', id, label: 'Close the case' }],
    }));
}

export function ignoredPoints({ login, assessment }: StudentLab): Found[] {
  return ignoredPointsNotes(login, assessment).map((text) => ({
    kind: 'ignored-points',
    subject: assessment.limit?.ignoredPoints.toDecimal() ?? '',
    text,
    remedies: [{ type: 'lift' }],
  }));
}

/** Points that were given for another result, for example before a wrong check was fixed. */
export function outdatedPoints({ assessment, graded }: StudentLab): Found[] {
  const now = graded && resultName(graded);
  return assessment.adjustment.rows.flatMap((row): Found[] => {
    const then = basisOf(row)?.result;
    if (graded === undefined || then === undefined || then === now || Number(row.value) === 0) return [];
    const text = `the adjustment of ${row.value} points (${row.source}) was made for a result with ${Number.parseInt(then, 10)} points, but another result counts now, with ${graded.result.points}`;
    const remedies: Remedy[] = [
      { type: 'revoke', id: row.id, label: 'Revoke the points' },
      { type: 'confirm', label: 'Keep the points' },
    ];
    return [{ kind: 'outdated-points', subject: `${row.id} ${now}`, text, remedies }];
  });
}

/** Two assistants decided the same matter, each in their own copy of the folder. */
export function doubleDecisions({ login, assessment: { lab } }: StudentLab, book: Book): Found[] {
  return conflictsOf(book, login, lab).map(({ rows: [other, row], cause, verdict }) => {
    const what =
      other.kind === row.kind && cause === 'unaware'
        ? `each recorded ${row.kind}${verdict === 'approval' ? ' for the same attempt,' : ''} without knowing of the other, and both count`
        : `recorded ${other.kind} and ${row.kind}, ${cause === 'unaware' ? 'without knowing of each other' : "and their times don't tell which is later"}`;
    const text = `${other.by} (${other.source}) and ${row.by} (${row.source}) ${what}`;
    const remedies: Remedy[] = [
      ...[other, row].map(
        ({ id, by, source }): Remedy => ({
          type: 'revoke',
          id,
          label: other.by === row.by ? `Revoke ${source}` : `Revoke the decision by ${by}`,
        }),
      ),
      { type: 'confirm', label: 'Keep both' },
    ];
    return { kind: 'double-decision', subject: [other.id, row.id].sort().join(' '), text, remedies };
  });
}

/** A release would show the hidden checks to a student who can still submit. */
export function runningAttempts(
  { assessment: { dueDates, resits } }: StudentLab,
  { course, now }: Book,
): Found[] {
  const { extension, deadline } = dueDates;
  const isExtended =
    extension !== undefined && isBy(now, lastInstant(deadline, course.slipDays.graceMinutes));
  const until =
    resits.findLast(({ end }) => isBy(now, end))?.until ?? (isExtended ? deadline.local : undefined);
  if (until === undefined) return [];
  const text = `the ${until === deadline.local ? 'extension' : 'resit'} runs until ${plainTime(until)}, so more work may come`;
  return [
    {
      kind: 'running-attempt',
      subject: until,
      text,
      remedies: [{ type: 'confirm', label: 'The work is final' }],
    },
  ];
}

export function changedScores({ login, assessment, release }: StudentLab): Found[] {
  return changesSince(release, login, assessment).map((text) => ({
    kind: 'changed-score',
    text,
    remedies: [{ type: 'release' }],
  }));
}

export function vanishedScores({ login, assessment, work, release }: StudentLab): Found[] {
  if (assessment.counted.submission !== undefined) return [];
  const isPending = work.ungraded.some(
    ({ submittedAt }) => submittedAt === undefined || isBy(submittedAt, assessment.dueDates.cutoff),
  );
  const points = forLogin(release?.scores, login)?.points;
  if (isPending || release === undefined || points === undefined) return [];
  // Points can come from an adjustment alone. Old releases don't say so.
  const hadResult =
    release.results === undefined
      ? releasedScore(assessment).points === undefined
      : forLogin(release.results, login) !== undefined;
  if (!hadResult) return [];
  const text = `${points} points were released, but no submission counts now, after a change to groups, extensions or submissions`;
  return [
    { kind: 'vanished-score', subject: points, text, remedies: choices(...assessment.submissions.slice(-1)) },
  ];
}

/** Staff choose an upload without code to count it with 0 points. That must not hide work that arrives later. */
export function outdatedChoices({ assessment, work }: StudentLab, book: Book): Found[] {
  const { choice, submissions, windows } = assessment;
  if (choice === undefined) return [];
  const index = submissions.findIndex(({ commits }) => commits.some((id) => id.startsWith(choice.commit)));
  if (submissions[index]?.points !== 0) return [];
  const later = submissions.slice(index + 1).findLast(({ pushes }) => isBy(pushes[0]?.at, windows[0].end));
  if (later === undefined || later.points === 0) return [];
  const text = `${choice.source} chooses a submission with 0 points, but ${formatVersion(book, work, later)}`;
  return [{ kind: 'outdated-choice', subject: later.first.commit, text, remedies: choices(later) }];
}

const plausibleEnd = oncePerLab(({ course }) =>
  Temporal.PlainDateTime.from(course.lastDay).add({ months: 6 }).toString(),
);

/** Extensions whose date is probably mistyped. */
export function mistypedExtensions({ login, assessment, work }: StudentLab, book: Book): Found[] {
  const { course } = book;
  const { lab, dueDates, daysLate, counted } = assessment;
  const own = book.extensionsOf(login).filter((one) => one.lab === lab);
  const { extension: used, deadline } = dueDates;
  const usedIndex = own.findIndex(({ source }) => source === used?.source);
  const usual = course.labs.find(({ id }) => id === lab)?.deadline ?? '';
  return own.flatMap(({ until, source }, index): Found[] => {
    const extension = `${source}: the extension until ${plainTime(until)}`;
    const remedies: Remedy[] = [
      { type: 'extension', replaces: until, label: 'Correct the date' },
      { type: 'extension', until, remove: 'yes', label: 'Remove the extension' },
    ];
    if (until > plausibleEnd(book, lab)) {
      const text = `${extension} ends long after the course`;
      return [{ kind: 'distant-extension', subject: until, text, remedies }];
    }
    // It is normal that a later row extends an extension.
    if (until > usual && (index <= usedIndex || until === used?.until)) return [];
    // A later push may count with the extension that was meant.
    const end =
      course.counts === 'best' ? lastInstant(deadline, course.slipDays.graceMinutes) : dueDates.cutoff;
    const hasLaterPush = work.pushes.some(({ submittedAt: at }) => at !== undefined && !isBy(at, end));
    const isLate = daysLate > 0 || counted.tooLate.length > 0 || hasLaterPush;
    const cause = used === undefined ? 'the deadline is' : `${used.source} lasts until`;
    const text = `${extension} has no effect, because ${cause} ${plainTime(deadline.local)}`;
    // The order of two valid extensions must not decide a hold.
    const category = isLate && until <= usual ? undefined : 'chore';
    return [{ kind: 'idle-extension', subject: until, category, text, remedies }];
  });
}
