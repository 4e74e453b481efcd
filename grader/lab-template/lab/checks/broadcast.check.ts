import { adversaries, checksOf, expect, property } from 'harness/author';
import type { Student } from './interface.ts';
import { RETRY_MS, startNodes } from './runs.ts';

const check = checksOf<Student>('broadcast');

check(
  'no-faults',
  { title: 'All nodes deliver a text', points: 15, requires: ['@N@.1'], stage: 'no-loss', isBasic: true },
  () => {
    const run = startNodes(3);
    run.broadcast(0, 'hello');
    run.expectProgress();
  },
);

check(
  'duplicates',
  { title: 'Copies of a message are delivered once', points: 10, requires: ['@N@.2'], stage: 'no-loss' },
  () => {
    const run = startNodes(2);
    run.route('every message arrives twice', () => [5, 30]);
    run.broadcast(0, 'hello');
    run.expectProgress();
  },
);

check(
  'lost-data',
  { title: 'A text arrives after a partition heals', points: 10, requires: ['@N@.3'], stage: 'loss' },
  () => {
    const run = startNodes(2);
    run.isolate(1);
    run.broadcast(0, 'hello');
    run.runFor(2.5 * RETRY_MS);
    run.heal();
    run.expectProgress();
  },
);

check(
  'lost-acks',
  {
    title: 'Nodes stop sending once all have the text',
    points: 10,
    requires: ['@N@.4'],
    stage: 'loss',
    hint: 'Answer each copy, and stop retrying when the answer arrives.',
  },
  () => {
    const run = startNodes(2);
    run.drop('every ack', (_from, _to, { type }) => type === 'ack');
    run.broadcast(0, 'hello');
    run.runFor(RETRY_MS / 2);
    run.dropNothing();
    run.expectProgress();
    const sentCount = run.sent();
    run.runFor(RETRY_MS);
    run.expectSent('the number of further messages', { since: sentCount, exactly: 0 });
  },
);

check(
  'adversary',
  {
    title: 'The guarantees hold against an adversary',
    points: 15,
    requires: ['@N@.2', '@N@.3'],
    stage: 'loss',
  },
  property(
    [
      adversaries({
        nodes: [3, 3],
        duration: 5 * RETRY_MS,
        timeout: RETRY_MS,
        faults: ['isolate', 'loss', 'delay', 'duplication'],
      }),
    ],
    (_student, schedule) => {
      const run = startNodes(schedule);
      const texts = ['b', 'c', 'd'];
      run.broadcast(0, 'a');
      // The adversary chooses when and where the other texts are broadcast.
      run.play({
        broadcast: (node) => {
          const text = texts.shift();
          if (text !== undefined) run.broadcast(node, text);
        },
      });
      run.expectProgress();
    },
    { runs: 30 },
  ),
);

check(
  'sender-crashes',
  { title: 'A text outlives its sender', points: 20, requires: ['@N@.5'], stage: 'crashes' },
  () => {
    const run = startNodes(3);
    run.cut(0, 2);
    run.broadcast(0, 'hello');
    run.runFor(RETRY_MS / 2);
    run.crash(0);
    run.expectProgress();
    // Nodes that send nothing would keep all guarantees here.
    expect(run.last(2, 'deliver')?.text, 'the text that node 2 delivered').toBe('hello');
  },
);
