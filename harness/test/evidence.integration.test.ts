import { beforeAll, expect, it } from 'vitest';
import { formatStepWithEffects } from '../src/sim/traces/format-trace.ts';
import { judgeTexts } from './judge/judge-texts.ts';

/** A node that gets a request asks all nodes, and decides its value when two have answered. Heartbeats run all the time. */
const submission = `
import { Node } from 'harness/student';

export class Subject extends Node {
  value = '';
  votes = 0;
  constructor(env, private readonly bug: string) {
    super(env);
  }
  override onStart() {
    this.env.setTimer('beat', 7);
  }
  override onRequest(_client, { value }) {
    this.value = value;
    this.votes = 0;
    this.ask();
  }
  ask() {
    this.env.broadcast({ type: 'ask', value: this.value });
    this.env.setTimer('retry', 100);
  }
  override onTimer(name) {
    if (name === 'beat') {
      this.env.broadcast({ type: 'beat' });
      this.env.setTimer('beat', 7);
    } else if (this.bug === 'retries-once') this.env.broadcast({ type: 'ask', value: this.value });
    else if (this.bug !== 'never-retries') this.ask();
  }
  override onMessage(from, { type, value }) {
    if (type === 'ask' && value === 'boom') throw new Error('boom');
    if (type === 'ask') this.env.send(from, { type: value === 'unwanted' ? 'no' : 'yes' });
    if (type === 'no' && this.bug === 'insists' && from !== 0) this.env.send(from, { type: 'ask', value: this.value });
    if (type !== 'yes' || ++this.votes !== 2) return;
    if (this.bug !== 'keeps-asking') this.env.cancelTimer('retry');
    this.env.emit({ type: 'decide', value: this.value });
  }
}
`;

const checks = `
  import { agreement, emittedValues, labTest, simulate } from 'harness/author';
  function start(bug, guarantees = [], step = () => undefined) {
    const monitors = [{ step, view: { background: ['beat'] } }];
    const run = simulate({ nodes: 3, node: (student, env) => new student.Subject(env, bug), guarantees, monitors, shownSteps: 24 });
    run.start();
    return Object.assign(run, { propose(to, value) { run.request(9, to, { type: 'propose', value }); run.runFor(50); } });
  }
  const never = (run) => run.expectEventually('Termination', () => 'undecided', { within: 2000 });

  labTest('conflict', () => {
    const run = start('', [agreement({ decisions: emittedValues('decide', 'value') })]);
    run.propose(0, 'a');
    run.runFor(500);
    run.propose(1, 'b');
  });
  labTest('stall', () => {
    const run = start('');
    run.propose(0, 'a');
    run.propose(1, 'unwanted');
    never(run);
  });
  labTest('lost-timer', () => {
    const run = start('retries-once');
    run.propose(0, 'unwanted');
    never(run);
  });
  const wrong = { rule: 'rule', text: 'is wrong', handlers: [] };
  labTest('missed-retry', () => {
    const run = start('never-retries', [], ({ node, time }) => (node === 0 && time > 300 ? { ...wrong, due: 'ask', liveness: true } : undefined));
    run.isolate(2);
    run.propose(0, 'unwanted');
    never(run);
  });
  labTest('missed-duty', () => {
    let cause;
    const run = start('', [], (step) => {
      if (step.event.type === 'request') cause = step;
      return step.node === 0 && step.time > 60 ? { ...wrong, due: 'decide', cause } : undefined;
    });
    run.propose(0, 'unwanted');
    never(run);
  });
  labTest('idle-timer', () => {
    const run = start('never-retries');
    run.propose(0, 'unwanted');
    never(run);
  });
  labTest('forged', () => {
    const run = start('', [], ({ event }) => (event.message?.type === 'ask' ? wrong : undefined));
    run.expectRules('Rules');
    run.deliver(2, 1, { type: 'ask' });
  });
  labTest('count', () => {
    const run = start('keeps-asking');
    run.propose(0, 'a');
    run.runFor(200);
    run.drop('everything', () => true);
    run.runFor(40);
    run.expectSent('the number of asks', { type: 'ask', atMost: 6 });
  });
  labTest('too-few', () => {
    const run = start('');
    run.propose(0, 'unwanted');
    run.expectSent('the number of votes', { type: 'yes', exactly: 3 });
  });
  labTest('late-copy', () => {
    const view = { background: ['beat'], clientOf: ({ type }) => (type === 'decide' ? 9 : undefined) };
    const run = simulate({ nodes: 3, node: (student, env) => new student.Subject(env, ''), monitors: [{ step: () => undefined, view }] });
    run.start();
    run.request(9, 0, { type: 'propose', value: 'a' });
    run.runFor(50);
    run.isolate(1);
    run.request(9, 1, { type: 'propose', value: 'a' });
    run.expectEventually('Termination', () => 'undecided', { within: 20 });
  });
  labTest('crash-after-harm', () => {
    const run = start('', [agreement({ decisions: emittedValues('decide', 'value') })]);
    run.propose(0, 'a');
    run.request(9, 1, { type: 'propose', value: 'b' });
    run.deliver(0, 1, { type: 'yes' });
    run.crash(1, { afterEffects: 2 });
    run.deliver(2, 1, { type: 'yes' });
  });
  labTest('loop', () => {
    const run = start('insists');
    run.propose(0, 'unwanted');
    run.runFor(5000);
  });
  labTest('early-faults', () => {
    const run = start('');
    run.crash(2);
    run.isolate(1);
    run.propose(1, 'unwanted');
    run.crash(1);
    run.propose(0, 'unwanted');
    never(run);
  });
  labTest('exception', () => {
    const run = start('');
    run.runFor(500);
    run.propose(0, 'boom');
  });
`;

let judged: Awaited<ReturnType<typeof judgeTexts>>;
beforeAll(async () => {
  judged = await judgeTexts(submission, checks);
});

function stepsOf(id: string, role?: string): string[] {
  const { trace, evidence } = judged.outcome(id).failure.run;
  return evidence.steps
    .filter((key) => (role ?? key.role) === key.role)
    .map(({ step }) => trace.steps[step - 1])
    .map((step) => `${step.time} ${formatStepWithEffects(step)}`);
}

it('shows both events that break a guarantee, without step rules', () => {
  expect(stepsOf('conflict', 'conflict')).toEqual([expect.stringMatching(/node 0 .*decide\(value: "a"\)/)]);
  expect(stepsOf('conflict', 'harm')).toEqual([expect.stringMatching(/node 1 .*decide\(value: "b"\)/)]);
});

it('shows the last progress of a stall, one turn of what repeats, and the nodes at the end', () => {
  const { steps, nodes } = judged.outcome('stall').failure.run.evidence;
  expect(stepsOf('stall', 'progress')).toEqual([expect.stringContaining('decide(value: "a")')]);
  expect(stepsOf('stall', 'repeated')).toEqual([expect.stringMatching(/^150 node 1's timer "retry" fires/)]);
  expect(steps.find(({ role }) => role === 'repeated').count).toBe(20);
  expect(stepsOf('stall').join()).toContain('node 1 gets no from');
  // The timer `beat` is in the background.
  expect(nodes.map(({ timers, last }) => [timers.toSorted(), last])).toEqual([
    [[], { type: 'decide', value: 'a' }],
    [['retry'], undefined],
    [[], undefined],
  ]);
});

it('shows a timer that was never set again, but none that is pending or cancelled', () => {
  expect(stepsOf('lost-timer', 'last-timer')).toEqual([expect.stringMatching(/^100 node 0's timer "retry"/)]);
  expect(stepsOf('stall', 'last-timer')).toEqual([]);
});

it('starts at the timer of the last attempt, and shows that attempt with its partition', () => {
  const [first, ...others] = stepsOf('missed-retry');
  expect(first).toMatch(/^100 node 0's timer "retry"/);
  expect(others.join()).toMatch(/gets the request.*node 2 is isolated/);
});

it('blames the step that made something due, and not the one at which the time ran out', () => {
  expect(stepsOf('missed-duty', 'cause')).toEqual([expect.stringContaining('gets the request')]);
  expect(stepsOf('missed-duty', 'wrong')).toEqual([]);
});

it("doesn't blame a timer that nothing connects with the stall", () => {
  expect(stepsOf('idle-timer', 'last-timer')).toEqual([]);
});

it('says that the check sent the message of a wrong step', () => {
  expect(judged.outcome('forged').failure.run.firstViolation.text).toBe(
    'is wrong; the check itself sent the ask',
  );
});

it('shows the counted messages, and the first that is too many', () => {
  expect(judged.outcome('count').failure).toMatchObject({
    kind: 'expectation',
    expected: 'at most 6',
    received: '9',
    run: { isTooCostly: true },
  });
  expect(stepsOf('count', 'counted').map((text) => Number.parseInt(text, 10))).toEqual([0, 100]);
  expect(stepsOf('count', 'excess')).toEqual([expect.stringMatching(/^200 .* → ask/)]);
});

it('shows what the nodes did instead, if they sent too few messages', () => {
  expect(stepsOf('too-few').join()).toContain('→ no to 0');
});

it("doesn't call a request unanswered because a late copy of it is", () => {
  expect(stepsOf('late-copy', 'unanswered')).toEqual([]);
});

it('finds the harm in a handler, and not in the crash that follows it', () => {
  expect(stepsOf('crash-after-harm', 'harm')).toEqual([expect.stringContaining('decide(value: "b")')]);
});

it('shows the step that threw, and the one that sent its message', () => {
  expect(stepsOf('exception', 'threw')).toEqual([expect.stringContaining('gets ask(value: "boom")')]);
  expect(stepsOf('exception', 'context')).toEqual([expect.stringContaining('gets the request')]);
});

it.each(['conflict', 'stall', 'lost-timer', 'count', 'exception'])(
  'leaves the heartbeats out of %s',
  (id) => {
    expect(stepsOf(id).join()).not.toContain('beat');
  },
);

it('shows the loop that the failure names', () => {
  const { message, run } = judged.outcome('loop').failure;
  const named = [...message.matchAll(/node (\d)/g)].map(([, node]) => Number(node));
  const { node, event } = run.trace.steps[run.evidence.steps[0].step - 1];
  expect(new Set([node, event.from])).toEqual(new Set(named));
});

it('says which nodes are down at each reported step', () => {
  expect(judged.outcome('early-faults').failure.run.trace.steps.at(-1).down).toEqual([1, 2]);
});
