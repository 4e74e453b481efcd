import { Chalk } from 'chalk';
import { formatMessage } from 'harness/trace';
import { expect, it } from 'vitest';
import { endingOf, failurePicture } from '../../../src/feedback/explanation/failure-run.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { formatIds } from '../../../src/feedback/picture/node-ids.ts';
import { pictureSvg } from '../../../src/feedback/viewer/export/svg.tsx';
import { run, send } from '../viewer/runs.ts';

const nodes = [0, 1, 2];
const [ASK, YES] = [{ type: 'ask' }, { type: 'yes' }];
const TIMER = { type: 'timer', name: 'retry' };
const PUT = { type: 'put', key: 'vote', value: 1 };
const deliver = (from, message, step) => ({ type: 'deliver', from, message, send: step });
const traceOf = (...steps) =>
  run(
    steps.map(([node, event, ...effects]) => ({ node, event, effects })),
    { nodes },
  );
const pictureOf = (trace, ...steps) => failurePicture({ run: { trace, evidence: { steps } } }, formatMessage);
const textOf = (picture) =>
  `\n${pictureLines(picture, { width: 80, colour: new Chalk({ level: 0 }) }).join('\n')}\n`;

const ROUND = traceOf(
  [0, TIMER, send(0, ASK), send(1, ASK), send(2, ASK, 'lost')],
  [0, deliver(0, ASK, 1), send(0, YES)],
  [0, deliver(0, YES, 2)],
  [1, deliver(0, ASK, 1), send(0, YES)],
  [0, deliver(1, YES, 4), ...nodes.map((to) => send(to, { type: 'tell' }, 'lost'))],
  [0, { type: 'request', client: 100, request: ASK }],
);
const STALL = pictureOf(ROUND, { step: 6, role: 'unanswered' }, { step: 5, role: 'context' });

it('has one row each for a broadcast, its answers, and a message that is lost everywhere', () => {
  expect(textOf(STALL)).toMatchInlineSnapshot(`
    "
      0    1    2
      ●    │    │  timer "retry"
      ●───▶●    ×  ask
      ●◀───○    │  yes from 0 and 1
      ×    ×    ×  tell from 0       all lost
      ●    │    │  client: ask       sends nothing  ← never answered
    "
  `);
});

it('gives no lane to the bystanders of a large cluster', () => {
  const trace = run(
    [
      { node: 0, event: TIMER, effects: [send(11, ASK)] },
      { node: 11, event: deliver(0, ASK, 1) },
    ],
    { nodes: [...Array(12).keys()] },
  );
  expect(pictureOf(trace, { step: 2, role: 'wrong' }).nodes).toEqual([0, 11]);
});

it.each([
  [3, ['client: y()', 'client: y()', 'client: y()']],
  [4, ['… node 0 also got 4 y']],
])("draws or counts %i inputs in a row, with the lab's label", (length, texts) => {
  const inputs = Array.from({ length }, () => [0, { type: 'request', client: 100, request: YES }]);
  const trace = traceOf([0, TIMER], ...inputs, [0, TIMER]);
  const steps = [
    { step: length + 2, role: 'wrong' },
    { step: 1, role: 'context' },
  ];
  const { rows } = failurePicture({ run: { trace, evidence: { steps } } }, () => 'y()');
  expect(rows.slice(1, -1).map(({ text }) => text)).toEqual(texts);
});

it('shows a late message, the partition that cut one off, and the put that a crash lost', () => {
  const trace = traceOf(
    [undefined, { type: 'network', change: { type: 'partition', groups: [[0, 1], [2]] } }],
    [0, TIMER, PUT, send(1, ASK), send(2, ASK, 'cut')],
    [0, { type: 'crash', lost: ['vote'] }],
    [1, deliver(0, ASK, 2), send(0, YES, 'down'), PUT, { type: 'sync' }],
  );
  expect(
    textOf(pictureOf(trace, { step: 4, role: 'wrong', effect: 0 }, { step: 2, role: 'context' })),
  ).toMatchInlineSnapshot(`
    "
      0    1    2
      ┄┄┄┄┄┄┄┄┄┄┄  partition 0 1 | 2
      ●    │    │  timer "retry"  put vote
      ●╲   │    │  crash, loses unsynced vote
        ╰─▶●    ×  ask           sends yes to 0 (lost); put vote; sync  ← wrong step
    "
  `);
});

it('says that the check made a message up, unless its sender may be left out', () => {
  const rowOf = (trace, step) => pictureOf(trace, { step, role: 'wrong' }).rows[0];
  expect(rowOf(traceOf([1, deliver(0, ASK)]), 1)).toMatchObject({
    text: 'ask from the check, as node 0',
    arrows: [],
  });
  const shortened = { ...ROUND, steps: [{ ...ROUND.steps[3], event: deliver(0, ASK) }] };
  expect(rowOf(shortened, 4)).toMatchObject({ text: 'ask', arrows: [{ from: 0, to: 1 }] });
});

it('shows the one effect that is in conflict, however many the step has', () => {
  const emits = [1, 2, 3, 4, 5].map((slot) => ({ type: 'emit', indication: { type: 'apply', slot } }));
  const does = (key) => pictureOf(traceOf([0, TIMER, ...emits]), { step: 1, ...key }).rows[0].does;
  expect(does({ role: 'conflict', effect: 3 })).toBe('apply(slot: 4)');
  expect(does({ role: 'wrong', effect: 3 })).toBe('apply(slot: 4); apply(slot: 5)');
  expect(does({ role: 'context' })).toBe('apply(slot: 1); and 4 more');
});

it('says "sends nothing" only of a handler that returned', () => {
  const does = (role) => pictureOf(traceOf([0, TIMER]), { step: 1, role }).rows[0].does;
  expect(['wrong', 'threw'].map(does)).toEqual(['sends nothing', '']);
});

it('names no line beside a wrong step, since its place can be a guess', () => {
  const failed = { trace: ROUND, firstViolation: { step: 1, places: [{ path: 'a.ts', line: 7 }] } };
  const note = (chain) => failurePicture({ run: failed, chain }, formatMessage).rows[0].note;
  expect([note([]), note([{ lines: [{}] }])]).toEqual(['wrong step', 'wrong step']);
});

it('names nodes with the same state together', () => {
  const states = nodes.map((node) => ({ node, isUp: node < 2, text: 'undecided' }));
  expect(endingOf({ run: { evidence: { nodes: states } } }, formatMessage)).toBe(
    'State at the end: nodes 0 and 1 (undecided), node 2 (down).',
  );
  expect([nodes, [4, 0, 1, 2], [0, 0, 1]].map((ids) => formatIds(ids, nodes))).toEqual([
    'all',
    '0–2 and 4',
    '0, 0 and 1',
  ]);
});

it('escapes and shortens the text of a submission', () => {
  const name = `</style><script>\u202e${'x'.repeat(100_000)}`;
  const svg = pictureSvg(pictureOf(traceOf([0, { ...TIMER, name }]), { step: 1, role: 'wrong' }));
  expect(svg).not.toMatch(/<script|\u202e/);
  expect(svg).toContain('&lt;/style>&lt;script>');
  expect(svg.length).toBeLessThan(30_000);
});

it('shows the cut that lost a message, and no other', () => {
  const change = (one, more) => [undefined, { type: 'network', change: one, ...more }];
  const isolation = { type: 'isolate', node: 1, direction: 'both' };
  const trace = traceOf(
    change({ type: 'cut', from: 0, to: 1 }),
    change({ type: 'partition', groups: [[0, 1], [2]] }),
    change(isolation),
    change(isolation, { isOver: true }),
    [0, TIMER, send(1, ASK, 'cut')],
  );
  const { rows } = pictureOf(trace, { step: 5, role: 'wrong' }, { step: 2, role: 'context' });
  expect(rows.map(({ steps }) => steps[0].step)).toEqual([1, 5]);
});

it('says that steps are left out where a lane changes without its step', () => {
  const { steps, ...trace } = traceOf([0, TIMER], [1, TIMER]);
  const short = { ...trace, steps: [steps[0], { ...steps[1], down: [2] }] };
  const picture = pictureOf(short, { step: 2, role: 'wrong' }, { step: 1, role: 'context' });
  expect(textOf(picture)).toMatch(/│ {4}│ {7}steps left out +node 2: down\n/);
});

it('draws a sender as a ring and a receiver as a dot, as the terminal does', () => {
  const svg = pictureSvg(STALL);
  expect(svg).toContain('<circle class="ring"');
  expect(svg).toContain('class="mark mark-message"');
  expect(svg).toContain('.ring{fill:var(--paper)}');
});
