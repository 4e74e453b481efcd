import { beforeAll, describe, expect, it } from 'vitest';
import { type Judged, judgeTexts, lineOf } from '../judge/judge-texts.ts';

const submission = `
import { type Env, type Message, Node } from 'harness/student';

let instances = 0;

export class Subject extends Node {
  private readonly mode: string;
  constructor(env: Env, mode: string) {
    super(env);
    this.mode = mode;
    instances++;
  }
  override onStart() {
    if (this.mode === 'instances') this.env.emit({ type: 'instances', instances });
  }
  override onMessage(from: number, message: Message) {
    if (this.mode === 'ping-pong') this.env.send(from, message);
    else this.fail();
  }
  private fail() {
    const { env } = this;
    switch (this.mode) {
      case 'unknown-node':
        env.send(9, { type: 'x' }); // here: unknown-node
        break;
      case 'caught':
        try {
          env.send(9, { type: 'x' }); // here: caught
        } catch {}
        break;
      case 'set':
        env.broadcast({ type: 'x', ids: new Set([1]) } as any); // here: set
        break;
      case 'timer':
        env.setTimer('t', Number.NaN); // here: timer
        break;
      case 'error':
        throw new RangeError('no'); // here: error
      case 'no-error':
        throw { message: 'no error' };
      case 'loop':
        for (;;); // here: loop
      case 'print':
        console.log('got', { n: [1] }, '\\n' + 'twice');
        throw new Error('no');
      case 'rule':
        env.emit({ type: 'one' });
        env.emit({ type: 'two' }); // here: rule
    }
  }
}
`;

/** Starts two nodes and sends a message to node 1. */
const checks = `
  import { expect, labTest, simulate } from 'harness/author';
  const start = (mode, options = {}) => {
    const run = simulate({ nodes: 2, node: (student, env) => new student.Subject(env, mode), ...options });
    run.start();
    return run;
  };
  const fail = (mode, options) => () => {
    const run = start(mode, options);
    run.deliver(0, 1, { type: 'go' });
    run.runFor(1e9);
    return run;
  };
`;

describe('a simulated check', () => {
  const handlerErrors = ['unknown-node', 'caught', 'set', 'timer', 'error'];
  let judged: Judged;
  beforeAll(async () => {
    judged = await judgeTexts(
      submission,
      `${checks}
      ${[...handlerErrors, 'no-error', 'ping-pong', 'print'].map((mode) => `labTest('${mode}', fail('${mode}'));`).join('\n')}
      const monitor = {
        step: ({ effects }) => effects.length === 2 ? { rule: 'one-effect', text: 'emitted twice', handlers: ['Subject.onMessage'], effect: 1 } : undefined,
      };
      labTest('rule', () => fail('rule', { monitors: [monitor] })().expectRules('One effect'));
      labTest('ignored-rule', () => fail('rule', { monitors: [monitor] })().expectNow('No effects', () => 'there are some'));
      labTest('instances', () => {
        const run = start('instances', { nodes: [5, 2] });
        expect(run.ids).toEqual([2, 5]);
        run.crash(5); run.restart(5);
        expect(run.ids.map((id) => run.last(id, 'instances').instances)).toEqual([1, 1]);
      });`,
    );
  });
  const failureOf = (id: string) => judged.outcome(id)?.failure;

  it.each(handlerErrors)('reports the node, the handler and the line of an error (%s)', (mode) => {
    expect(failureOf(mode)).toMatchObject({
      kind: 'thrown',
      message: expect.stringMatching(/^node 1, in Subject.onMessage: /),
      call: 'Subject.onMessage',
    });
    expect(judged.place(mode)).toMatchObject({ path: 'subject.ts', line: lineOf(submission, mode) });
  });

  it('ends the counterexample with the failing step', () => {
    expect(failureOf('timer')?.counterexample.at(-1)).toBe('3. 0 ms  node 1 gets go from 0');
  });

  it('explains a thrown value that is not an error', () => {
    expect(failureOf('no-error')?.message).toBe(
      'node 1, in Subject.onMessage: threw {"message": "no error"}, which is not an Error',
    );
  });

  it('names the messages of a loop', () => {
    expect(failureOf('ping-pong')).toMatchObject({
      kind: 'thrown',
      message: expect.stringContaining('node 0 sent “go” to node 1 500 times'),
      isLoop: true,
      call: 'Subject.onMessage',
      frames: [],
    });
  });

  it('reports the line of an endless loop', async () => {
    const { outcome, place } = await judgeTexts(submission, `${checks} labTest('loop', fail('loop'));`, {
      job: { limitMs: 300 },
    });
    expect(outcome('loop')?.failure).toMatchObject({ cause: 'loop', call: 'Subject.onMessage' });
    expect(place('loop')).toMatchObject({ path: 'subject.ts', line: lineOf(submission, 'loop') });
  });

  it('reports the output of the failing handler', () => {
    expect(failureOf('print')?.counterexample.at(-1)).toBe(
      '3. 0 ms  node 1 gets go from 0 → prints "got {"n": [1]}  ↵ twice"',
    );
  });

  it('reports the first step that breaks a rule, and its line', () => {
    const failure = failureOf('rule');
    expect(failure).toMatchObject({ kind: 'property', message: 'One effect' });
    expect(failure?.counterexample.at(-1)).toBe('2. 0 ms  node 1 gets go from 0 → one; two');
    expect(failure?.run?.firstViolation).toMatchObject({
      step: 2,
      node: 1,
      rule: 'one-effect',
      text: 'emitted twice; the check itself sent the go',
      handlers: ['Subject.onMessage'],
    });
    expect(judged.placeOf(failure?.run?.firstViolation?.frames)).toMatchObject({
      path: 'subject.ts',
      line: lineOf(submission, 'rule'),
    });
  });

  it('reports a broken rule even if another property fails', () => {
    expect(failureOf('ignored-rule')).toMatchObject({
      message: 'No effects: there are some',
      run: { firstViolation: { rule: 'one-effect' } },
    });
  });

  it('loads the submission again at each start of a node', () => {
    expect(failureOf('instances')).toBeUndefined();
    expect(judged.verdicts.instances).toBe('pass');
  });
});
