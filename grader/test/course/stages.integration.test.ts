import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { courseRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { stagedText } from '../../src/authoring/handout/staged-text.ts';
import { prebuiltFiles } from '../../src/course/built-labs.ts';
import { readLab, readLabOf } from '../../src/course/catalogue.ts';
import { requireValidPoints } from '../../src/course/points.ts';
import { checksIn, sum } from '../../src/course/stages.ts';

const lab5With = (stages) => readLabOf({ labs: [{ id: 'lab5', stages }] }, 5);
const pointsOf = (lab) =>
  lab.manifest.stages.map(({ id }) => sum(checksIn(lab, id).map(({ points }) => points)));
const handoutOf = (lab) => readFileSync(join(courseRoot(), 'labs', lab.manifest.folder, 'README.md'), 'utf8');

it.each([3, 4, 5, 6].map(readLab))('the handout of $manifest.id has the points of its checks', (lab) => {
  expect(stagedText(handoutOf(lab), lab, lab)).toBe(handoutOf(lab));
  expect(handoutOf(lab)).not.toMatch(/^#.*\d points/m);
});

it("a dropped stage is in neither the checks, the handout nor the students' copy", () => {
  const lab = lab5With({ reconfiguration: 0, disk: 34 });
  expect(pointsOf(lab)).toEqual([18, 9, 15, 8, 34, 11, 5]);
  expect(lab.manifest.parts.map(({ id }) => id)).not.toContain('reconfiguration');
  const handout = stagedText(handoutOf(lab), readLab(5), lab);
  expect(handout).toMatch(/^\| The disk .* 34 \|$/m);
  expect(handout).not.toMatch(/reconfigur(e|ation)/i);
  expect(JSON.parse(prebuiltFiles([lab])[0][1]).expected).toEqual(
    lab.expected.filter(({ hidden }) => !hidden),
  );
});

it('any points of stages are scaled to 100', () => {
  const stages = fc.dictionary(
    fc.constantFrom('roles', 'disk', 'forgetting'),
    fc.integer({ min: 1, max: 200 }),
  );
  fc.assert(
    fc.property(stages, (points) => requireValidPoints(lab5With({ ...points, reconfiguration: 0 }))),
    { numRuns: 20 },
  );
});

it.each([
  [{ disk: 0 }, /disk can't be dropped, because catching-up/],
  [{ dsk: 3 }, /no stage "dsk"; the lab has roles, /],
])('%j is refused', (stages, message) => {
  expect(() => lab5With(stages)).toThrow(message);
});
