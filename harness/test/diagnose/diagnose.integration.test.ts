import { describe, expect, it } from 'vitest';
import { answers, diagnoseText, nodeWith, start } from './diagnose-text.ts';

const TALLY = `export class A {
  voters = new Set();
  constructor(count) {
    this.needed = Math.floor(count / 2) + 1;
  }
  vote(id) {
    this.voters.add(id);
    return this.voters.size === this.needed;
  }
  reset() { this.voters.clear(); }
}`;

const votes =
  (...expected: boolean[]) =>
  ({ A }): void => {
    const tally = new A(expected.length);
    if (expected.some((one, id) => tally.vote(id) !== one)) throw new Error('wrong');
  };
const THREE = votes(false, true, false);

describe('a diagnosis', () => {
  it('is missing if the check passes this time', async () => {
    expect(await diagnoseText(TALLY, THREE)).toBeUndefined();
  });

  it('is missing if a run of few steps evaluates too much to record', async () => {
    const text = nodeWith(`onRequest(client, { n }) {
      let total = 0;
      for (let i = 0; i < 1000; i++) total += n * i;
      this.env.emit({ type: 'is', value: total });
    }`);
    const requests = (count: number) => answers(Array(count).fill(1), 0);
    expect(await diagnoseText(text, requests(10))).toBeDefined();
    expect(await diagnoseText(text, requests(80))).toBeUndefined();
  });

  it('lists the lines that ran in the failing run', async () => {
    const { ran } = await diagnoseText(TALLY.replace('===', '>='), THREE);
    expect(ran['a.ts']).toEqual(expect.arrayContaining([2, 4, 7, 8]));
    expect(ran['a.ts']).not.toContain(10);
  });

  it('has the steps of its excerpt', async () => {
    const text = nodeWith(`onRequest(client, { n }) {
      if (n === 1) this.total = n + 4;
      if (n === 3) this.env.emit({ type: 'is', value: this.total });
    }`);
    const { steps } = await diagnoseText(text, answers([1, 2, 3], 0));
    expect(steps.map(({ time }) => time)).toEqual([10, 30]);
  });
});

describe('a repair', () => {
  const passing = [votes(false, false, true, false)];

  it.each([
    ['a value from a constructor', 'Math.floor(count / 2)', 'count / 2', 4],
    ['a comparison', '===', '>=', 8],
  ])('is found for %s', async (_, right, wrong, line) => {
    const { repair } = await diagnoseText(TALLY.replace(right, wrong), THREE, {
      passing,
      suggestEdits: true,
    });
    expect(repair).toMatchObject({ path: 'a.ts', line });
  });

  it('is searched only on request, and never moves the excerpt', async () => {
    const text = TALLY.replace('this.voters.add(id);', 'this.note(id);').replace(
      'reset()',
      'note(id) { if (id > 0) this.voters.add(id); }\nreset()',
    );
    const plain = await diagnoseText(text, THREE, { passing });
    expect(plain).toMatchObject({
      repair: undefined,
      chain: [{ text: 'in vote' }, { text: 'in note, which changed this.voters' }],
    });
    const asked = await diagnoseText(text, THREE, { passing, suggestEdits: true });
    expect(asked).toMatchObject({ repair: { line: 10 }, chain: plain.chain });
  });

  it('is missing if no change helps', async () => {
    const impossible = (student): void => {
      THREE(student);
      throw new Error('wrong');
    };
    expect(await diagnoseText(TALLY, impossible, { suggestEdits: true })).toMatchObject({
      repair: undefined,
    });
  });

  it('is no change that makes the run endless', async () => {
    const text = nodeWith(`onStart() { this.env.send(0, { type: 'ping', n: 3 }); }
      onMessage(from, { n }) { if (n > 0) this.env.send(0, { type: 'ping', n: n - 1 }); }`);
    const fails = (): void => {
      start().runFor(100_000);
      throw new Error('wrong');
    };
    expect(await diagnoseText(text, fails, { suggestEdits: true })).toMatchObject({ repair: undefined });
  });
});
