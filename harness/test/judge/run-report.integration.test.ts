import { describe, expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const submission = `import { Node } from 'harness/student';
export class Subject extends Node {
  received = 0;
  onStart() {
    this.env.storage.put('epoch', 1);
    if (this.env.id === 0) this.env.broadcast({ type: 'tick' });
  }
  onMessage() {
    this.received++;
    this.env.storage.sync();
  }
}`;

const checks = (body: string) =>
  `import { labTest, simulate } from 'harness/author';
   labTest('run', (student) => {
     const run = simulate({
       nodes: 3,
       node: (student, env) => new student.Subject(env),
       monitors: [{ step: ({ node, event }) => node === 1 && event.type === 'deliver'
         ? { rule: 'no-messages', text: 'received a message', handlers: ['Subject.onMessage'] } : undefined }],
     });
     run.start();
     run.runFor(100);
     ${body}
   });`;

describe('the report of a simulated run', () => {
  it('counts steps', async () => {
    const { outcomes } = await judgeTexts(submission, checks(''));
    // Three starts and three ticks.
    expect(outcomes[0]).toMatchObject({ verdict: 'pass', runs: 1, steps: 6 });
    expect(outcomes[0]).not.toHaveProperty('worlds');
  });

  it('counts the steps of all simulations', async () => {
    const withSecondRun = (end: string) =>
      checks(`const second = simulate({ nodes: 1, node: (student, env) => new student.Subject(env) });
      second.start(); second.runFor(100); ${end}`);
    const passing = await judgeTexts(submission, withSecondRun(''));
    expect(passing.outcomes[0]).toMatchObject({ verdict: 'pass', runs: 1, steps: 6 + 2 });
    const failing = await judgeTexts(
      submission,
      withSecondRun(`second.expectNow('Silence', () => second.delivered === 0 || 'received');`),
    );
    const { verdict, steps = 0, failure } = failing.outcomes[0] ?? {};
    expect([verdict, failure?.message, failure?.run?.steps]).toEqual(['fail', 'Silence: received', 2]);
    // Both runs are repeated to shrink the failure and to trace it.
    expect([steps % 8, steps > 8]).toEqual([0, true]);
  });

  it('keeps the messages of a preparatory run that is lossless', async () => {
    const sender = `import { Node } from 'harness/student';
      export class Subject extends Node {
        onStart() {
          if (this.env.id !== 0) return;
          this.env.send(1, { type: 'noise' });
          this.env.setTimer('later', 50);
        }
        onTimer() { this.env.send(1, { type: 'tick' }); }
        onMessage() {}
      }`;
    const twoRuns = (options: string) => `import { labTest, simulate } from 'harness/author';
      labTest('after', () => {
        const make = (options) => simulate({ nodes: 2, node: (student, env) => new student.Subject(env), ...options });
        const first = make(${options});
        first.start(); first.runFor(100);
        first.expectNow('All messages arrive', () => first.delivered === 2 || 'some are lost');
        const run = make({ conditions: { loss: 1 }, monitors: [{ step: ({ event }) => event.type === 'deliver' && event.message.type === 'tick'
          ? { rule: 'no-ticks', text: 'received a tick', handlers: ['Subject.onMessage'] } : undefined }] });
        run.start(); run.runFor(100);
        run.expectRules('No ticks');
      });`;
    const replayOf = async (options: string) =>
      (await judgeTexts(sender, twoRuns(options))).outcomes[0]?.failure?.replay;
    expect(await replayOf('{ isLossless: true }')).toMatchObject({ lost: [{ from: 0, to: 1, count: 0 }] });
    // Otherwise the first run would fail.
    expect(await replayOf('{}')).toBeUndefined();
  });

  it('has values with which the check fails, although a smaller run breaks another rule', async () => {
    const sender = `import { type Env, Node } from 'harness/student';
      export class Subject extends Node {
        constructor(env: Env, private readonly count: number) { super(env); }
        onStart() { for (let i = 0; i < this.count; i++) this.env.send(0, { type: 'tick' }); }
        onMessage() {}
      }`;
    const check = `import { fc, labTest, property, simulate } from 'harness/author';
      labTest('ticks', property([fc.nat(40)], (student, count) => {
        let received = 0;
        const monitor = { step: ({ event }) => event.type !== 'deliver' ? undefined
          : { rule: ++received < 10 ? 'not-required' : 'required', text: 'received a tick', handlers: ['Subject.onMessage'] } };
        const run = simulate({ nodes: 1, node: (student, env) => new student.Subject(env, count), monitors: [monitor] });
        run.expectRules('Fewer than ten ticks', 'required');
        run.start(); run.runFor(100);
      }));`;
    const { outcomes } = await judgeTexts(sender, check);
    const { values = [], drawn = [] } = outcomes[0]?.failure?.replay ?? {};
    expect(values).toEqual([1]);
    expect(drawn[0]).toBeGreaterThanOrEqual(10);
  });

  it('has the handler, the place of each effect, and changed states', async () => {
    const { outcomes } = await judgeTexts(submission, checks(`run.expectRules('No messages');`));
    const { trace, original, shownSteps } = outcomes[0]?.failure?.run ?? {};
    expect(trace?.steps.map(({ node, event }) => [node, event.type])).toEqual([
      [0, 'start'],
      [1, 'start'],
      [1, 'deliver'],
    ]);
    const [start, , delivery] = trace?.steps.map(({ details }) => details) ?? [];
    expect(start).toMatchObject({
      handler: 'Subject.onStart',
      entered: { fn: 'Subject.onStart' },
      state: { received: '0', 'storage.epoch (not synced)': '1' },
    });
    expect(start?.asked?.map((frame) => frame?.fn)).toEqual(Array(4).fill('Subject.onStart'));
    expect(delivery?.state).toEqual({ received: '1', 'storage.epoch': '1' });
    // The whole run also has steps that are irrelevant for the failure.
    expect(shownSteps?.map((step) => original?.steps[step - 1]?.clock)).toEqual(
      trace?.steps.map(({ clock }) => clock),
    );
    expect(original?.steps.map(({ node }) => node)).toContain(2);
    expect(original?.steps.every(({ details }) => details === undefined)).toBe(true);
  });
});

it('each handler of a long run has its own budget and processor time', async () => {
  const ticker = `import { Node } from 'harness/student';
    export class Subject extends Node {
      onStart() { this.env.setTimer('tick', 1); }
      onTimer() { for (let i = 0; i < 1e5; i++); this.env.setTimer('tick', 1); }
    }`;
  const check = `import { labTest, simulate } from 'harness/author';
    labTest('long', () => {
      const run = simulate({ nodes: 1, node: (student, env) => new student.Subject(env), maxSteps: Infinity });
      run.start();
      do run.runFor(100); while (process.cpuUsage().user < 3_000_000);
    });`;
  const { verdicts } = await judgeTexts(ticker, check, { job: { limitMs: 1000 } });
  expect(verdicts).toEqual({ long: 'pass' });
});

describe('what a report may claim', () => {
  const failureOf = async (mistakes: string, end: string, code = submission) => {
    const check = `import { labTest, requirement, simulate } from 'harness/author';
      labTest('run', () => {
        const mistakes = ${mistakes};
        const step = ({ node, event }) => event.type === 'start' && mistakes[node]
          ? { text: 'started', handlers: [], explains: [], ...mistakes[node] } : undefined;
        const run = simulate({ nodes: 2, node: (student, env) => new student.Subject(env), monitors: [{ step }] });
        run.start();
        ${end}
      });`;
    return (await judgeTexts(code, check)).outcomes[0]?.failure;
  };
  const TWO = `[{ rule: 'a', requirement: '1.1' }, { rule: 'b', requirement: '1.2', quotes: '1.3' }]`;

  it('says whether an earlier step broke another rule, and which requirement fits the mistake', async () => {
    const first = await failureOf(TWO, `run.expectRules('A', 'a');`);
    expect([first?.hasEarlierViolation, first?.quotes]).toEqual([undefined, '1.1']);
    expect(await failureOf(TWO, `run.expectRules('B', 'b');`)).toMatchObject({
      hasEarlierViolation: true,
      quotes: '1.3',
      run: { firstViolation: { requirement: '1.2' } },
    });
  });

  it('quotes no requirement about a crash that need not be the cause', async () => {
    const mistakes = `[{ rule: 'a', requirement: '1.1', isAcrossCrash: true }]`;
    expect(await failureOf(mistakes, `run.expectRules('A', 'a');`)).toMatchObject({
      quotes: null,
      run: { firstViolation: { requirement: '1.1' } },
    });
  });

  it('quotes no requirement for a stall or an exception in a run', async () => {
    const stall = await failureOf('[]', `run.expectEventually('Answer', () => 'none', { within: 100 });`);
    expect(stall?.quotes).toBeNull();
    const throwing = submission.replace('this.received++', `if (this.env.id) throw new Error('x')`);
    const thrown = await failureOf('[]', `requirement('1.1', () => run.runFor(100));`, throwing);
    expect(thrown).toMatchObject({ kind: 'thrown', requirement: '1.1', quotes: null });
  });
});

describe('shrinking', () => {
  const sender = `import { Node } from 'harness/student';
    export class Subject extends Node {
      onStart() {
        if (this.env.id === 1) this.env.send(1, { type: 'note' });
        if (this.env.id !== 0) return;
        this.env.broadcast({ type: 'noise' });
        this.env.setTimer('later', 50);
      }
      onTimer() { this.env.send(1, { type: 'tick' }); }
      onMessage() {}
    }`;

  it.each([
    ['no fault', '', []],
    ['a slow link', 'run.slow(0, 2, 5);', []],
    ['a cut link', 'run.cut(0, 2);', [{ from: 0, to: 1, count: 0 }]],
    ['dropped messages', `run.drop('some', (from, to) => to === 2);`, [{ from: 0, to: 1, count: 0 }]],
  ])('removes only messages that a run with %s could lose', async (_name, fault, lost) => {
    const check = `import { labTest, simulate } from 'harness/author';
      labTest('run', () => {
        const step = ({ event }) => event.type === 'deliver' && event.message.type === 'tick'
          ? { rule: 'no-ticks', text: 'received a tick', handlers: [] } : undefined;
        const run = simulate({ nodes: 3, node: (student, env) => new student.Subject(env), monitors: [{ step }] });
        ${fault}
        run.start(); run.runFor(100);
        run.expectRules('No ticks');
      });`;
    const { failure } = (await judgeTexts(sender, check)).outcomes[0] ?? {};
    expect(failure?.run?.firstViolation?.rule).toBe('no-ticks');
    expect(failure?.replay?.lost ?? []).toEqual(lost);
  });
});
