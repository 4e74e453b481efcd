/** What is out of date in a term, and the next step. The terminal, the overview and report.json show it. */

import { labNumber } from '../../course/policy/lab-id.ts';
import { needsOralExam } from '../../course/policy/outlook.ts';
import { isArchive } from '../gradebook/folder/folder-format.ts';
import type { Seen } from '../gradebook/tables/seen.ts';
import { isSource } from '../gradebook/tables/seen.ts';
import type { Term } from '../gradebook/term.ts';
import { groupBy } from '../lookup.ts';
import type { LabStatus } from './lab-status.ts';
import { labStatus } from './lab-status.ts';
import type { NextStep } from './next-step.ts';
import { byUrgency, decision, update } from './next-step.ts';

export interface TermStatus {
  readonly labs: readonly LabStatus[];
  readonly isFinal: boolean;
  readonly next: NextStep;
}

const known = new WeakMap<Term, TermStatus>();

export function statusOf(term: Term): TermStatus {
  const found = known.get(term);
  if (found !== undefined) return found;
  const labs = term.labs.map((lab) => labStatus(term, lab));
  const isFinal = term.students.every((one) => one.isFinal);
  const status = { labs, isFinal, next: nextOf(term, labs, isFinal) };
  known.set(term, status);
  return status;
}

function nextOf(term: Term, labs: readonly LabStatus[], isFinal: boolean): NextStep {
  const { book, students } = term;
  const done: NextStep = {
    kind: 'done',
    text: students.length === 1 ? 'The grade is final' : `All ${students.length} grades are final`,
    commands: [],
  };
  if (isArchive(book.folder))
    return isFinal
      ? done
      : {
          kind: 'update',
          text: "collect again in the term's own folder, and make a new archive",
          commands: [],
        };
  const steps = [...groupBy(labs, ({ next }) => JSON.stringify(next)).values()]
    .map((same) => ({ ...same[0].next, text: `${same[0].next.text} (${labNames(same)})` }))
    .filter(({ kind }) => kind !== 'done');
  if (book.warnings().length > 0) steps.push(decision('correct the files that need attention'));
  return steps.sort(byUrgency)[0] ?? (isFinal ? done : toEnter(term));
}

/** The labs are final, so other parts of the grade are missing. */
function toEnter({ book, students }: Term): NextStep {
  const open = students.filter(({ isFinal }) => !isFinal);
  const missing = groupBy(open, ({ grades }) => {
    if (grades.labs.some(({ isWaiting }) => isWaiting)) return 'record the approvals';
    if (grades.labPartPassed !== undefined) return 'fill in marks.csv';
    return needsOralExam(book.course, grades)
      ? 'record the oral exam'
      : 'replace an exemption with a carried-over score';
  });
  const text = [...missing]
    .map(([what, who]) => `${what} for ${someNames(who.map(({ student }) => student.login))}`)
    .join('; ');
  return {
    ...(open.every(({ grades }) => grades.labPartPassed !== undefined) ? update(text) : decision(text)),
    kind: 'enter',
  };
}

const MAX_NAMES = 8;

export function someNames(names: readonly string[]): string {
  return `${names.slice(0, MAX_NAMES).join(', ')}${names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''}`;
}

/** `Lab 3`, or `Labs 3, 4`. */
export function labNames(labs: readonly { readonly lab: string }[]): string {
  return `Lab${labs.length === 1 ? '' : 's'} ${labs.map(({ lab }) => labNumber(lab)).join(', ')}`;
}

/** One sentence for all labs with the same reason. */
export function whyNotFinal(labs: readonly Pick<LabStatus, 'lab' | 'whyOpen'>[]): string[] {
  return [...groupBy(labs, ({ whyOpen = '' }) => whyOpen)].flatMap(([why, same]) =>
    why === '' ? [] : `${labNames(same)} ${same.length === 1 ? 'is' : 'are'} not final: ${why}.`,
  );
}

export const STATUS_COLUMNS = ['collected', 'work', 'released', 'next'] as const;

/** A row of the table. `format` gets the time of the last collection. */
export function statusCells(
  { lab, workCount, ownerCount, releasedCount, next }: LabStatus,
  seen: readonly Seen[],
  format: (at: number) => string,
): string[] {
  const times = seen.flatMap((line) =>
    line.lab === lab && isSource(line.what) && line.at ? Date.parse(line.at) : [],
  );
  return [
    times.length === 0 ? '' : format(Math.max(...times)),
    times.length + workCount === 0 ? '' : `${workCount} of ${ownerCount}`,
    releasedCount === 0 ? '' : String(releasedCount),
    next.text,
  ];
}
