/** A small sample of `law.audit.test.ts`. */
import { expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { findOffenders } from './law.ts';
import { STYLES } from './restyle.ts';
import { correctSolutions, drawSamples, limitedMutants } from './samples.ts';

// A correct solution runs all checks, and those of Labs 5 and 6 take too long for the guard.
it.each([3, 4])('a correct solution of Lab %i keeps 100 points in drawn styles', async (number) => {
  const lab = readLab(number);
  expect(await findOffenders(lab, drawSamples(correctSolutions(lab), 1, number))).toEqual([]);
});

it.each([3, 4, 5, 6])('a mutant of Lab %i stays limited in drawn styles', async (number) => {
  const lab = readLab(number);
  expect(await findOffenders(lab, drawSamples(limitedMutants(lab), 1, number))).toEqual([]);
});

it('the reference of Lab 4 keeps 100 points with all styles that leave its state visible', async () => {
  const lab = readLab(4);
  const [original] = correctSolutions(lab);
  const styles = STYLES.filter((style) => style !== 'closure');
  expect(await findOffenders(lab, [{ original, styles }])).toEqual([]);
});

it('names each offender with its styles and failed checks', async () => {
  const whole = readLab(4);
  const lab = { ...whole, expected: whole.expected.filter(({ id }) => id === 'le-quorum') };
  const [correct] = correctSolutions(whole);
  const [mutant] = limitedMutants(whole).filter(({ name }) => name === 'one-learn-decides');
  const originals = [
    { ...correct, files: [{ path: 'a.ts', text: 'export const a: string = 1;' }] },
    { ...correct, files: mutant.files },
    { ...mutant, files: correct.files },
  ];
  expect(
    await findOffenders(
      lab,
      originals.map((original) => ({ original, styles: ['counter', 'log'] })),
    ),
  ).toEqual([
    expect.stringContaining('reference with counter + log is refused: a.ts:1'),
    expect.stringMatching(/reference with counter \+ log gets \d+ points\. Failed: le-quorum \(/),
    `mutant/${mutant.name} with counter + log is not limited as unsafe. Failed: no check`,
  ]);
});
