import { expect, test } from 'vitest';
import { readMistakes } from '../../bench/lines/mistakes.ts';
import { changedLines, showsFault } from '../../src/authoring/audit/lines.ts';
import { readBase } from '../../src/authoring/lab/designs.ts';
import { mutated } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';

test.each([3, 4, 5, 6])('the mistakes of Lab %i apply, at the lines that they name', (number) => {
  const lab = readLab(number);
  const mistakes = readMistakes(lab);
  expect(mistakes).not.toEqual([]);
  for (const mistake of mistakes) {
    const [before = [], after = []] = [readBase(lab, mistake), mutated(readBase(lab, mistake), mistake)].map(
      (files) => files.find(({ path }) => path === mistake.file)?.text.split('\n'),
    );
    expect(
      mistake.lines.some((line) => changedLines(before.join('\n'), after.join('\n')).includes(line)),
      mistake.name,
    ).toBe(true);
  }
});

test.each([
  ['the faulty line', 'a.ts\n> 2 │ wrong();', true],
  ['another file', 'b.ts\n> 2 │ wrong();', false],
  ['another number', 'a.ts\n> 12 │ wrong();', false],
  ['other code', 'a.ts\n> 2 │ right();', false],
  ['the faulty line as line 41', `a.ts${'\n'.repeat(40)}> 2 │ wrong();`, false],
  ['21 lines of code', `a.ts\n${'1 │ right();\n'.repeat(20)}> 2 │ wrong();`, false],
])('judges a report with %s', (_, report, isShown) => {
  const files = [{ path: 'a.ts', text: 'right();\n  wrong();' }];
  expect(showsFault(report, { file: 'a.ts', lines: [2] }, files)).toBe(isShown);
});

test.each([
  ['a replaced line', 'a\nB\nc\nd', [2]],
  ['an added line', 'a\nb\nx\nc\nd', [3]],
  ['swapped lines', 'a\nc\nb\nd', [2, 3]],
  ['a removed line', 'a\nc\nd', [1, 2]],
  ['an emptied line', 'a\n  \nc\nd', [1, 3]],
])('finds the changed lines of %s', (_what, after, lines) => {
  expect(changedLines('a\nb\nc\nd', after)).toEqual(lines);
});
