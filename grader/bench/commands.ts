/** The elapsed time and the processor time of whole commands. */

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { toolRoot } from 'harness/runtime';
import {
  type Implementation,
  implementations,
  parseSelection,
} from '../src/authoring/audit/runs/implementations.ts';
import { mutated } from '../src/authoring/lab/mutants.ts';
import { listedLabNumbers, privateFolder, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { withScratch } from '../src/files/scratch.ts';
import { writeTree } from '../src/files/write.ts';
import { UsageError } from '../src/usage-error.ts';
import { compare } from './compare.ts';
import { withHabits } from './habits.ts';
import { readMistakes } from './lines/mistakes.ts';
import { baseOf } from './lines/reports.ts';

export const program = (root: string = toolRoot()): string => join(root, 'grader', 'bin', 'run.mjs');

/** Compares the start of the command line and a whole check with an empty process. */
export async function benchStart(): Promise<number> {
  await compare(9, {
    'an empty Node process': ['-e', '0'],
    'lab3 --help': [program(), 'lab3', '--help'],
    'lab3 --check --solution': [program(), 'lab3', '--check', '--solution'],
  });
  return 0;
}

/** By lab: a seeded bug of the slowest kind. Its wrong step is common and does no harm, so every random check searches to the end. */
const SLOWEST_BUGS: Readonly<Record<string, string>> = {
  lab5: 'reports-without-window',
  lab6: 'reply-with-newer-term-ignored',
};

/** By lab: a student's mistake in each of the first three stages, from `mistakes.json`. */
export const EARLY_MISTAKES: Readonly<Record<string, readonly string[]>> = {
  lab3: ['timer-set-with-old-delay', 'observers-get-old-leader', 'announcement-not-remembered'],
  lab4: ['promise-lacks-last-vote', 'accept-sent-as-learn', 'retry-timer-not-set'],
  lab5: ['last-reported-slot-skipped', 'only-leader-executes', 'sent-not-reset-in-new-round'],
};

/**
 * Times `--check` of each reference solution, of its copies with students' habits and of some early mistakes, in turns with the checkout
 * `against`. Without one, the reference takes turns with these, the starter code and the lab's unfinished stages. `only` selects seeded bugs
 * and mistakes instead.
 */
export async function benchCheck(
  labs: readonly number[] | undefined,
  against: string | undefined,
  only: string | undefined,
): Promise<number> {
  const other = otherProgram(against);
  for (const lab of (labs ?? listedLabNumbers(readCourseHere())).map(readLab)) {
    const { id } = lab.manifest;
    const check = (file: string, ...code: string[]): string[] => [file, id, '--check', ...code];
    const reference = { [`${id} --check --solution`]: check(program(), '--solution') };
    const isTimed = (one: Implementation): boolean =>
      only === undefined
        ? one.kind === 'skeleton' || one.stage !== undefined || one.name === SLOWEST_BUGS[id]
        : parseSelection({ only })(one);
    const names = only?.split(',') ?? EARLY_MISTAKES[id] ?? [];
    const mistakes = readMistakes(lab)
      .filter(({ name }) => names.some((one) => name.includes(one)))
      .map((mistake) => ({ name: mistake.name, files: mutated(baseOf(lab, mistake), mistake) }));
    const copies = [...(only === undefined ? withHabits(lab) : []), ...mistakes];
    await withScratch('bench', async (folder) => {
      const written = ({ name, files }: Pick<Implementation, 'name' | 'files'>): string => {
        writeTree(
          join(folder, name),
          files.map(({ path, text }) => [path, text]),
        );
        return join(folder, name);
      };
      if (other === undefined) {
        const all = [...copies, ...implementations(lab).filter(isTimed)];
        const rows = all.map((one) => [`  ${one.name}`, check(program(), '--impl', written(one))]);
        await compare(3, { ...reference, ...Object.fromEntries(rows) });
        return;
      }
      // The median ignores a first run that builds a checkout.
      if (only === undefined)
        await compare(5, { [`${id}, the other checkout`]: check(other, '--solution'), ...reference });
      for (const one of [...copies, ...(only === undefined ? [] : implementations(lab).filter(isTimed))]) {
        const code = ['--impl', written(one)];
        await compare(3, {
          [`${id}, the other checkout`]: check(other, ...code),
          [`${id}, ${one.name}`]: check(program(), ...code),
        });
      }
    });
  }
  return 0;
}

/** Compares `--check` of each reference with its official grading: the checks alone, and a batch with the longer search. */
export async function benchGrade(labs: readonly number[] | undefined): Promise<number> {
  for (const lab of (labs ?? listedLabNumbers(readCourseHere())).map(readLab)) {
    const { id } = lab.manifest;
    const solution = join(privateFolder(lab), 'solution');
    await withScratch('bench', async (term) => {
      submitReference(term, id, solution);
      const grade = [program(), 'grade', '--lab', id, '--private', term];
      await compare(3, {
        [`${id} --check --solution`]: [program(), id, '--check', '--solution'],
        '  grade, in the jail': [...grade, solution],
        '  grade, without it': [...grade, solution, '--sandbox', 'none'],
        // `compare` deletes `.lab`, so no result is reused.
        '  grade batch, without it': [...grade, 'batch', '--sandbox', 'none', '--out', '.lab/results'],
      });
    });
  }
  return 0;
}

/** Times the preparation of one student's exam, in turns with the checkout `against`. */
export async function benchOral(
  labs: readonly number[] | undefined,
  against: string | undefined,
): Promise<number> {
  for (const lab of (labs ?? [3, 4, 5]).map(readLab)) {
    const { id } = lab.manifest;
    await withScratch('bench', async (folder) => {
      const commands = [otherProgram(against) ?? [], program()].flat().map((file, i) => {
        const term = join(folder, String(i));
        const options = ['--lab', id, '--private', term];
        submitReference(term, id, join(privateFolder(lab), 'solution'));
        const course = JSON.parse(readFileSync(join(file, '..', '..', '..', 'labs', 'course.json'), 'utf8'));
        writeTree(term, [
          ['course.json', JSON.stringify({ ...course, year: 2027 })],
          ['groups.csv', `lab,group,login\n${id},reference,reference\n`],
        ]);
        execFileSync(process.execPath, [file, 'grade', 'batch', ...options]);
        const name = file === program() ? `oral --lab ${id}` : `${id}, the other checkout`;
        // The processor time of a jail isn't counted.
        return [name, [file, 'oral', ...options, '--seed', '1', '--sandbox', 'none']];
      });
      await compare(3, Object.fromEntries(commands));
    });
  }
  return 0;
}

function otherProgram(against: string | undefined): string | undefined {
  const other = against === undefined ? undefined : program(resolve(against));
  if (other !== undefined && !existsSync(other))
    throw new UsageError(`--against requires a checkout of this project, not ${against}.`);
  return other;
}

function submitReference(term: string, id: string, solution: string): void {
  cpSync(solution, join(term, 'solution'), { recursive: true });
  writeTree(term, [
    ['roster.csv', 'name,login\nReference,reference\n'],
    [
      'submissions.csv',
      `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${id},reference,solution,,2000-01-01T00:00:00Z,staff,0\n`,
    ],
  ]);
}
