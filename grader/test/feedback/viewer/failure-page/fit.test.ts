import { expect, it } from 'vitest';
import { jsonWithin } from '../../../../src/feedback/viewer/failure-page/fit.ts';
import { CHAIN, FILES, RECORDING } from '../recording.ts';
import { run } from '../runs.ts';

const MAX_BYTES = 20_000;
const LONG = '<'.repeat(5000);
const traceOf = (name: string) =>
  run(Array.from({ length: 100 }, () => ({ node: 0, event: { type: 'timer', name } })));
const explanation = {
  sentence: '',
  picture: { rows: [{ steps: [{ step: 50 }], rank: 0 }] },
  calls: [],
  chain: CHAIN.slice(0, 1),
};
const page = { explanation, trace: traceOf('tick'), recording: RECORDING, files: FILES };

function fitted(more: object) {
  const json = jsonWithin({ ...page, ...more }, MAX_BYTES);
  expect(Buffer.byteLength(json)).toBeLessThanOrEqual(MAX_BYTES);
  return JSON.parse(json);
}

it('keeps the named steps, the recorded ones and those nearest to the failure', () => {
  const { trace, recording } = fitted({ trace: traceOf('é'.repeat(1400)) });
  expect(trace.steps.map(({ step }) => step)).toEqual([3, 11, 49, 50, 51]);
  expect(recording.visits).toHaveLength(RECORDING.visits.length);
});

it.each([
  ['a value', { recording: { ...RECORDING, calls: [{ name: LONG }] } }, ['explanation', 'trace', 'files']],
  ['a state', { states: { trees: [LONG], nodes: [], steps: {} } }, ['explanation', 'trace', 'files']],
  ['a file', { files: { 'node.ts': LONG } }, ['explanation', 'trace']],
  ['the sentence', { explanation: { ...explanation, sentence: LONG } }, ['explanation', 'trace']],
])('stays within its size if %s is too long', (_, more, parts) => {
  expect(Object.keys(fitted(more))).toEqual(expect.arrayContaining(parts));
});
