import { expect, it } from 'vitest';
import { Trials } from '../../src/diagnose/trials.ts';
import { bundle, load, nodeWith, start } from './diagnose-text.ts';

it('a stall has the real fields of the live nodes: differing ones first, and untouched ones last', async () => {
  const text = nodeWith(
    'limit = 9; term = 0; vote = 0; onStart() { this.term = 34; this.vote = this.env.id; }',
  );
  const stalls = () => {
    const run = start(3);
    run.crash(1);
    run.expectEventually('Progress', () => 'stuck', { within: 10 });
  };
  const trials = new Trials();
  const subject = load((await bundle(text)).code, trials.counter)();
  const { failure } = await trials.run(subject, stalls, 1000, { tracing: 'places', isTrial: false });
  expect(failure.run.evidence.fields).toEqual([
    { name: 'vote', values: ['0', '2'] },
    { name: 'term', values: ['34'] },
    { name: 'limit', values: ['9'] },
  ]);
});
