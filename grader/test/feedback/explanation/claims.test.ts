import { expect, it } from 'vitest';
import { explain, sentenceOf } from '../../../src/feedback/explanation/explanation.ts';
import { storyOfFailure } from '../../../src/feedback/questions/story.ts';
import { withRequirements } from '../../../src/judging/points/score.ts';

const requirements = ['1.1', '1.2'].map((id) => ({ id, text: `text of ${id}` }));

function explained(more) {
  const failure = { kind: 'property', message: 'x', counterexample: [], ...more };
  return explain(withRequirements(failure, ['1.2'], { requirements }), undefined, { lab: { id: 'lab' } });
}

it.each([
  [{}, '1.2'],
  [{ quotes: null }, undefined],
  [{ requirement: '1.1' }, '1.1'],
  [{ requirement: '1.2', quotes: '1.1' }, '1.1'],
  [{ requirement: '1.2', quotes: null }, undefined],
])('a failure with %j in a check of 1.2 quotes %s', (more, id) => {
  expect(explained(more).requirement?.id).toBe(id);
});

it("doesn't call a wrong step the first one, because an earlier step may break another rule", () => {
  const step = { step: 1, time: 0, node: 0, event: { type: 'timer', name: 't' }, effects: [], clock: [1] };
  const run = {
    steps: 1,
    trace: { schema: 'trace/1', nodes: [0], length: 1, steps: [step] },
    evidence: { steps: [{ step: 1, role: 'wrong' }] },
    firstViolation: { step: 1, node: 0, rule: 'a', text: 'slept', places: [] },
  };
  const failure = { guarantee: { id: 'g', kind: 'safety', text: 'harm' }, run };
  expect(explained(failure).picture.rows).toMatchObject([{ note: 'wrong step' }]);
});

it('marks the request and the answer of a named operation, and says which client', () => {
  const events = [
    { type: 'request', client: 7, request: { type: 'read' } },
    { type: 'timer', name: 't' },
  ];
  const steps = events.map((event, i) => ({
    step: i + 1,
    time: 0,
    node: 0,
    event,
    effects: [],
    clock: [i + 1],
  }));
  const key = (step, role) => ({ step, role, marks: [{ client: '7', name: 'A', isAnswer: step === 2 }] });
  const run = {
    steps: 2,
    trace: { schema: 'trace/1', nodes: [0], length: 2, steps },
    evidence: { steps: [key(2, 'harm'), key(1, 'conflict')] },
  };
  expect(explained({ guarantee: { id: 'g', kind: 'safety', text: 'harm' }, run }).picture.rows).toMatchObject(
    [
      { text: expect.stringMatching(/^client 7: read/), note: 'request A' },
      { note: 'answer A to client 7, breaks the guarantee' },
    ],
  );
});

it("names no variable of the student in an exam's story", () => {
  const step = { step: 1, time: 0, node: 0, event: { type: 'timer', name: 't' }, effects: [], clock: [1] };
  const run = {
    steps: 1,
    trace: { schema: 'trace/1', nodes: [0], length: 1, steps: [step] },
    evidence: { steps: [{ step: 1, role: 'context', changes: ['myCount = 1'] }] },
  };
  const story = storyOfFailure({ kind: 'property', message: 'x', counterexample: [], run }, { id: 'lab' });
  expect(story?.steps).toMatchObject([{ does: 'sends nothing' }]);
});

it('keeps the whole text of an exception, also without the title of its check', () => {
  expect(sentenceOf({ kind: 'thrown', message: 'threw TypeError: x', counterexample: [] })).toBe(
    'Threw TypeError: x.',
  );
});
