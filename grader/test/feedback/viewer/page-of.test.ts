import { expect, it } from 'vitest';
import { pageOf } from '../../../src/feedback/viewer/page-of.ts';
import { RECORDING } from './recording.ts';
import { PINGED } from './runs.ts';

const lab = { manifest: { id: 'lab9', title: 'Test' }, expected: [] };
const shownSteps = [3, 11];
const details = { handler: 'Node.onMessage' };
const steps = shownSteps.map((step, i) => ({ ...PINGED.steps[step - 1], step: i + 1, details }));
const wrong = { node: 0, text: 'trusts node 1' };
const replayOf = (rule: string) => ({ values: [], lost: [], stopAtViolation: true, rule });
const failure = {
  kind: 'property',
  message: 'wrong',
  counterexample: [],
  replay: replayOf('trust'),
  run: {
    steps: 11,
    shownSteps,
    trace: { ...PINGED, steps },
    evidence: { steps: [{ step: 2, role: 'wrong' }] },
    firstViolation: { ...wrong, step: 2, places: [] },
  },
};

it('has the whole run of a wrong step that only costs points, with its numbers', () => {
  const run = { steps: 11, original: PINGED, shownSteps: [11], originalViolation: { ...wrong, step: 11 } };
  const wrongSteps = [
    { replay: replayOf('trust'), run },
    { replay: replayOf('other'), run: { ...run, original: { ...PINGED, steps: [] } } },
  ];
  const page = pageOf(lab, 'pings', failure, {
    replay: '',
    judged: { outcomes: [{ id: 'pings', wrongSteps }] },
  });
  expect(page.trace?.steps).toHaveLength(11);
  expect(page.trace?.steps.filter((step) => step.details).map(({ step }) => step)).toEqual(shownSteps);
  expect(page).toMatchObject({
    wrong: { step: 11 },
    keys: [{ step: 11 }],
    explanation: { picture: { rows: [{ steps: [{ step: 11 }] }] } },
  });
});

it('has the files that the recording needs, and no others', () => {
  const files = ['node.ts', 'other.ts'].map((path) => ({ path, text: '' }));
  const page = pageOf(lab, 'pings', failure, {
    replay: '',
    code: { files },
    recording: RECORDING,
  });
  expect([page.recording, page.files]).toEqual([RECORDING, { 'node.ts': '' }]);
});

it('explains a failure of an earlier version by its last steps', () => {
  const page = pageOf(
    lab,
    'pings',
    { ...failure, run: { ...failure.run, evidence: undefined } },
    { replay: '' },
  );
  expect(page.explanation?.picture?.rows.map(({ steps }) => steps[0].step)).toEqual([1, 2]);
});

it('has the warning that is the likeliest cause', () => {
  const warnings = [7006, 2345, 2554].map((code) => ({ kind: 'types', path: 'a.ts', line: 1, code }));
  expect(pageOf(lab, 'pings', failure, { replay: '', warnings }).explanation.warning.code).toBe(2554);
});

it('has the prints of its run', () => {
  const printing = steps.map((one) => ({ ...one, effects: [{ type: 'log', text: 'here\n' }] }));
  const run = { ...failure.run, trace: { ...PINGED, steps: printing } };
  expect(pageOf(lab, 'pings', { ...failure, run }, { replay: '' }).prints).toEqual([
    '20 ms, node 1: here',
    '5000 ms, node 0: here',
  ]);
});
