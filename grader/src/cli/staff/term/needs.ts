/** All that a term needs from a person, as cron's mail says it. */

import { join } from 'node:path';
import { commandLine } from '../../../course/command-line.ts';
import {
  type Book,
  editedRules,
  type GivenOptions,
  isAboutCopying,
  type ListedFinding,
  needsAttention,
  type Term,
  traitsOf,
} from '../../../term/gradebook/gradebook.ts';
import { lastChances } from '../../../term/status/at-risk.ts';
import { commandsOf, linesOf, type NextStep } from '../../../term/status/next-step.ts';
import { type RosterGap, rosterGaps } from '../../../term/status/roster-gaps.ts';
import type { Need } from '../../../term/status/staff/need.ts';
import { statusOf } from '../../../term/status/status.ts';
import { isSearch, kindOf, type Step, withTask } from '../../../term/status/step.ts';
import { findingLines } from './attention.ts';

const LAST_CHANCE_ADVICE =
  '  This limit is for new code. Consider contacting them, or granting an extension.';

export function needsOf(term: Term, listed: readonly ListedFinding[], given: GivenOptions): Need[] {
  const { next, also, later } = statusOf(term);
  const findings = listed.filter(needsAttention);
  return [
    ...lastChances(term).map(({ keys, lines }) => ({ keys, lines: [...lines, LAST_CHANCE_ADVICE] })),
    ...term.book.warnings().map(({ subject, text }) => ({ keys: [`warning ${subject}`], lines: [text] })),
    ...findings.map((finding) => findingNeed(term.book, finding, given)),
    ...rosterGaps(term.book, given).map(gapNeed),
    ...[next, ...also, ...later].filter(isMailed).map((job) => jobNeed(term, job, given)),
    ...(next.kind === 'done' ? [endOfTerm(term, next, given)] : []),
  ];
}

/** A run that failed may have missed a request, so it doesn't announce the end. */
function endOfTerm({ book }: Term, done: NextStep, given: GivenOptions): Need {
  const [archive] = commandsOf(
    { ...done, commands: [['archive', '--to FOLDER']] },
    { private: given.private },
  );
  return {
    keys: ['final'],
    lines: [
      `${done.text}: ${join(book.folder, 'report', 'csv', 'grades.csv')}`,
      'To do: submit the final grades, and archive the term',
      `  ${archive}`,
      `To do: remove the line for cron; after a later resit or regrade request, run \`${commandLine('deadline')}\` yourself`,
      '  crontab -e',
    ],
    isForDeadline: true,
    isMailedOnce: true,
  };
}

/** Another push with the same problem is nothing new, but another request or suspicion is. */
function findingNeed(book: Book, listed: ListedFinding, given: GivenOptions): Need {
  const keys = listed.cases.map(({ one, finding }) => {
    const matter = finding.request || isAboutCopying(finding) ? finding.key : finding.kind;
    return `finding ${one.work.lab} ${one.login} ${matter}`;
  });
  return {
    keys,
    lines: findingLines(book, listed, given, listed.isBlocking),
    isForDeadline: traitsOf(listed.kind).endsBy === 'grading',
  };
}

function gapNeed({ kind, subjects, text, remedy, commands }: RosterGap): Need {
  return {
    keys: subjects.map((subject) => `roster ${kind} ${subject}`),
    lines: [text, `  ${remedy}`, ...commands.map((command) => `    ${command}`)],
  };
}

/** Cron does the updates and the waiting. Some other tasks only count the findings and warnings, which are mailed one by one. */
function isMailed({ kind, steps }: NextStep): boolean {
  if (kind === 'update' || kind === 'wait' || kind === 'done') return false;
  return withTask(steps, 'decide', 'unblock', 'fix-files', 'fix-roster').length === 0;
}

function jobNeed(term: Term, job: NextStep, given: GivenOptions): Need {
  const how =
    withTask(job.steps, 'enter-marks').length > 0
      ? [`The next run reads them from ${term.book.folder}.`]
      : linesOf(job, given).map(({ text }) => text);
  return {
    keys: job.steps.flatMap((step) =>
      mattersOf(term, step).map((matter) => `step ${step.task} ${step.lab} ${matter}`),
    ),
    lines: [`To do: ${job.text}`, ...how.map((line) => `  ${line}`)],
    isForDeadline: job.steps.every(
      (step) => kindOf(step) === 'update' || (isSearch(step) && !step.hasFailed),
    ),
  };
}

/** A step is new with each edit, waiting lab or failure that it is about, but not with each further student to approve or examine. */
function mattersOf({ book }: Term, { task, owners, hasFailed }: Step): readonly string[] {
  if (task === 'settle-rules') {
    const { undecided, waitingLabs } = editedRules(book);
    return [...undecided.map((change) => JSON.stringify(change)), ...waitingLabs];
  }
  return hasFailed ? owners : [''];
}
