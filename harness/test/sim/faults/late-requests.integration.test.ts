import { expect, it } from 'vitest';
import { adversaryOf } from '../../../src/checks/own-scenario.ts';
import { judgeTexts } from '../../judge/judge-texts.ts';

/** Remembers only the last three requests, and never answers `ignore`. */
const submission = `
import { type Message, Node } from 'harness/student';

export class Subject extends Node {
  done: number[] = [];
  override onStart() {}
  override onMessage() {}
  override onRequest(clientId: number, { type, clientSeq }: Message) {
    if (type === 'ignore') return;
    if (!this.done.slice(-3).includes(Number(clientSeq))) this.done.push(Number(clientSeq));
    this.env.emit({ type: 'reply', clientId, clientSeq });
  }
}
`;

const checks = `
  import { adversaryOf, labTest, simulate } from 'harness/author';
  const ONCE = { id: 'once', title: 'Once', kind: 'safety' };
  const node = (student, env) => new student.Subject(env);
  const serve = (run, types, firstId) => run.clients({
    operations: [types],
    request: (type, _, clientSeq) => ({ type, clientSeq }),
    answer: (reply) => ({ ...reply, kind: 'done' }),
    retryAfter: 50,
    firstId,
  });
  function once(schedule) {
    const run = simulate({ schedule, node });
    serve(run, Array(6).fill('add'), 100);
    run.play();
    const done = run.read(0, 'done');
    run.expectNow(ONCE, () => new Set(done).size === done.length || 'twice');
  }
  labTest('usual', adversaryOf(30)({ nodes: 1 }, once));
  labTest('late', adversaryOf(30, ['late-requests'])({ nodes: 1 }, once));
  labTest('groups', () => {
    const run = simulate({ node, shownSteps: 5 });
    run.start();
    const groups = [100, 200, 300].map((id) => serve(run, ['ignore'], id));
    run.expectEventually('Progress', () => groups[1].finished, { within: 1000 });
  });
`;

const judged = await judgeTexts(submission, checks);

it('delivers late copies only if the lab asks', () => {
  expect(['usual', 'late'].map((id) => judged.outcome(id)?.verdict)).toEqual(['pass', 'fail']);
  expect(() => adversaryOf(30)({ faults: ['late-requests'] }, () => {})).toThrow('withAdversary: faults');
});

it('shrinks to one copy, names it, and replays it', async () => {
  const { replay, counterexample } = judged.outcome('late')?.failure ?? {};
  expect(replay?.values).toMatchObject([{ adversary: { moves: [{ action: { type: 'late-request' } }] } }]);
  expect(counterexample?.filter((line) => line.includes('a late copy of the request add'))).toHaveLength(1);
  const job = { ids: ['late'], replays: { late: [JSON.parse(JSON.stringify(replay))] } };
  const again = await judgeTexts(submission, checks, { job });
  expect(again.outcome('late')?.failure?.counterexample).toEqual(counterexample);
});

it('explains a stall by the client that the expectation names', () => {
  const { waitingClients, evidence, trace } = judged.outcome('groups')?.failure?.run ?? {};
  expect(waitingClients).toEqual([200]);
  const waiting = evidence?.steps.filter(({ role }) => role === 'unanswered');
  expect(waiting?.map(({ step }) => trace?.steps[step - 1]?.event)).toMatchObject([{ client: 200 }]);
});
