import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { labExamples } from '../../../src/feedback/examples/lab-examples.ts';
import { wholePicture } from '../../../src/feedback/picture/picture.ts';
import { pictureSvg } from '../../../src/feedback/viewer/export/svg.tsx';
import { runOf } from '../../../src/feedback/viewer/failure-page/page-data.ts';
import { runs } from './random-runs.ts';

it('gives a role to exactly the nodes that send its messages', () => {
  fc.assert(
    fc.property(runs, (run) => {
      const senders = run.trace.steps.filter(({ effects }) => effects.length > 0);
      const picture = wholePicture({ ...run, roles: { vote: 'voter', veto: 'chair' } });
      const expected = Object.fromEntries(senders.map(({ node }) => [node, 'voter']));
      expect(picture.roles ?? {}).toEqual(expected);
      expect(pictureSvg(picture).split('>voter<').length - 1).toBe(Object.keys(expected).length);
    }),
    { seed: 1, numRuns: 20 },
  );
});

it('names the coordinator of Lab 7, in the key steps and in the whole run', () => {
  const page = labExamples(readLab(7)).find(({ check }) => check === '7.8');
  expect(page.explanation.picture.roles).toEqual({ 2: 'coordinator' });
  expect(wholePicture(runOf(page)).roles).toEqual({ 2: 'coordinator' });
});
