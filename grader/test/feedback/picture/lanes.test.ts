import { Chalk } from 'chalk';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../../src/course/rule-examples.ts';
import { examplePage } from '../../../src/feedback/examples/example-page.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { changeText } from '../../../src/feedback/picture/gaps.ts';
import { pictureSvg } from '../../../src/feedback/viewer/export/svg.tsx';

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
  expect(textOf(1)).toContain('colors: confirmed in slot 1');
  expect(pictureSvg(pictureOf('6.13'))).toContain('colors: confirmed in slot 1');
  expect(textOf(0)).not.toContain('slot 1');
});

it('says that a node is up again if it also gets a value in the same gap', () => {
  expect(changeText({ isDown: true }, { value: 'tea' }, 1)).toBe('up, confirmed tea');
});
