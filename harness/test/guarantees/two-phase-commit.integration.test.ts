import { beforeAll, expect, it } from 'vitest';
import { type Judged, judgeTexts } from '../judge/judge-texts.ts';

/** Node 0 coordinates, and node 2 votes no. A hasty coordinator commits at the first yes. */
const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  private readonly yes = new Set();
  private isDecided = false;
  constructor(env, private readonly isHasty: boolean) {
    super(env);
  }
  override onRequest() {
    for (const id of [1, 2]) this.env.send(id, { type: 'prepare' });
  }
  override onMessage(from, { type }) {
    if (type === 'prepare') {
      if (this.env.id === 2) this.decide('abort');
      this.env.send(0, { type: this.env.id === 2 ? 'no' : 'yes' });
    } else if (type === 'yes') {
      if (this.yes.add(from).size === (this.isHasty ? 1 : 2)) this.decide('commit');
    } else {
      this.decide(type === 'no' ? 'abort' : type);
    }
  }
  private decide(outcome) {
    if (this.isDecided) return;
    this.isDecided = true;
    this.env.emit({ type: 'decide', outcome });
    if (this.env.id === 0) for (const id of [1, 2]) this.env.send(id, { type: outcome });
  }
}
`;

const checks = `
  import { agreement, canReach, emittedValues, exploration, explore, invariantOf, labTest, simulate, termination } from 'harness/author';
  const decisions = emittedValues('decide', 'outcome');
  const TERMINATION = termination({ decisions });
  const guarantees = [agreement({ decisions }), TERMINATION];
  const request = { type: 'begin' };

  const simulated = (isHasty, slowMs = 50) => () => {
    const run = simulate({ nodes: 3, guarantees, node: (student, env) => new student.Subject(env, isHasty) });
    run.start();
    run.slow(2, 0, slowMs);
    run.request(100, 0, request);
    run.expectReached(TERMINATION, { within: 500 });
  };
  const setup = (student, isHasty) => ({
    nodes: 3,
    guarantees,
    make: (env) => new student.Subject(env, isHasty),
    network: { kind: 'unordered', duplicates: false },
    events: [{ node: 0, client: 100, request }],
  });
  const reaches = (links) => exploration((student) => canReach(invariantOf(TERMINATION), { ...setup(student, false), links }));

  labTest('simulated', simulated(false));
  labTest('explored', exploration((student) => explore({ ...setup(student, false), minWorlds: 10 })));
  labTest('reached', reaches(() => true));
  labTest('simulated-bug', simulated(true));
  labTest('explored-bug', exploration((student) => explore(setup(student, true))));
  labTest('simulated-blocked', simulated(false, 1000));
  labTest('explored-blocked', reaches((from) => from !== 2));
`;

let judged: Judged;
beforeAll(async () => {
  judged = await judgeTexts(submission, checks);
});

it('passes a correct two-phase commit', () => {
  expect(judged.verdicts).toMatchObject({ simulated: 'pass', explored: 'pass', reached: 'pass' });
});

it.each(['simulated-bug', 'explored-bug'])('finds the hasty coordinator with one agreement: %s', (id) => {
  expect(judged.outcome(id)?.failure?.guarantee).toEqual({
    id: 'agreement',
    kind: 'safety',
    text: 'node 2 decided "abort", but node 0 decided "commit"',
  });
});

it('finds blocked nodes with one termination', () => {
  expect(judged.outcome('simulated-blocked')?.failure?.guarantee).toEqual({
    id: 'termination',
    kind: 'progress',
    text: 'nodes 0 and 1 have not decided',
  });
  expect(judged.outcome('explored-blocked')?.failure?.message).toContain('Termination');
});
