import { expect, it } from 'vitest';
import { formatTree } from '../../src/node/state/tree.ts';
import { unpackStates } from '../../src/sim/traces/states.ts';
import { diagnoseText } from './diagnose-text.ts';

it('records the involved objects after each direct call', async () => {
  const text = `export class A { #sum = 0;
    add(n) { this.#sum += n; if (n === 3) throw new Error('three'); } }`;
  const check = (student) => {
    new student.A().add(9);
    const [first, second] = [new student.A(), new student.A()];
    first.add(1);
    second.add(2);
    first.add(3);
  };
  const { recording } = await diagnoseText(text, check, { isDrawn: true });
  const states = unpackStates(recording.states);
  const shown = recording.calls
    .filter(({ name }) => name === 'A.add')
    .map(({ step }) => states.get(step).map(({ name, fields }) => `${name} ${formatTree(fields, 20)}`));
  expect(shown).toEqual([
    ['a {#sum: 9}'],
    ['a2 {#sum: 1}'],
    ['a2 {#sum: 1}', 'a3 {#sum: 2}'],
    ['a2 {#sum: 4}', 'a3 {#sum: 2}'],
  ]);
});
