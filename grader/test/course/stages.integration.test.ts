import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { courseRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { assignmentTree } from '../../src/authoring/handout/contents.ts';
import { stagedText as adapt, droppedPictures } from '../../src/authoring/handout/staged-text.ts';
import { prebuiltFiles } from '../../src/course/built-labs.ts';
import { labNumbers, readLab, readLabOf } from '../../src/course/catalogue.ts';
import { checksHash } from '../../src/course/checks-hash.ts';
import { requireValidPoints } from '../../src/course/points.ts';
import { checksIn, sum, withStages } from '../../src/course/stages.ts';
import { checksHere } from '../../src/term/gradebook/grades/age/results.ts';

const lab5With = (stages) => readLabOf({ labs: [{ id: 'lab5', stages }] }, 5);
const pointsOf = (lab) =>
  lab.manifest.stages.map(({ id }) => sum(checksIn(lab, id).map(({ points }) => points)));
const handoutOf = (lab) => readFileSync(join(courseRoot(), 'labs', lab.manifest.folder, 'README.md'), 'utf8');

function adapted(handout, whole, lab) {
  const warnings = [];
  return { text: adapt(handout, whole, lab, (one) => warnings.push(one)), warnings };
}
const stagedText = (...args) => adapted(...args).text;

it.each(labNumbers().map(readLab))('the handout of $manifest.id has the points of its checks', (lab) => {
  expect(adapted(handoutOf(lab), lab, lab)).toEqual({ text: handoutOf(lab), warnings: [] });
  if (lab.manifest.stages) expect(handoutOf(lab)).not.toMatch(/^#.*\d points/m);
});

it("a dropped stage is in neither the checks, the handout nor the students' copy", () => {
  const lab = lab5With({ reconfiguration: 0, disk: 34 });
  expect(pointsOf(lab)).toEqual([18, 9, 15, 8, 34, 11, 5]);
  expect(lab.manifest.parts.map(({ id }) => id)).not.toContain('reconfiguration');
  const handout = stagedText(handoutOf(lab), readLab(5), lab);
  expect(handout).toMatch(/^\| 5\. The disk .* 34 \|$/m);
  expect(handout).not.toMatch(/reconfigur(e|ation)/i);
  expect(JSON.parse(prebuiltFiles([lab])[0][1]).expected).toEqual(
    lab.expected.filter(({ hidden }) => !hidden),
  );
});

it.each([3, 4, 5, 6, 7].map(readLab))(
  '$manifest.id loses just the rows, sections and pictures of dropped stages',
  (whole) => {
    const { stages, folder } = whole.manifest;
    const sectionsOf = (text) =>
      text
        .replace(/ \([\d., ]+\)/g, '')
        .split(/^(?=## )/m)
        .filter((one) => one.startsWith('## Stage'));
    for (let count = 1; count < stages.length; count++) {
      const dropped = stages.slice(count).map(({ id }) => id);
      const lab = withStages(whole, Object.fromEntries(dropped.map((id) => [id, 0])));
      const { text: handout, warnings } = adapted(handoutOf(whole), whole, lab);
      const cited = whole.requirements.filter(({ id }) => handout.match(/\d+\.\d+/g).includes(id));
      const dangling = cited.filter(({ id }) => !handout.includes(`**${id}**`));
      expect([dangling, warnings]).toEqual([[], []]);
      expect(sectionsOf(handout)).toEqual(sectionsOf(handoutOf(whole)).slice(0, count));
      expect(handout.split('\n## ')[0].match(/ \d+ \|$/gm)).toHaveLength(count);
      const further = {
        'lab6-raft/replication': ['replication-repair'],
      };
      const names = dropped.flatMap((id) => [id, ...(further[`${folder}/${id}`] ?? [])]);
      expect(droppedPictures(handoutOf(whole), whole, lab).sort()).toEqual(
        names.map((name) => `labs/${folder}/pictures/${name}.svg`).sort(),
      );
    }
  },
);

it('the demonstration names dropped stages, unless they are optional', () => {
  const textWith = (stages) => stagedText('## Demonstration\n\nRun it.\n', readLab(5), lab5With(stages));
  expect(textWith({ reconfiguration: 0 })).toBe('## Demonstration\n\nRun it.\n');
  expect(textWith({ 'catching-up': 0, forgetting: 0, reconfiguration: 0 })).toMatch(
    /leaves out \*Catching up\* and \*Forgetting\*\. .*\n\nRun it/,
  );
});

it('a handout that is ordered by topic loses the requirements of a dropped stage, and keeps what it shows', () => {
  const [whole, lab] = [readLab(5), lab5With({ reconfiguration: 0 })];
  const kept = '## The replica\n\n![](pictures/reconfiguration.svg)\n\n- **5.1** Stays.\n';
  const handout = `${kept}- **5.40** Goes,\n  in two lines.\n\n## Moving\n\nText.\n\n- **5.39** Goes.\n\n## Hints\n`;
  expect(stagedText(handout, whole, lab)).toBe(`${kept}\n## Hints\n`);
  expect(droppedPictures(kept, whole, lab)).toEqual([]);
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

it("results are compared with the stages of their term, and not with the checkout's", () => {
  const course = { labs: [{ id: 'lab3', stages: { 'leader-node': 50 } }] };
  expect(checksHere(course, 'lab3')).toBe(checksHash(readLabOf(course, 3)));
  expect(checksHere(course, 'lab3')).not.toBe(checksHash(readLab(3)));
});

it('a translated table gets the same rows, and the limits of dropped stages go', () => {
  const [whole, lab] = [readLab(5), lab5With({ forgetting: 0, reconfiguration: 0 })];
  const translate = (text) => text.replace(/^\| stage .*/m, '| Stufe | Ergebnis | Punkte |');
  const text = translate(stagedText(handoutOf(whole), whole, lab));
  expect(adapted(translate(handoutOf(whole)), whole, lab)).toEqual({ text, warnings: [] });
  expect(text).not.toMatch(/Freeing a slot|in stage 8/);
});

it.each([
  [/^\| 2\. One leader.*\n/m, '', /one row for each of the lab's 8 stages/],
  [/(?<=\| \d+) \|$/gm, ' P. |', /can't fill in the points/],
  ['## Stage 8', '## Stufe 8', /dropped stage "reconfiguration"/],
  ['## Points\n', '## Points\nMind 5.44.\n', /mentions requirement 5\.44/],
])('warns of a handout in which %s is %j', (from, to, warning) => {
  const lab = lab5With({ reconfiguration: 0 });
  expect(adapted(handoutOf(lab).replace(from, to), readLab(5), lab).warnings).toContainEqual(
    expect.stringMatching(warning),
  );
});

it('a heading gets the points of its checks, or a warning if it names no part', () => {
  const ours = readLab(2);
  const lab = { ...ours, expected: [...ours.expected, { part: 'udp', points: 1 }] };
  expect(stagedText(handoutOf(lab), lab, lab)).toContain('## UDP server (8 points)');
  const translated = handoutOf(lab).replace('UDP server (7 points)', 'UDP-Dienst (7 Punkte)');
  expect(adapted(translated, ours, ours).warnings).toEqual([]);
  expect(adapted(translated, lab, lab).warnings).toEqual([
    expect.stringMatching(/UDP-Dienst.*UDP server has 8/),
  ]);
});

it("no assignment is made from a handout that can't get the course's points", () => {
  const { manifest, ...ours } = readLab(2);
  const parts = manifest.parts.map((part) => ({ ...part, title: part.id })).reverse();
  expect(() => assignmentTree(courseRoot(), [{ ...ours, manifest: { ...manifest, parts } }])).toThrow(
    /Fix labs\/lab2-networking\/README\.md first: can't fill in the points/,
  );
});

it('a handout says so if its points lack the hidden checks', () => {
  const lab = { ...lab5With({ reconfiguration: 0 }), staff: false };
  expect(adapted(handoutOf(lab), readLab(5), lab)).toEqual({
    text: expect.stringMatching(/^# .*\n\n.*only those of the public checks/),
    warnings: [],
  });
});
