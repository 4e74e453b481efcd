import { commandLine } from '../../../course/command-line.ts';
import { byLabNumber } from '../../../course/policy/lab-id.ts';
import { groupBy } from '../../lookup.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { CATEGORIES, type Category, type Finding } from './finding.ts';

export const HOW_TO_CONFIRM = `To confirm a grade: ${commandLine('confirm', '--student NAME --lab N --reason TEXT')}`;

/** A finding, once for all students and labs that have it. */
export interface ListedFinding extends Finding {
  readonly labs: readonly [string, ...string[]];
  /** The students or groups in the first of the labs. */
  readonly owners: readonly string[];
}

/** The list "Needs attention" of the terminal and the pages, the most urgent finding first. */
export function listFindings(
  labs: readonly (StudentLab & { readonly findings: readonly Finding[] })[],
): ListedFinding[] {
  const all = labs.flatMap(({ login, work: { lab, owner }, findings }) =>
    findings.map((finding) => ({ finding, lab, login, owners: finding.owners ?? [owner] })),
  );
  const listed = new Map<string, ListedFinding>();
  for (const same of groupBy(all, ({ finding, lab }) => `${lab} ${lineOf(finding)}`).values()) {
    const [{ finding, lab }] = same;
    const logins = [...new Set(same.map(({ login }) => login))];
    // Each lab has its own page for a similar pair.
    const key = `${lineOf(finding)} ${finding.pair === undefined ? logins.join() : lab}`;
    const known = listed.get(key);
    const owners = [...new Set(same.flatMap((one) => one.owners))];
    listed.set(key, known ? { ...known, labs: [...known.labs, lab] } : { ...finding, labs: [lab], owners });
  }
  return [...listed.values()].sort(byUrgency);
}

/** An anomaly that holds a student back is listed with the blockers. */
export function listedAs({ category, isBlocking }: Finding): Category {
  return isBlocking ? 'blocker' : category;
}

/** Equal for findings that share a line of the list. */
function lineOf(finding: Finding): string {
  return `${listedAs(finding)} ${finding.request || finding.pair ? finding.key : finding.text}`;
}

function byUrgency(a: ListedFinding, b: ListedFinding): number {
  if (a.pair && b.pair) return byLabNumber(a.labs[0], b.labs[0]) || b.pair.similarity - a.pair.similarity;
  return CATEGORIES.indexOf(listedAs(a)) - CATEGORIES.indexOf(listedAs(b));
}
