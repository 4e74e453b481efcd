/** A short picture is a run that can happen: it has the crashes, restarts and losses that its failure needs. */
import fc from 'fast-check';
import { formatMessage, isCrashOrRestart } from 'harness/trace';
import { expect, it } from 'vitest';
import { failurePicture } from '../../../src/feedback/explanation/failure-run.ts';
import { keyPicture } from '../../../src/feedback/picture/picture.ts';
import { rowsByStep } from '../../../src/feedback/picture/row.ts';
import { run, send } from '../viewer/runs.ts';
import { runs } from './random-runs.ts';
import { untoldFaults } from './truth.ts';

const NODES = [0, 1, 2];
const timer = (node, name, effects = []) => ({ node, event: { type: 'timer', name }, effects });
const reboot = (node) => [
  { node, event: { type: 'crash', lost: [] } },
  { node, event: { type: 'start', again: true } },
];
const pictureOf = (trace, steps) => failurePicture({ run: { trace, evidence: { steps } } }, formatMessage);
const context = (step) => ({ step, role: 'context' });

/** Nodes that crash so often that a picture has no room for it all. */
const shakyRuns = fc
  .array(fc.tuple(fc.constantFrom(...NODES), fc.nat(2), fc.boolean()), { minLength: 5, maxLength: 20 })
  .map((moves) => {
    const drafts = moves.flatMap(([node, count, isKey], i) => [
      ...Array.from({ length: count }, () => reboot(node)).flat(),
      { ...timer(node, `t${i}`), isKey },
    ]);
    const keys = drafts.flatMap(({ isKey }, i) => (isKey ? { step: i + 1, isContext: true } : []));
    const last = { step: drafts.length, note: 'wrong step' };
    return { trace: run(drafts, { nodes: NODES }), keys: [last, ...keys], format: formatMessage };
  });

it.each([
  ['random runs', runs],
  ['runs with many crashes', shakyRuns],
])('draws or counts each crash and restart in its place, in %s', (_, arbitrary) => {
  fc.assert(
    fc.property(arbitrary, (one) => {
      expect(untoldFaults(keyPicture(one), one.trace)).toEqual([]);
    }),
    { seed: 1, numRuns: 30 },
  );
});

it("draws a marked node's last three crashes and restarts, and every marked step", () => {
  fc.assert(
    fc.property(shakyRuns, (one) => {
      const last = one.trace.steps.at(-1);
      const own = one.trace.steps.filter((step) => step.node === last.node && isCrashOrRestart(step));
      const drawn = keyPicture(one).rows.flatMap(({ steps }) => steps.map(({ step }) => step));
      expect(drawn).toEqual(expect.arrayContaining([...own.slice(-6), last].map(({ step }) => step)));
    }),
    { seed: 2, numRuns: 15 },
  );
});

it('makes room for both restarts by leaving out the least important rows, and keeps an early marked one', () => {
  const ticks = Array.from({ length: 12 }, (_, i) => timer(0, `t${i + 1}`));
  const trace = run([...ticks, ...reboot(0), ...reboot(0), timer(0, 'last')]);
  const keys = [16, 15, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2].map(context);
  const { rows } = pictureOf(trace, [{ step: 17, role: 'wrong' }, ...keys, { step: 1, role: 'write' }]);
  expect(rows.map(({ steps }) => steps[0].step)).toEqual([
    1, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17,
  ]);
});

it('draws each message that the model checker lost', () => {
  const lose = { node: 1, event: { type: 'lose', from: 0, message: { type: 'ping' } } };
  const trace = run([timer(0, 'a', [send(1, { type: 'ping' })]), lose, timer(1, 'b')], { untimed: true });
  const { rows } = pictureOf(trace, [{ step: 3, role: 'wrong' }]);
  expect(rows.flatMap(({ arrows }) => arrows)).toEqual([{ from: 0, to: 1, isLost: true }]);
});

it('draws a missed message as a cross, even if it is a reply or its node sent it to itself', () => {
  fc.assert(
    fc.property(runs, fc.nat(), ({ trace }, pick) => {
      const losses = trace.steps.flatMap(({ step, node, effects }) =>
        effects.flatMap(({ fate, to }, missed) => (fate === 'lost' ? { step, node, to, missed } : [])),
      );
      fc.pre(losses.length > 0);
      const { step, node, to, missed } = losses[pick % losses.length];
      const others = trace.steps.filter((one) => one.step !== step).map((one) => context(one.step));
      const { rows } = pictureOf(trace, [
        ...others.slice(-1),
        { ...context(step), missed },
        ...others.slice(0, -1),
      ]);
      const below = rows.slice(rowsByStep(rows).get(step));
      expect(below.flatMap(({ arrows }) => arrows)).toContainEqual({ from: node, to, isLost: true });
    }),
    { seed: 3, numRuns: 30 },
  );
});
