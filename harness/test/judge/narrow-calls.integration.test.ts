import { expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const checks = `
  import { expect, labTest } from 'harness/author';
  const used = (student, n) => { const one = new student.Subject(); one.add(n); return one; };
  const fails = (id, value) => labTest(id, (student) => expect(value(student), 'it').toBe(-1));
  fails('last', (student) => { used(student, 1); return used(student, 2).add(3); });
  fails('aside', (student) => { const one = used(student, 1); used(student, 2); return one.add(3); });
  fails('field', (student) => { const one = used(student, 1); used(student, 2); return one.items; });
  fails('argument', (student) => { used(student, 1); const one = used(student, 2); return used(student, 3).add(one); });
  fails('row', (student) => { const [a, b] = [new student.Subject(), new student.Subject()]; return a.add(b.add(1)); });
`;
const judge = (items: string, ids: string[]) => {
  const submission = `const ALL = [];
    export class Subject { items = ${items}; add(n) { console.log('add'); return this.items.push(n); } }`;
  return judgeTexts(submission, checks, { job: { ids } });
};
const objectsIn = ({ failure }) => [...new Set(failure.counterexample.join().match(/subject\d?/g))].join();

it('shows only the objects that a failure involves', async () => {
  const ids = ['last', 'aside', 'field', 'argument', 'row'];
  const judged = await judge('[]', ids);
  expect(ids.map((id) => objectsIn(judged.outcome(id)))).toEqual([
    'subject2',
    'subject',
    'subject,subject2',
    'subject2,subject3',
    'subject,subject2',
  ]);
  expect(judged.outcome('last').output).toBe('add\n'.repeat(3));
});

it('shows all objects if they share state', async () => {
  expect(objectsIn((await judge('ALL', ['last'])).outcome('last'))).toBe('subject,subject2');
});
