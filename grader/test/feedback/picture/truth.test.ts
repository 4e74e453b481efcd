/** Each example is a run of a mutant. These laws hold however much of it a report leaves out. */
import fc from 'fast-check';
import { beginsCut, withDownNodes } from 'harness/trace';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { readRuleExamples } from '../../../src/course/rule-examples.ts';
import { exampleRun } from '../../../src/feedback/examples/example-page.ts';
import { keyPicture } from '../../../src/feedback/picture/picture.ts';
import { labelOf } from '../../../src/feedback/picture/run.ts';
import { downNodesDrawnAsUp, namedNodesNotDrawn } from './truth.ts';

const examples = [4, 5, 6, 7]
  .flatMap((number) => readRuleExamples(readLab(number)))
  .map((example) => ({ ...example, ...exampleRun(example) }));

/** The examples drop messages by script. Here, cuts at the start stand for the losses between nodes 0 and 2. */
function withCuts(trace) {
  const cuts = [0, 2].map((from, i) => ({
    ...{ step: i - 3, time: 0, effects: [], clock: [], logRange: [0, 0] },
    event: { type: 'network', change: { type: 'cut', from, to: 2 - from } },
  }));
  const steps = trace.steps.map((one) => ({
    ...one,
    effects: one.effects.map((effect) => (effect.fate === 'lost' ? { ...effect, fate: 'cut' } : effect)),
  }));
  return { ...trace, steps: [...cuts, ...steps] };
}

const cases = [...examples, ...examples].map(({ trace: scripted, labels, title }, seed) => {
  const trace = withCuts(scripted);
  const [some] = fc.sample(
    fc.shuffledSubarray([...trace.steps], { minLength: 3, maxLength: Math.min(12, trace.steps.length) }),
    { seed, numRuns: 1 },
  );
  const keys = [...new Set([...trace.steps.filter(beginsCut), ...some])];
  const part = withDownNodes({ ...trace, steps: trace.steps.filter((one) => keys.includes(one)) }, trace);
  const picture = keyPicture({ trace: part, keys, format: (message) => labelOf(message, labels) });
  const stepsOf = (row) => row.steps.map(({ step }) => trace.steps.find((one) => one.step === step));
  return { title, trace, stepsOf, ...picture };
});

it('draws a node as up only if it is up', () => {
  const wrong = cases.filter((one) => downNodesDrawnAsUp(one, one.trace).length > 0);
  expect(wrong.map(({ title }) => title)).toEqual([]);
});

it('changes a lane only in a step that changes it, or in a gap', () => {
  const isChange = ({ event, logRange }) =>
    ['crash', 'start'].includes(event.type) || logRange[0] < logRange[1];
  const wrong = cases.filter(({ rows, nodes, stepsOf }) =>
    rows.some((row, i) =>
      row.lanes.some(({ value, isDown }, k) => {
        const above = rows[i - 1]?.lanes[k] ?? { isDown };
        if (row.kind === 'gap' || (value === above.value && isDown === above.isDown)) return false;
        return !stepsOf(row).some((one) => one.node === nodes[k] && isChange(one));
      }),
    ),
  );
  expect(wrong.map(({ title }) => title)).toEqual([]);
});

it('shows a cut only above a message that was lost on its link', () => {
  const cuts = cases.flatMap(({ title, rows, stepsOf }) =>
    rows.flatMap((row, i) =>
      stepsOf(row)
        .filter(beginsCut)
        .map(({ event }) => ({ title, ...event.change, below: rows.slice(i + 1) })),
    ),
  );
  const hasLoss = ({ from, to, node: isolated, below }) =>
    below.some(
      ({ arrows, steps, does }) =>
        arrows.some((one) => one.isLost && one.from === from && one.to === to) ||
        arrows.some((one) => one.isLost && [one.from, one.to].includes(isolated)) ||
        (steps.some(({ node }) => node === (from ?? isolated)) && does.includes('(lost')) ||
        does.includes(`to ${isolated} (lost`),
    );
  expect(cuts.length).toBeGreaterThan(10);
  expect(cuts.filter((cut) => !hasLoss(cut)).map(({ title }) => title)).toEqual([]);
});

it('draws each node that the sentence names', () => {
  expect(examples.flatMap(({ harm, picture }) => namedNodesNotDrawn(picture, harm))).toEqual([]);
});
