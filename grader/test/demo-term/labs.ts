import { planTerm } from '../../demo-term/plan.ts';
import type { Sample, TermLab } from '../../demo-term/samples.ts';
import { createTerm } from '../../demo-term/term.ts';
import { sha256 } from '../../src/files/hash.ts';
import type { CheckResult } from '../../src/judging/result/schema.ts';
import { resultFiles, writeInto } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

/** The points of each submission, so that tests don't run any checks. */
export const POINTS: Readonly<Record<string, number>> = {
  reference: 100,
  'variant a': 100,
  'mutant a': 88,
  'mutant b': 61,
  'mutant c': 60,
  'only a': 35,
  skeleton: 0,
};

const KINDS: Record<string, Sample['kind']> = {
  reference: 'good',
  'variant a': 'good',
  'only a': 'partial',
  skeleton: 'skeleton',
};

const TERM_LABS: readonly TermLab[] = course2020.labs.map(({ id }) => ({
  id,
  folder: `${id}-x`,
  skeleton: [{ path: 'a.ts', text: 'skeleton' }],
  samples: Object.keys(POINTS).map((name) => ({
    name,
    kind: KINDS[name] ?? 'flawed',
    files: [{ path: 'a.ts', text: name }],
  })),
}));

/** Names with a spreadsheet formula, HTML, and a character that reverses the direction of text. */
const HOSTILE_NAMES: readonly string[] = [
  '=HYPERLINK("http://example.org","Mallory")',
  '<img src=x onerror=alert(1)>, Eve',
  'Trudy \u202Egnp.exe',
];

/** Creates a synthetic term with results, whose last students have hostile names. `checks`: those of each result. */
export function gradedTerm(
  folder: string,
  size: Parameters<typeof createTerm>[3],
  checks?: CheckResult[],
): void {
  const plan = planTerm(course2020, TERM_LABS, size);
  const students = plan.students.map((student, index) => ({
    ...student,
    name: HOSTILE_NAMES[size.students - 1 - index] ?? student.name,
  }));
  const pushes = createTerm(folder, course2020, TERM_LABS, size, { ...plan, students });
  for (const { lab, owner, commit, sample, at, timeSource } of pushes) {
    const given = { lab, owner, commit, points: POINTS[sample.name] ?? 0, files: sha256(sample.name) };
    const more = {
      ...{ timeSource, code: sample.files.map(({ path, text }) => ({ path, text })) },
      ...(timeSource === 'none' ? {} : { submittedAt: at.toString() }),
    };
    writeInto(folder, resultFiles({ ...given, grading: more, ...(checks && { more: { checks } }) }));
  }
}
