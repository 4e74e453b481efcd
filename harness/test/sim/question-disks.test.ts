import fc from 'fast-check';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { restartCopy } from '../../src/checks/crashes/copy.ts';
import { questionDisks } from '../../src/checks/crashes/question-disks.ts';
import { enterRun, leaveRun } from '../../src/checks/current-run.ts';
import { Findings } from '../../src/sim/findings.ts';
import { Scenario } from '../../src/sim/scenario.ts';
import { simulate } from './scripted-node.ts';

beforeEach(() => enterRun({ makeSubmission: () => ({}) }));
afterEach(leaveRun);

/** Each letter of a request is an action: count up, put the count, put nonsense, sync, or say the count. */
function counter(env) {
  let count = 0;
  const actions = {
    '+': () => count++,
    p: () => env.storage.put('count', count),
    x: () => env.storage.put('count', 'nonsense'),
    S: () => env.storage.sync(),
    m: () => env.send(1, { type: 'said', count }),
  };
  return {
    onStart() {
      count = env.storage.get('count') ?? 0;
      if (count === 'nonsense') throw new Error('unreadable');
    },
    onRequest(_client, { letters }) {
      for (const letter of letters) actions[letter]();
    },
  };
}

/** A step is a list of requests to node 0. Its word is the highest count that it has said. */
function question(steps) {
  let said = 0;
  let questionCount = 0;
  const doubts = questionDisks({
    start: (monitor) => {
      const done = [];
      const log = ({ event, done: count }) =>
        void done.push(event.request?.letters.replaceAll('+', '').slice(0, count) ?? '');
      const simulation = simulate(2, counter, { monitors: [monitor, { step: log }] });
      const run = new Scenario(simulation, undefined, {}, 0, new Findings(simulation), () => true);
      run.start();
      return { run, done };
    },
    steps: steps.map((requests) => ({ run }) => {
      for (const letters of requests) run.request(100, 0, { type: 'request', letters });
    }),
    finish: ({ run }) => run.request(100, 0, { type: 'request', letters: '+m' }),
    questioner: () => ({
      hear: (_step, { message }) => {
        const isNew = message?.count > said;
        if (isNew) said = message.count;
        return isNew;
      },
      question: (disk) => {
        questionCount++;
        const copy = restartCopy(disk, (_student, env) => counter(env));
        copy.request(100, { type: 'request', letters: 'm' });
        const [{ count }] = copy.sent('said');
        return count < said ? [`${count} < ${said}`] : [];
      },
    }),
  });
  return { doubts, questionCount };
}

it('doubts a node exactly if it ever says more than it has synced', () => {
  const requests = fc.array(fc.array(fc.constantFrom(...'+pSm'), { maxLength: 5 }), { maxLength: 4 });
  fc.assert(
    fc.property(requests, (all) => {
      const at = { count: 0, put: 0, synced: 0 };
      let isAhead = false;
      for (const letter of all.flat()) {
        if (letter === '+') at.count++;
        if (letter === 'p') at.put = at.count;
        if (letter === 'S') at.synced = at.put;
        if (letter === 'm') isAhead ||= at.count > at.synced;
      }
      const { doubts } = question(all.map((letters) => [letters.join('')]));
      expect(doubts.length > 0).toBe(isAhead);
    }),
    { seed: 1, numRuns: 300 },
  );
});

it('replays a doubt up to the sync that came too late, and leaves the node down', () => {
  const { doubts } = question([['+pSm'], ['m', '+pmS', 'm'], ['m']]);
  expect(doubts).toMatchObject([{ node: 0, contradiction: '1 < 2' }]);
  const { run, done } = doubts[0].replay();
  expect(done.filter(Boolean)).toEqual(['pSm', 'm', 'pm']);
  expect(run.up).toEqual([1]);
  expect(run.stored(0, 'count')).toBe(1);
});

it('doubts a disk that a copy fails to start from, also between two syncs of one handler', () => {
  const { doubts } = question([['xSpS']]);
  expect(doubts).toMatchObject([{ node: 0, contradiction: undefined }]);
  expect(() => doubts[0].replay().run.restart(0)).toThrow('onStart threw');
});

it('asks only after a change, and seldom in a long step', () => {
  expect(question([['+pSm', 'm', 'S', 'p']]).questionCount).toBe(1);
  expect(question([Array(250).fill('+pSm')]).questionCount).toBeLessThan(20);
  expect(question([Array(20).fill('+pSm'), ['m']]).questionCount).toBe(13);
});

it('lets a copy talk to itself and to played nodes, at the time of its disk', () => {
  const disk = { node: 0, ids: [0, 1], values: new Map([['count', 3]]), time: 500 };
  const copy = restartCopy(disk, (_student, env) => ({
    onStart: () => env.setTimer('later', 60),
    onTimer: () => env.send(0, { type: 'own' }),
    onMessage(_from, { type }) {
      if (type === 'own') env.send(1, { type: 'ping' });
      else env.emit({ type: 'done', count: env.storage.get('count'), isLater: env.now() > 560 });
    },
  }));
  const isDone = () => copy.emitted('done').length > 0;
  copy.runUntil(isDone, 50, () => ({ type: 'pong' }));
  expect(copy.sent('own', 'ping')).toEqual([]);
  copy.runUntil(isDone, 100, () => ({ type: 'pong' }));
  expect(copy.sent('ping', 'done')).toEqual([{ type: 'ping' }]);
  expect(copy.emitted('ping', 'done')).toEqual([{ type: 'done', count: 3, isLater: true }]);
});
