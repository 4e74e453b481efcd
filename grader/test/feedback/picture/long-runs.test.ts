import fc from 'fast-check';
import { formatMessage } from 'harness/trace';
import { expect, it } from 'vitest';
import { madeUpIn } from '../../../src/feedback/picture/made-up.ts';
import { keyPicture, wholePicture } from '../../../src/feedback/picture/picture.ts';
import { mermaidDiagram } from '../../../src/feedback/viewer/export/mermaid.ts';
import { shivizLog } from '../../../src/feedback/viewer/export/shiviz.ts';
import { causesOf } from '../../../src/feedback/viewer/failure-page/related-steps.ts';
import { run, send } from '../viewer/runs.ts';
import { runs } from './random-runs.ts';

const ping = (round) => ({ type: 'ping', round });
const EVENTS = {
  linked: (i) => ({ type: 'deliver', from: (i + 1) % 2, message: ping(i), ...(i > 0 && { send: i }) }),
  unlinked: (i) => ({ type: 'deliver', from: (i + 1) % 2, message: ping(i) }),
  'made-up': (i) => ({ type: 'deliver', from: (i + 1) % 2, message: ping(-i) }),
};
const VIEWS = {
  'key picture': keyPicture,
  'whole picture': (whole) => wholePicture(whole),
  causes: ({ trace }) => causesOf(trace.steps.at(-1), trace),
  mermaid: (whole) => mermaidDiagram(whole),
  shiviz: ({ trace }) => shivizLog(trace),
};

/** How often a view reads a field of a step, in a run in which two nodes pass a message back and forth. */
function readCount(view, eventAt, length) {
  let count = 0;
  const trace = run(
    Array.from({ length }, (_, i) => ({
      node: i % 2,
      event: eventAt(i),
      effects: [send((i + 1) % 2, ping(i + 1))],
    })),
  );
  const get = (step, field) => {
    count++;
    return step[field];
  };
  view({
    trace: { ...trace, steps: trace.steps.map((step) => new Proxy(step, { get })) },
    format: formatMessage,
    keys: [{ step: length, note: 'wrong step', isBlamed: true }],
    inbox: { node: 1, counts: [] },
  });
  return count;
}

it.each(Object.keys(VIEWS).flatMap((view) => Object.keys(EVENTS).map((kind) => [view, kind])))(
  'reads each step equally often in a longer run: %s of %s deliveries',
  (view, kind) => {
    const [short, long] = [100, 400].map((length) => readCount(VIEWS[view], EVENTS[kind], length));
    expect(long / short).toBeLessThan(4.2);
  },
);

it('calls a delivery made up if the trace has all earlier steps of its sender, and none of them sent it', () => {
  const edits = fc.infiniteStream(fc.constantFrom('keep', 'unlink', 'unlink', 'forge', 'forge', 'drop'));
  fc.assert(
    fc.property(runs, edits, ({ trace }, stream) => {
      const steps = trace.steps.flatMap((one) => {
        const edit = stream.next().value;
        if (edit === 'drop') return [];
        if (edit === 'keep' || one.event.type !== 'deliver') return one;
        const message = edit === 'forge' ? ping(0) : one.event.message;
        return { ...one, event: { ...one.event, send: undefined, message } };
      });
      const expected = steps.filter(({ step, node, event, clock }) => {
        if (event.send !== undefined) return false;
        const earlier = (all) => all.filter((one) => one.node === event.from && one.step < step);
        const known = (one) => one.clock[event.from] <= clock[event.from];
        const isSent = ({ to, message }) =>
          to === node && formatMessage(message) === formatMessage(event.message);
        return (
          event.type === 'deliver' &&
          earlier(steps).filter(known).length === earlier(trace.steps).filter(known).length &&
          !earlier(steps).some(({ effects }) => effects.some(isSent))
        );
      });
      expect([...madeUpIn({ ...trace, steps })]).toEqual(expected);
    }),
    { seed: 3, numRuns: 100 },
  );
});
