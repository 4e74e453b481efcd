import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import type { Attack } from './attack.ts';
import { Frame } from './frame.ts';

const CASES = join(import.meta.dirname, 'cases');
const PARTS = join(import.meta.dirname, 'parts');

/** The cases with `word` in their names that a test file in `parts/` runs. The files there take them in turns. */
export function casesOf(testFile: string, word = ''): string[] {
  const parts = namesIn(PARTS, '.guard.test.ts');
  const cases = namesIn(CASES, '.ts').filter((name) => name.includes(word));
  if (cases.length === 0) throw new Error(`No file in ${CASES} has "${word}" in its name.`);
  return cases.filter((_, i) => parts[i % parts.length] === basename(testFile, '.guard.test.ts'));
}

function namesIn(folder: string, ending: string): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(ending))
    .map((name) => basename(name, ending))
    .sort();
}

/** Declares the tests of a part. They run one after another, so that the frame knows which attack left something behind. */
export async function testAttacks(testFile: string): Promise<void> {
  // `npm run test:attacks -- WORD` runs only attacks whose name contains the word.
  const names = casesOf(testFile, process.env.LAB_ATTACK);
  const attacks: { default: Attack }[] = await Promise.all(
    names.map((name) => import(join(CASES, `${name}.ts`))),
  );

  describe.skipIf(names.length === 0)('a hostile submission gains nothing:', { tags: ['jail'] }, () => {
    let frame: Frame;
    beforeAll(() => {
      frame = new Frame();
    });
    afterAll(() => frame.close());

    for (const [i, { default: attack }] of attacks.entries())
      it(`${names[i]}: ${attack.tries}`, () => frame.run(attack));

    it('the reference solution still gets all points afterwards', () => frame.isUndisturbed('lab3'));
  });
}
