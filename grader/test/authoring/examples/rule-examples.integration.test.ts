import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { beforeAll, describe, expect, it } from 'vitest';
import { drawPictures } from '../../../src/authoring/examples/pictures.ts';
import { type Entry, readPlan } from '../../../src/authoring/examples/plan.ts';
import { type Played, playExamples } from '../../../src/authoring/examples/play.ts';
import { publish } from '../../../src/authoring/examples/publish.ts';
import { outdatedRuleExamples } from '../../../src/authoring/examples/record.ts';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import {
  formatRuleExamples,
  hasExample,
  idsOf,
  readRuleExamples,
} from '../../../src/course/rule-examples.ts';
import { withStages } from '../../../src/course/stages.ts';
import { examplePage } from '../../../src/feedback/examples/example-page.ts';
import { OUTDATED } from '../../generate/advice.ts';

describe.each(labNumbers())('the examples of the requirements of Lab %i', (number) => {
  const lab = readLab(number);
  const examples = readRuleExamples(lab);

  it('are what `npm run skeletons` records, and so are the pictures of its stages', async () => {
    expect(
      (await outdatedRuleExamples(courseRoot(), lab)).map(({ path }) => path),
      OUTDATED,
    ).toEqual([]);
  });

  it('are marked in the handout, and known to reports', () => {
    const handout = readFileSync(join(courseRoot(), 'labs', lab.manifest.folder, 'README.md'), 'utf8');
    const marked = [...handout.matchAll(/^- \*\*([\d.]+)\*\*(?:.|\n(?![-\n]))* \*\(example\)\*/gm)].map(
      ([, id]) => id,
    );
    expect(marked.toSorted()).toEqual(examples.flatMap(idsOf).sort());
    expect(lab.requirements.map(({ id }) => id).filter((id) => hasExample(lab.manifest.id, id))).toEqual(
      marked,
    );
    expect(lab.requirements.filter(({ text }) => text.includes('(example)'))).toEqual([]);
  });

  it('have at most 15 rows', () => {
    expect(
      examples.filter((one) => examplePage(lab, one).explanation.picture.rows.length > 15).map(idsOf),
    ).toEqual([]);
  });
});

it('adds less than 1 MB to an assignment repository', () => {
  const all = labNumbers().flatMap((number) => readRuleExamples(readLab(number)));
  expect(Buffer.byteLength(formatRuleExamples(all))).toBeLessThan(1_000_000);
});

it('leaves out the examples of a dropped stage', () => {
  const ids = readRuleExamples(withStages(readLab(4), { restarts: 0 })).flatMap(idsOf);
  expect(ids).toContain('4.24');
  expect(ids).not.toContain('4.26');
});

it.each([
  ['no such stage', { retry: { 1: '' } }],
  ['no step 999', { retries: { 999: '' } }],
  [
    'only 15 fit',
    { retries: Object.fromEntries(Array.from({ length: 28 }, (_, i) => [i + 1, `note ${i}`])) },
  ],
])('rejects a picture with "%s"', async (message, pictures) => {
  const lab = readLab(4);
  await expect(drawPictures(courseRoot(), lab, { ...readPlan(lab), pictures })).rejects.toThrow(message);
});

describe('an example with only a bug and its sentences', () => {
  const lab = readLab(4);
  const { words } = readPlan(lab);
  const entry: Entry = { requirements: ['4.7'], title: 'Title', text: 'Text.', bug: 'accept-with-own-value' };
  let played: Played;
  beforeAll(async () => {
    [played] = (await playExamples(lab, [entry], {})) as [Played];
  });

  it('goes from the wrong step to the harm', () => {
    const { harm, keySteps } = publish(lab, words, played);
    expect(harm).toMatch(/^Two values are chosen/);
    expect(keySteps.flatMap(({ role }) => role ?? [])).toEqual(['wrong', 'harm']);
  });

  it('is the same when its saved run is repeated', async () => {
    expect(played.saved).toBeDefined();
    const again = await playExamples(lab, [entry], JSON.parse(JSON.stringify({ '4.7': played.saved })));
    expect(again.map((one) => publish(lab, words, one))).toEqual([publish(lab, words, played)]);
  });

  it('has no key, timer, field or function of the solution', () => {
    // Our own entries of logs have a field with the name of the solution's key.
    const published = JSON.stringify(publish(lab, words, played)).replace(
      /"state":"(open|final|stale)"/g,
      '',
    );
    for (const name of ['"state"', '"retry"', 'clientValue', 'onMessage', 'vval']) {
      expect(JSON.stringify(played.failure)).toContain(name);
      expect(published).not.toContain(name);
    }
  });

  it('is rejected if a key has no words, or a key step does not exist', () => {
    expect(() => publish(lab, { ...words, keys: {} }, played)).toThrow('add "state" to words.keys');
    expect(() => publish(lab, words, { ...played, entry: { ...entry, steps: { 999: '' } } })).toThrow(
      'no step 999',
    );
  });

  it('marks only the step that its author calls wrong, which must be a key step', () => {
    const [first, last] = publish(lab, words, played).keySteps.filter(({ role }) => role);
    const steps = { [first.step]: 'own value', [last.step]: '' };
    const keysWith = (wrong) =>
      publish(lab, words, { ...played, entry: { ...entry, steps, wrong } }).keySteps;
    expect(keysWith(first.step)).toEqual([
      { step: first.step, role: 'wrong', note: 'breaks the rule: own value' },
      { step: last.step },
    ]);
    expect(keysWith(undefined).map(({ role }) => role)).toEqual([undefined, 'harm']);
    expect(() => keysWith(999)).toThrow('"wrong" is step 999');
  });

  it.each([
    ['is hidden', { check: lab.expected.find(({ hidden }) => hidden)?.id }],
    ['unknown bug', { bug: 'none', check: 'second-leader' }],
    ['unknown check', { check: 'none' }],
    ['does no harm', { check: 'no-client' }],
  ])('is rejected with "%s"', async (message, change) => {
    await expect(playExamples(lab, [{ ...entry, ...change }], {})).rejects.toThrow(message);
  });
});
