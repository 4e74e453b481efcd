import { courseRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { outdatedExample } from '../../../src/authoring/lab/examples.ts';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { OUTDATED } from '../../generate/advice.ts';

it.each(labNumbers())('the solution of Lab %i still produces its example run', async (number) => {
  const outdated = await outdatedExample(courseRoot(), readLab(number));
  expect(
    outdated.map(({ path }) => path),
    OUTDATED,
  ).toEqual([]);
});
