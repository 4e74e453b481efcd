import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  casRegister,
  checkLinearizability,
  defineLab,
  GuaranteeMonitor,
  IMPOSSIBLE,
  linearizabilityOfEvents,
} from '../../src/author.ts';
import { chooseSteps } from '../../src/evidence/choose.ts';
import { Clients } from '../../src/sim/clients.ts';
import { simulate, startAll, traceOf } from '../sim/scripted-node.ts';

/** An account. An input is the amount to add, and 0 reads. */
const execute = (balance: number, amount: number) => {
  if (amount === 0) return { balance, result: balance };
  return balance + amount < 0 ? { balance, result: 'refused' } : { balance: balance + amount, result: 'ok' };
};
const plain = {
  init: 0,
  step(before, amount, output) {
    const { balance, result } = execute(before, amount);
    return output === undefined || output.result === result ? balance : IMPOSSIBLE;
  },
};
const observing = { ...plain, observes: (amount, output) => amount === 0 || output?.result === 'refused' };
const answer = ({ clientId, clientSeq, result, detail }) => ({
  kind: result === 'failed' ? 'failed' : 'done',
  clientId,
  clientSeq,
  output: { result, detail },
});
const guaranteeOf = (model) =>
  linearizabilityOfEvents({
    model,
    call: ({ amount, clientSeq }) => (amount === undefined ? undefined : { clientSeq, input: amount }),
    answer,
    format: {
      operation: (amount, output) => `${amount || 'read'} → ${output?.result}`,
      state: (balance) => `it is ${balance}`,
    },
  });
const ask = (client: number, amount?: number, clientSeq = 1) => ({
  event: { type: 'request', client, request: { amount, clientSeq } },
  effects: [],
});
const reply = (clientId: number, result, more = {}) => ({
  event: { type: 'timer' },
  effects: [{ type: 'emit', indication: { clientId, clientSeq: 1, result, ...more } }],
});

describe.each([
  ['with', observing],
  ['without', plain],
])('a model %s observes', (_, model) => {
  const guarantee = guaranteeOf(model);
  const logOf = (...steps) => steps.reduce(guarantee.observer.next, []);
  const textOf = (...steps) => guarantee.explain(logOf(...steps))?.text;
  const deposit = [ask(9, 1), reply(9, 'ok')];

  it('lets a repeated read have the old or a newer value, but no other', () => {
    const steps = [ask(1, 0), reply(1, 0), ...deposit, reply(1, 1), reply(1, 0)];
    expect(textOf(...steps)).toBeUndefined();
    expect(textOf(...steps, reply(1, 999))).toBe('no order explains the answer to client 1: read → 999');
  });

  it.each(['refused', 'failed'])('refuses a write that is both ok and %s', (no) => {
    const contradiction = 'one request of client 1 has answers that contradict each other';
    expect(textOf(ask(1, -1), reply(1, no), ...deposit, ask(1, -1), reply(1, 'ok'))).toContain(contradiction);
    expect(textOf(...deposit, ask(1, -1), reply(1, 'ok'), reply(1, no))).toContain(contradiction);
  });

  it('refuses an answer before its request, but not that to a request without an operation', () => {
    expect(textOf(reply(1, 0))).toBe('request 1 of client 1 was answered before any node got it');
    expect(textOf(ask(1), reply(1, 'moved'))).toBeUndefined();
    const early = reply(1, 0, { clientSeq: 2 });
    expect(textOf(ask(1), reply(1, 'moved'), early)).toContain('request 2');
    expect(textOf(ask(1), early, ask(1, 0, 2))).toContain('request 2');
  });

  it('adds no worlds for copies, or for the order of other requests', () => {
    const other = [ask(1), reply(1, 'moved')];
    expect(logOf(...deposit, ...other, ...deposit, ...other)).toEqual(logOf(...other, ...deposit));
  });

  it('names no harmless read', () => {
    expect(textOf(...deposit, ask(1, 0), reply(1, 1), ask(2, 0), reply(2, 0))).toBe(
      'no order explains these answers: (A) 1 → ok; then (B) read → 0. In one order before B, it is 1',
    );
  });

  const ALLOWED = ['stored', 'stored', 'fresh read', 'silent', 'gives up'];
  const runs = (acts: string[]) =>
    fc.record({
      seed: fc.nat(),
      operations: fc.array(fc.array(fc.constantFrom(0, 0, 1, -1), { minLength: 1, maxLength: 3 }), {
        minLength: 2,
        maxLength: 3,
      }),
      acts: fc.array(fc.constantFrom(...acts), { minLength: 5, maxLength: 15 }),
    });

  /** The server treats each request as the next act says. The model ignores the `detail` of its answers. */
  function play({ seed, operations, acts }) {
    let [balance, count] = [0, 0];
    const results = new Map();
    const server = (env) => ({
      onRequest(clientId, { amount, clientSeq }) {
        const [act, id] = [acts[count++] ?? 'stored', `${clientId}/${clientSeq}`];
        if (act === 'gives up' && !results.has(id)) results.set(id, 'failed');
        if (act === 'forgets') balance = 0;
        if (!results.has(id) || act === 'again' || (act === 'fresh read' && amount === 0)) {
          const after = execute(balance, amount);
          balance = after.balance;
          results.set(id, after.result);
        }
        const result = { lies: amount === 0 ? 1 : 'refused', denies: 'failed' }[act] ?? results.get(id);
        if (act !== 'silent')
          env.emit({
            type: 'reply',
            clientId,
            clientSeq: clientSeq + Number(act === 'early'),
            result,
            detail: count % 2,
          });
      },
    });
    const monitor = new GuaranteeMonitor([guarantee]);
    let log = [];
    const untilBroken = {
      witnesses: (id) => monitor.witnesses(id),
      step(step) {
        if (monitor.holds(guarantee) !== true) return;
        monitor.step(step);
        log = guarantee.observer.next(log, step);
      },
    };
    const conditions = { delay: { min: 1, max: 30, shape: 'even' }, loss: 250, duplication: 250 };
    const run = startAll(simulate(1, server, { conditions, monitors: [untilBroken] }));
    const request = (amount, _id, clientSeq) => ({ type: 'add', amount, clientSeq });
    const clients = new Clients(run, seed, { operations, request, answer, retryAfter: 25, giveUpAfter: 90 });
    run.runUntil(400);
    return {
      run,
      log,
      holds: monitor.holds(guarantee),
      seen: checkLinearizability(model, clients.history).verdict,
    };
  }
  const anyRuns = runs([...ALLOWED, ...ALLOWED, 'again', 'forgets', 'lies', 'denies', 'early']);

  it('accepts correct servers', () => {
    fc.assert(
      fc.property(runs(ALLOWED), (drawn) => play(drawn).holds === true),
      { seed: 1 },
    );
  });

  it('refuses each run whose clients saw an illegal history', () => {
    const illegal = fc
      .sample(anyRuns, { seed: 1, numRuns: 300 })
      .map(play)
      .filter(({ seen }) => seen !== 'ok');
    expect(illegal.length).toBeGreaterThan(30);
    for (const { holds } of illegal) expect(holds).not.toBe(true);
  });

  it('finds no violation when answers are forgotten', () => {
    const law = fc.property(runs(ALLOWED), fc.nat(), (drawn, bits) => {
      const rest = play(drawn).log.filter(({ type }, i) => type === 'call' || (bits >> i) & 1);
      return guarantee.holds(rest) === true;
    });
    fc.assert(law, { seed: 1 });
  });

  it('marks the requests and answers of operations of which none can be left out', () => {
    const law = fc.property(anyRuns, (drawn) => {
      const { run, log, holds } = play(drawn);
      fc.pre(holds !== true);
      const named = guarantee
        .explain(log)
        .facts.filter(({ mark }) => mark?.isAnswer)
        .map(({ fact }) => fact);
      const only = (kept) => guarantee.holds(log.filter((one) => one.type === 'call' || kept.includes(one)));
      expect(only(named)).not.toBe(true);
      for (const { id } of named) expect(only(named.filter((one) => one.id !== id))).toBe(true);
      const keys = chooseSteps(
        traceOf(run),
        { type: 'conflict', events: run.monitors.witnesses(guarantee.id) },
        undefined,
      );
      const marks = keys.flatMap(({ marks = [] }) => marks);
      const asked = new Set(named.filter(({ type }) => type !== 'other-answer').map(({ id }) => id));
      expect(marks).toHaveLength(named.length + asked.size);
    });
    fc.assert(law, { seed: 1 });
  });
});

describe('`observes`', () => {
  const verdictsOf = (steps) =>
    [casRegister, { ...casRegister, observes: undefined }].map((model) => {
      const { observer, holds } = linearizabilityOfEvents({
        model,
        call: ({ input }) => ({ clientSeq: 1, input }),
        answer: ({ client, output }) => ({
          kind: output === 'failed' ? 'failed' : 'done',
          clientId: client,
          clientSeq: 1,
          output,
        }),
      });
      return holds(steps.reduce(observer.next, observer.start)) === true;
    });
  const step = (client: number, input, ...outputs) => ({
    event: { type: 'request', client, request: { input } },
    effects: outputs.map((output) => ({ type: 'emit', indication: { client, output } })),
  });

  it('lets a request have opposite answers if neither changes the state', () => {
    const cas = { type: 'cas', from: 1, to: 1 };
    const steps = [step(0, cas, false), step(1, { type: 'write', value: 1 }, null), step(0, cas, true)];
    expect(verdictsOf(steps)).toEqual([true, true]);
  });

  it('changes no verdict', () => {
    const value = fc.constantFrom(null, 1);
    const input = fc.record({
      type: fc.constantFrom('read', 'write', 'cas', 'cas'),
      value,
      from: value,
      to: value,
    });
    const inputs = fc.array(input, { minLength: 3, maxLength: 3 });
    const arrivals = fc.array(fc.tuple(fc.nat(2), fc.nat(6)), { maxLength: 6, size: 'max' });
    const law = fc.property(inputs, arrivals, (byClient, drawn) => {
      const steps = drawn.map(([client, choice]) => {
        const outputs = byClient[client].type === 'cas' ? [false, true] : [null, 1];
        const answers = choice < 5 ? [outputs[choice % 2]] : ['failed'].slice(choice - 5);
        return step(client, byClient[client], ...answers);
      });
      const [withIt, without] = verdictsOf(steps);
      return withIt === without;
    });
    fc.assert(law, { seed: 1, numRuns: 2000 });
  });
});

it('can be declared in a manifest', () => {
  const lab = {
    id: 'lab1',
    title: 'A',
    folder: 'lab1-a',
    files: ['*.ts'],
    exports: {},
    seed: 1,
    parts: [{ id: 'a', title: 'A' }],
  };
  expect(defineLab({ ...lab, guarantees: [guaranteeOf(plain)] }).guarantees).toEqual([
    { id: 'linearizability', title: 'Linearizability', kind: 'safety' },
  ]);
});
