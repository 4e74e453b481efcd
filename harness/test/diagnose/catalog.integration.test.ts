import { expect, it } from 'vitest';
import { changesAt, likelyChangesAt } from '../../src/diagnose/catalog.ts';
import { Observer } from '../../src/diagnose/observe.ts';
import { mistakesAt } from '../../src/diagnose/questions/mistakes.ts';
import { Sites } from '../../src/diagnose/sites.ts';
import { Trials } from '../../src/diagnose/trials.ts';
import { Vocabulary } from '../../src/diagnose/vocabulary.ts';
import { SourceMap } from '../../src/load/source-map.ts';
import { bundle, load } from './diagnose-text.ts';

const text = `export class A {
  total = 0;
  add(n, limit) {
    if (n < limit && n) this.total += n;
    this.next = Math.max(n, limit) + 1;
    this.last = Math.min(n, limit);
    this.isUsed = true;
  }
}`;
const { code, map } = await bundle(text);
const sites = new Sites(code, new SourceMap(map), ['a.ts']);
const bodies = new Map([['adds', (student) => new student.A().add(2, 5)]]);
const { values } = await new Observer(sites, new Trials(), load, bodies).survey([{ id: 'adds' }], 1);
const words = new Vocabulary(sites, values);

it('suggests only comparisons that differ for the values of the run', () => {
  const site = sites.all.find((one) => one.text === 'n < limit');
  const operators = (changes) =>
    changes.flatMap(({ rewrite }) => (rewrite?.kind === 'operator' ? rewrite.text : []));
  expect(operators(changesAt(site, words))).toEqual(['<=', '===', '!==', '>=', '>']);
  expect(operators(likelyChangesAt(site, words))).toEqual(['===', '>=', '>']);
});

it.each([
  [
    4,
    [
      '',
      'this.total += n;',
      'if (n < limit || n) this.total += n;',
      'if (n < limit) this.total += n;',
      'if (n) this.total += n;',
      'if (n <= limit && n) this.total += n;',
      'if (n !== limit && n) this.total += n;',
      'if (n > limit && n) this.total += n;',
      'if (n < limit && n) this.total = n;',
      'if (n < limit && n) this.total += 1;',
    ],
  ],
  [5, ['', 'this.next = Math.max(n, limit);', 'this.next = Math.min(n, limit) + 1;']],
  [6, ['', 'this.last = Math.max(n, limit);', 'this.last = n;', 'this.last = limit;']],
  [7, ['', 'this.isUsed = false;']],
])('gives exams the mistakes that a person could make in line %i', (line, expected) => {
  const wanted = sites.all.filter((site) => site.line === line);
  const mistakes = mistakesAt(wanted, words, { 'a.ts': text });
  expect(mistakes.map(({ inSource }) => inSource.after).sort()).toEqual(expected.toSorted());
});
