/** All that a term needs from a person, as cron's mail says it. */

import { isAboutCopying } from '../../../../term/gradebook/attention/finding.ts';
import { isNote, type ListedFinding } from '../../../../term/gradebook/attention/list.ts';
import type { GivenOptions } from '../../../../term/gradebook/remedies/command.ts';
import type { Term } from '../../../../term/gradebook/term.ts';
import { commandsOf, type NextStep } from '../../../../term/status/next-step.ts';
import { type RosterGap, rosterGaps } from '../../../../term/status/roster-gaps.ts';
import { lastChances } from '../../../../term/status/staff/last-chances.ts';
import type { Need } from '../../../../term/status/staff/need.ts';
import { statusOf } from '../../../../term/status/status.ts';
import { withTask } from '../../../../term/status/step.ts';
import { findingLines } from '../attention.ts';

export function needsOf(term: Term, listed: readonly ListedFinding[], given: GivenOptions): Need[] {
  const { next, also, later } = statusOf(term);
  const findings = listed.filter((one) => !isNote(one) && one.kind !== 'running-attempt');
  return [
    ...lastChances(term),
    ...term.book.warnings().map(({ subject, text }) => ({ keys: [`warning ${subject}`], lines: [text] })),
    ...findings.map((finding) => findingNeed(finding, given)),
    ...rosterGaps(term.book, given).map(gapNeed),
    ...[next, ...also, ...later].filter(isMailed).map((job) => jobNeed(job, given)),
  ];
}

/** Another push with the same problem is nothing new, but another request or suspicion is. */
function findingNeed(listed: ListedFinding, given: GivenOptions): Need {
  const keys = listed.cases.map(({ one, finding }) => {
    const matter = finding.request || isAboutCopying(finding) ? finding.key : finding.kind;
    return `finding ${one.work.lab} ${one.login} ${matter}`;
  });
  return { keys, lines: findingLines(listed, given, listed.isBlocking) };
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
  return withTask(steps, 'decide', 'unblock', 'fix-files').length === 0;
}

/** A job such as recording approvals isn't new with each further student. A failure is. */
function jobNeed(job: NextStep, given: GivenOptions): Need {
  return {
    keys: job.steps.flatMap(({ task, lab, owners, hasFailed }) =>
      (hasFailed ? owners : ['']).map((owner) => `step ${task} ${lab} ${owner}`),
    ),
    lines: [`To do: ${job.text}`, ...commandsOf(job, given).map((command) => `  ${command}`)],
  };
}
