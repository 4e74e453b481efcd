/** The elapsed time and the processor time of `--check`. */

import { join } from 'node:path';
import {
  type Implementation,
  implementations,
  parseSelection,
} from '../src/authoring/audit/runs/implementations.ts';
import { mutated } from '../src/authoring/lab/mutants.ts';
import { listedLabNumbers, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { withScratch } from '../src/files/scratch.ts';
import { writeTree } from '../src/files/write.ts';
import { compare } from './compare.ts';
import { withHabits } from './habits.ts';
import { readMistakes } from './lines/mistakes.ts';
import { baseOf } from './lines/reports.ts';
import { otherCheckout, program } from './program.ts';

/** By lab: a seeded bug of the slowest kind. Its wrong step is common and does no harm, so every random check searches to the end. */
export const SLOWEST_BUGS: { readonly lab5: string; readonly [lab: string]: string } = {
  lab5: 'half-is-a-quorum',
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
  const other = against === undefined ? undefined : program(otherCheckout(against));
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
