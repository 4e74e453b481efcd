import { byLabNumber } from '../../../course/policy/lab-id.ts';
import { groupBy } from '../../lookup.ts';
import type { StudentLab } from '../grades/student-lab.ts';
import { CATEGORIES, type Category, type Finding } from './finding.ts';

/** A finding of one student in one lab. */
export interface Case {
  readonly one: StudentLab;
  readonly finding: Finding;
}

/** A finding, once for all students and labs that have it. */
export interface ListedFinding extends Finding {
  readonly labs: readonly [string, ...string[]];
  /** The students or groups in the first of the labs. */
  readonly owners: readonly string[];
  readonly cases: readonly Case[];
}

/** The list "Needs attention" of the terminal and the pages, the most urgent finding first. */
export function listFindings(
  labs: readonly (StudentLab & { readonly findings: readonly Finding[] })[],
): ListedFinding[] {
  const all = labs.flatMap((one) =>
    one.findings.map((finding) => ({
      one,
      finding,
      lab: one.work.lab,
      login: one.login,
      owners: finding.owners ?? [one.work.owner],
    })),
  );
  const listed = new Map<string, ListedFinding>();
  for (const same of groupBy(all, ({ finding, lab }) => `${lab} ${lineOf(finding)}`).values()) {
    const [{ finding, lab }] = same;
    const logins = [...new Set(same.map(({ login }) => login))];
    // Each lab has its own page for a similar pair.
    const key = `${lineOf(finding)} ${finding.pair === undefined ? logins.join() : lab}`;
    const known = listed.get(key);
    const owners = [...new Set(same.flatMap((one) => one.owners))];
    listed.set(
      key,
      known
        ? { ...known, labs: [...known.labs, lab], cases: [...known.cases, ...same] }
        : { ...finding, labs: [lab], owners, cases: same },
    );
  }
  return [...listed.values()].sort(byUrgency);
}

/** Nothing settles a note, so it is shown only on the page of its submission. */
export function isNote({ category }: Finding): boolean {
  return category === 'note';
}

/** An anomaly that holds a student back is listed with the blockers. */
export function listedAs({ category, isBlocking }: Finding): Category {
  return isBlocking ? 'blocker' : category;
}

/** Equal for findings that share a line of the list. */
function lineOf(finding: Finding): string {
  return `${listedAs(finding)} ${finding.waitsFor} ${finding.request || finding.pair ? finding.key : finding.text}`;
}

function byUrgency(a: ListedFinding, b: ListedFinding): number {
  if (a.pair && b.pair) return byLabNumber(a.labs[0], b.labs[0]) || b.pair.similarity - a.pair.similarity;
  return CATEGORIES.indexOf(listedAs(a)) - CATEGORIES.indexOf(listedAs(b));
}
