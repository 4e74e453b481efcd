import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../../src/course/rule-examples.ts';
import { examplePage } from '../../../src/feedback/examples/example-page.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { changeText } from '../../../src/feedback/picture/gaps.ts';
import { wholePicture } from '../../../src/feedback/picture/picture.ts';
import { pictureSvg } from '../../../src/feedback/viewer/export/svg.tsx';
import { run } from '../viewer/runs.ts';

const examples = [5, 6]
  .map((number) => readLab(number))
  .flatMap((lab) => readRuleExamples(lab).map((example) => ({ lab, example })));

function pictureOf(id: string) {
  const { lab, example } = examples.find((one) => idsOf(one.example).includes(id));
  return examplePage(lab, example).explanation.picture;
}

it('shows a vote against a value that the node has executed', () => {
  expect(pictureOf('5.29').rows.at(-1).lanes[1]).toEqual({ value: 'a + 7 (101/1)', isFinal: false });
});

it('ends a value at the step that deletes it', () => {
  const { rows } = pictureOf('6.13');
  const at = rows.findIndex(({ note }) => note.includes('deletes'));
  expect([at - 1, at].map((i) => rows[i].lanes[1].value)).toEqual(['a + 1 (100/1)', undefined]);
});

it('shows the slot of a lost deposit, and not that of the read that reveals the loss', () => {
  expect(['5.34', '6.34'].map((id) => pictureOf(id).slot)).toEqual([1, 2]);
});

it('says what the colors mean, and states no value that a row lacks', () => {
  const textOf = (level) =>
    pictureLines(pictureOf('6.13'), { width: 200, colour: new Chalk({ level }) }).join('\n');
  expect(textOf(1)).toContain('colors: appended or applied (index 1)');
  expect(pictureSvg(pictureOf('6.13'))).toContain('colors: appended or');
  expect(textOf(0)).not.toContain('colors');
});

const logWords = { open: 'voted for', final: 'executed' };

it.each([
  [{ isDown: true }, { value: 'tea' }, logWords, 'up, voted for tea'],
  [{}, { value: 'tea', isFinal: true }, logWords, 'executed tea'],
  [{ value: 'tea' }, {}, logWords, 'may have lost tea'],
  [{}, { value: 'trusts 1' }, undefined, 'trusts 1'],
  [{ value: 'trusts 1' }, {}, undefined, 'no longer trusts 1'],
])('tells a gap from %j to %j in the words of the lab', (before, after, words, text) => {
  expect(changeText(before, after, words)).toBe(text);
});

it('does not say that a gap executed what only the next row executes', () => {
  const states = ['open', 'final'] as const;
  const ticks = run(states.map((name) => ({ node: 0, event: { type: 'timer', name } })));
  const steps = ticks.steps.map((one, i) => ({ ...one, logRange: [i, i + 1] as const }));
  const logChanges = states.map((state) => ({ node: 0, slot: 1, entry: { text: 'tea', note: '', state } }));
  const trace = { ...ticks, steps, logChanges, logWords };
  const { rows } = wholePicture({ trace, format: String, keys: [] }, steps.slice(1));
  expect(rows[0].does).toBe('node 0: voted for tea');
});
