/** Rules about what staff have recorded: adjustments and extensions. */

import { Temporal } from 'temporal-polyfill';
import { plainTime } from '../../../../course/policy/dates.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../facts/book/book.ts';
import type { Conflict } from '../../facts/book/conflicts.ts';
import { conflictsOf } from '../../facts/book/conflicts.ts';
import { decisionText } from '../../facts/book/decision-text.ts';
import type { Decision } from '../../facts/book/decisions.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import { NO_RESULT, resultName } from '../../facts/book/result-name.ts';
import { NO_TARGET } from '../../facts/records/records.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';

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

/** Points that were given for another result, for example before a wrong check was fixed. */
export function outdatedPoints({ assessment, graded }: StudentLab): Found[] {
  if (assessment.adjustment.rows.length === 0) return [];
  const now = graded && resultName(graded);
  return assessment.adjustment.rows.flatMap((row): Found[] => {
    const then = row.result;
    if (graded === undefined || then === undefined || then === now || Number(row.value) === 0) return [];
    const text = `the adjustment of ${row.value} points (${row.source}) was made ${then === NO_RESULT ? 'without a score, but a score' : `for a score of ${Number.parseInt(then, 10)}, but a new score`} of ${graded.result.points} counts now`;
    const remedies: Remedy[] = [
      { type: 'revoke', id: row.id, label: 'Revoke the points' },
      { type: 'confirm', label: 'Keep the points' },
    ];
    return [{ kind: 'outdated-points', subject: `${row.id} ${now}`, text, remedies }];
  });
}

/** Two assistants decided the same case, each in their own copy of the folder. */
export function doubleDecisions({ login, work }: StudentLab, book: Book): Found[] {
  const textOf = (one: Decision): string => {
    const { record, isTakenBack } = book.decisions.originOf(one);
    const what = `the ${decisionText(record, book.course.timeZone).replace(/^an? /, '')}`;
    if (one.revokes === undefined) return what;
    return `the ${isTakenBack || record === one ? 'removal' : 'return'} of ${what}`;
  };
  return conflictsOf(book, login, work.lab).map(({ decisions, cause }): Found => {
    const [a, b] = decisions.map((one) => `${one.by || 'staff'} recorded ${textOf(one)} (${one.source})`);
    const revocations = decisions
      .filter(({ revokes }) => revokes !== NO_TARGET)
      .map(
        (one): Remedy => ({
          type: 'revoke',
          id: one.id,
          label: `Revoke ${textOf(one)} by ${one.by || 'staff'}`,
        }),
      );
    // Otherwise, a reader of the table couldn't tell which row counts.
    const needsChoice = cause === 'overruled';
    return {
      kind: 'double-decision',
      subject: decisions
        .map(({ id }) => id)
        .sort()
        .join(' '),
      text: `${a}, and ${b}, ${CAUSES[cause]}`,
      remedies: needsChoice ? revocations : [...revocations, { type: 'confirm', label: 'Keep both' }],
      needsChoice,
      ...(decisions.some(({ table }) => table === 'renames.csv') && {
        textForStudent: 'two decisions about a changed name contradict each other',
      }),
    };
  });
}

const CAUSES: Readonly<Record<Conflict['cause'], string>> = {
  unaware: 'without knowing of each other, and both count',
  overruled: 'and only the first of them counts',
  unordered: "and their times don't tell which is later",
};

const plausibleEnd = oncePerLab(({ course }) =>
  Temporal.PlainDateTime.from(course.lastDay).add({ months: 6 }).toString(),
);

function removal(until: string): Remedy {
  return { type: 'extension', until, remove: 'yes', label: `Remove the extension until ${plainTime(until)}` };
}

/** Extensions whose date is probably mistyped. */
export function mistypedExtensions({ login, assessment, work }: StudentLab, book: Book): Found[] {
  const { course } = book;
  const { lab, dueDates, daysLate, counted } = assessment;
  const own = book.extensionsOf(login).filter((one) => one.lab === lab && one.days === undefined);
  const { extension: used, deadline } = dueDates;
  const usedIndex = own.findIndex(({ source }) => source === used?.source);
  const usual = dueDates.usual.local;
  return own.flatMap(({ until, source }, index): Found[] => {
    const extension = `${source}: the extension until ${plainTime(until)}`;
    const remedies: Remedy[] = [
      // Of two valid extensions, the later one may be the mistake.
      usedIndex >= 0 && used !== undefined && until > usual && until < used.until
        ? removal(used.until)
        : { type: 'extension', replaces: until, label: 'Correct the date' },
      removal(until),
      { type: 'confirm', label: `Keep the deadline of ${plainTime(deadline.local)}` },
    ];
    if (until > plausibleEnd(book, lab)) {
      const text = `${extension} ends long after the course`;
      return [{ kind: 'distant-extension', subject: until, text, remedies }];
    }
    // It is normal that a later row extends an extension.
    if (until > usual && (index <= usedIndex || until === used?.until || used?.days !== undefined)) return [];
    // A later push may count with the extension that was meant.
    const end = course.counts === 'best' ? lastInstant(deadline) : dueDates.cutoff;
    const hasLaterPush = work.pushes.some(({ submittedAt: at }) => at !== undefined && !isBy(at, end));
    const isLate = daysLate > 0 || counted.tooLate.length > 0 || hasLaterPush;
    const cause = used === undefined ? 'the deadline is' : `${used.source} lasts until`;
    const text = `${extension} has no effect, because ${cause} ${plainTime(deadline.local)}`;
    // The order of two valid extensions must not decide a hold.
    const category = isLate && until <= usual ? undefined : 'chore';
    return [{ kind: 'idle-extension', subject: until, category, text, remedies }];
  });
}
