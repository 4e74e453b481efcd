import { describe, expect, it } from 'vitest';
import { bankFormat } from '../../../labs/bank-common/bank-model.ts';
import { deposit } from '../../../labs/bank-common/transactions.ts';
import { RaftRules } from '../../../labs/lab6-raft/checks/rules.ts';
import { Outcomes } from '../../../labs/lab6-raft/checks/support/outcomes.ts';
import { RAFT_VIEW } from '../../../labs/lab6-raft/checks/support/view.ts';

const TIMER = { type: 'timer', name: 'tick' };
const SYNC = { type: 'sync' };
const command = (clientId) => ({ clientId, clientSeq: 1, account: 'a', transaction: deposit(1) });
const send = (to, message) => ({ type: 'send', to, message });
const emit = (indication) => ({ type: 'emit', indication });
const deliver = (from, message) => ({ type: 'deliver', from, message });
const ask = (term, more = {}) => ({ type: 'request-vote', term, lastLogIndex: 0, lastLogTerm: 0, ...more });
const grant = (term, more = {}) => ({ type: 'vote', term, voteGranted: true, ...more });
const confirm = (term, matchIndex) => ({ type: 'append-reply', term, success: true, matchIndex });
const apply = (index, clientId) => emit({ type: 'apply', index, command: command(clientId) });
const append = (term, entryTerm, clientId) => ({
  ...{ type: 'append-entries', term, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 },
  entries: [{ term: entryTerm, command: command(clientId) }],
});

/** Passes steps, each as `[node, event, ...effects]`, and returns the violations. */
function watch(monitor, ...steps) {
  return steps.flatMap(
    ([node, event, ...effects]) =>
      monitor.step({ node, time: 0, event, effects, done: effects.length }) ?? [],
  );
}

describe('the rules', () => {
  const violations = (...steps) => watch(new RaftRules([0, 1, 2]), ...steps);
  const voteTwice = (between, more) => [
    [2, deliver(0, ask(1, more)), SYNC, send(0, grant(1, more))],
    ...between,
    [2, deliver(1, ask(1, more)), SYNC, send(1, grant(1, more))],
  ];

  it('name the place of a second vote in Figure 2, unless a crash may or may not be its cause', () => {
    expect(violations(...voteTwice([]))).toMatchObject([
      { requirement: '6.3', text: expect.stringContaining('Figure 2, RequestVote, rule 2') },
    ]);
    expect(violations(...voteTwice([[2, { type: 'crash' }]]))).toMatchObject([
      { requirement: '6.26', isAcrossCrash: true, text: expect.not.stringContaining('Figure 2') },
    ]);
  });

  it('name the field of a second vote, the first vote, and a crash between them', () => {
    const contradicts = { effect: send(0, grant(1)) };
    const crash = { type: 'crash' };
    expect(violations(...voteTwice([]))).toMatchObject([{ effect: 1, field: 'voteGranted', contradicts }]);
    expect(violations(...voteTwice([[2, crash]]))).toMatchObject([
      { effect: 1, field: 'voteGranted', contradicts, named: [{ event: crash }] },
    ]);
  });

  it('name the message that had another command in the same entry', () => {
    const first = send(1, append(1, 1, 100));
    expect(
      violations([0, deliver(1, grant(1)), first], [0, TIMER, send(2, append(1, 1, 101))]),
    ).toMatchObject([{ rule: 'log-matching', field: 'entries', contradicts: { effect: first } }]);
  });

  it('show a result of the wrong shape', () => {
    const reply = emit({ type: 'reply', clientId: 100, clientSeq: 1, result: 7 });
    expect(violations([0, TIMER, reply])).toMatchObject([
      { rule: 'reply-form', effect: 0, text: expect.stringContaining('with the result 7') },
    ]);
  });

  it('name leaderCommit for an early commit, and the index of an early apply', () => {
    const elected = deliver(1, grant(1));
    const entry = append(1, 1, 100);
    expect(violations([0, elected, send(1, { ...entry, leaderCommit: 1 })])).toMatchObject([
      { field: 'leaderCommit' },
    ]);
    expect(violations([0, elected, send(1, entry), apply(1, 100)])).toMatchObject([
      { effect: 1, field: 'index' },
    ]);
  });

  it('quote the rule for restarts if a node applies an open entry when it starts', () => {
    expect(violations([0, { type: 'start', again: true }, apply(1, 100)])).toMatchObject([
      { requirement: '6.17', quotes: '6.27', text: expect.not.stringContaining('AppendEntries') },
    ]);
    expect(violations([0, deliver(1, append(1, 1, 100)), apply(1, 100)])).toMatchObject([
      { requirement: '6.17', quotes: undefined, text: expect.stringContaining('AppendEntries') },
    ]);
  });

  it('tell all answers that a leader without a majority got', () => {
    const [{ text }] = watch(
      new RaftRules([0, 1, 2, 3, 4]),
      [0, deliver(1, grant(1))],
      [0, deliver(2, grant(2))],
      [0, deliver(2, grant(2))],
      [0, deliver(3, grant(2, { voteGranted: false })), emit({ type: 'leader', term: 2 })],
    );
    expect(text).toContain(
      'a vote from node 1 in term 1, and 2 votes from node 2 and a refusal from node 3 in term 2;',
    );
  });

  it('ignore pre-votes that reuse the type of votes', () => {
    expect(violations(...voteTwice([], { preVote: true }))).toEqual([]);
  });

  it('allow a later term to replace an entry that its leader may not have synced', () => {
    const lead = (leader, term, follower, clientId) => [
      [leader, deliver(follower, grant(term)), send(follower, append(term, term, clientId))],
      [follower, deliver(leader, append(term, term, clientId)), SYNC, send(leader, confirm(term, 1))],
    ];
    expect(violations(...lead(0, 1, 1, 100), ...lead(2, 2, 0, 101), [0, TIMER, apply(1, 101)])).toEqual([]);
  });

  it('allow an entry of a leader that crashed before it sent anything', () => {
    const campaign = [0, TIMER, SYNC, send(1, ask(2, { lastLogIndex: 1, lastLogTerm: 1 }))];
    expect(violations([0, deliver(1, grant(1)), SYNC], [0, { type: 'crash' }], campaign)).toEqual([]);
    expect(violations(campaign)).toMatchObject([{ requirement: '6.20' }]);
  });
});

describe('an election', () => {
  /** Each step is `[time, event, the ms of the timer that it sets]`. */
  function missed(clockRate, ...steps) {
    const rules = new RaftRules([0, 1, 2], undefined, [clockRate]);
    return steps.flatMap(
      ([time, event, ms]) =>
        rules.step({ node: 0, time, event, effects: [{ type: 'setTimer', name: 'tick', ms }], done: 1 })
          ?.rule ?? [],
    );
  }
  const start = { type: 'start' };

  it('is due by the clock of its node', () => {
    const steps = [
      [0, start, 600],
      [500, deliver(1, grant(0)), 350],
    ];
    expect(missed(1000, ...steps)).toEqual(['starts-election']);
    expect(missed(500, ...steps)).toEqual([]);
  });

  it('is not due because of pauses or early ticks', () => {
    const ticks = (count, gap) => Array.from({ length: count }, (_, i) => [i * gap, i ? TIMER : start, 100]);
    expect(missed(1000, ...ticks(8, 100))).toEqual(['starts-election']);
    expect(missed(1000, ...ticks(7, 5000))).toEqual([]);
    expect(missed(1000, ...ticks(20, 1))).toEqual([]);
  });
});

describe('a missed duty', () => {
  const setTimer = (name, ms) => ({ type: 'setTimer', name, ms });
  const fire = (name) => ({ type: 'timer', name });
  const start = [0, { type: 'start' }, setTimer('election', 500)];

  /** Each step of node 0 is `[time, event, ...effects]`. */
  function firstViolation(...steps) {
    const rules = new RaftRules([0, 1, 2], undefined, [1000]);
    return steps
      .map(([time, event, ...effects]) => rules.step({ node: 0, time, event, effects, done: effects.length }))
      .find(Boolean);
  }

  it('names the first request that is not applied, and quotes the rule for applying', () => {
    const entries = [command(100), null, command(101), command(102)].map((one) => ({
      term: 1,
      command: one,
    }));
    const message = { ...append(1, 1, 100), entries, leaderCommit: 4 };
    const rules = new RaftRules([0, 1, 2], undefined, [1000]);
    const violations = watch(
      rules,
      [0, { type: 'start' }, setTimer('election', 500)],
      [1, deliver(2, grant(1)), setTimer('heartbeat', 100), send(0, message)],
      [0, deliver(1, message), SYNC, send(1, confirm(1, 4)), apply(1, 100)],
    );
    const text = 'didn’t apply entry 3, although it knows that entries up to 4 are committed';
    expect(violations.at(-1)).toMatchObject({ text, requirement: '6.17', quotes: '6.18', due: 'apply' });
  });

  it('blames the step in which a leader steps down without a timer, not its last heartbeat timer', () => {
    const heartbeats = [1, 2].map((to) => send(to, { ...append(1, 1, 100), entries: [] }));
    const violation = firstViolation(
      start,
      [500, fire('election'), SYNC, send(1, ask(1)), setTimer('heartbeat', 100)],
      [510, deliver(1, grant(1)), ...heartbeats],
      [520, deliver(1, grant(2, { voteGranted: false }))],
      [600, fire('heartbeat')],
    );
    expect(violation).toMatchObject({
      rule: 'starts-election',
      cause: { time: 520 },
      named: [{ time: 510 }],
      due: 'request-vote',
    });
  });

  it('blames an election without a timer, not the earlier step down with a running one', () => {
    const heartbeats = [1, 2].map((to) => send(to, { ...append(1, 1, 100), entries: [] }));
    const violation = firstViolation(
      start,
      [500, fire('election'), SYNC, send(1, ask(1)), setTimer('election', 500)],
      [510, deliver(1, grant(1)), ...heartbeats],
      [520, deliver(1, grant(2, { voteGranted: false }))],
      [1000, fire('election'), SYNC, send(1, ask(3))],
    );
    expect(violation).toMatchObject({
      rule: 'starts-election',
      text: expect.stringContaining('has no timer running'),
    });
  });

  it('blames a timeout that is too long', () => {
    expect(firstViolation([0, { type: 'start' }, setTimer('election', 5000)])).toMatchObject({
      effect: 0,
      field: 'ms',
    });
  });

  it('blames the timer that a message should not have set', () => {
    const violation = firstViolation(start, [400, deliver(1, grant(0)), SYNC, setTimer('election', 500)]);
    expect(violation).toMatchObject({ rule: 'starts-election', effect: 1, named: [{ time: 0 }] });
  });

  it('blames a timer that fires and starts no election', () => {
    expect(firstViolation(start, [500, fire('election')])).toMatchObject({
      cause: { time: 500 },
      due: 'request-vote',
    });
  });

  it('blames a refusal, even if it waited for a sync', () => {
    const violation = firstViolation(
      start,
      [10, deliver(1, ask(1)), setTimer('flush', 5), send(1, { ...confirm(1, 0), success: false })],
      [15, fire('flush'), SYNC, send(1, grant(1, { voteGranted: false }))],
    );
    expect(violation).toMatchObject({
      rule: 'grants-vote',
      cause: { time: 15 },
      effect: 1,
      field: 'voteGranted',
    });
  });
});

describe('leader completeness', () => {
  function verdict(...steps) {
    const outcomes = new Outcomes();
    const request = [0, { type: 'request', client: 100, request: { type: 'request', ...command(100) } }];
    watch(outcomes, request, ...steps);
    return outcomes.holds();
  }

  it('breaks when a later leader has another command at an applied index', () => {
    expect(
      verdict([0, TIMER, send(1, append(2, 2, 100)), apply(1, 100)], [2, TIMER, send(1, append(3, 3, 101))]),
    ).toContain('node 2 leads the later term 3');
  });

  it('says nothing about an earlier leader', () => {
    expect(
      verdict([0, TIMER, send(1, append(2, 2, 100)), apply(1, 100)], [2, TIMER, send(1, append(1, 1, 101))]),
    ).toBe(true);
  });

  it('holds if only the index in an indication is wrong', () => {
    expect(verdict([0, TIMER, apply(1, 100)], [2, TIMER, send(1, append(3, 3, 101))])).toBe(true);
  });
});

it('shows the entries that a follower has accepted, and keeps an applied one that is replaced', () => {
  const entries = new Map();
  const log = {
    entries,
    set: (index, entry) => entries.set(index, entry),
    delete: (index) => entries.delete(index),
  };
  const receive = (message, ...effects) => RAFT_VIEW.updateLog({ event: deliver(0, message), effects }, log);
  receive(append(1, 1, 100), send(0, { ...confirm(2, 0), success: false }));
  expect(entries.size).toBe(0);
  receive(append(2, 2, 100), send(0, confirm(2, 1)));
  expect(entries.get(1)).toEqual({ text: 'a + 1 (100/1)', note: 'term 2', state: 'open' });
  receive(append(2, 2, 100), send(0, confirm(2, 1)), apply(1, 100));
  receive(append(3, 3, 101), send(0, confirm(3, 1)));
  expect(entries.get(1)).toMatchObject({
    text: 'a + 1 (100/1)',
    note: expect.stringContaining('101/1'),
    state: 'final',
  });
});

it('follows a replica that replaces an applied entry, and then takes it again', () => {
  const [entries, held] = [new Map(), []];
  const set = (index, entry) => {
    entries.set(index, entry);
    if (entry.state === 'open') held.push(entry.text);
  };
  const take = (term, client, ...more) =>
    RAFT_VIEW.updateLog(
      { event: deliver(0, append(term, term, client)), effects: [send(0, confirm(term, 1)), ...more] },
      { entries, set },
    );
  take(2, 100, apply(1, 100));
  take(3, 101);
  take(4, 100);
  expect(held).toEqual(['a + 1 (100/1)', 'a + 1 (101/1)', 'a + 1 (100/1)']);
});

it('claims no entry after a crash, until a message confirms it', () => {
  const entries = new Map();
  const log = { entries, set: (index, entry) => entries.set(index, entry), setSnapshot: () => {} };
  const step = (event, ...effects) => RAFT_VIEW.updateLog({ event, effects }, log);
  step(deliver(0, append(2, 2, 100)), send(0, confirm(2, 1)), apply(1, 100));
  step({ type: 'crash', lost: [] });
  expect(entries.get(1).state).toBe('stale');
  step(TIMER, send(0, { type: 'request-vote', term: 3, lastLogIndex: 1, lastLogTerm: 2 }));
  expect(entries.get(1)).toEqual({ text: 'a + 1 (100/1)', note: 'term 2', state: 'open' });
});

it('claims no entry before its reply, or beyond a late message that makes its receiver write to the disk', () => {
  const entries = new Map();
  const log = { entries, set: (index, entry) => entries.set(index, entry) };
  const stateAfter = (message, ...effects) => {
    RAFT_VIEW.updateLog({ event: deliver(0, message), effects }, log);
    return entries.get(1).state;
  };
  const put = { type: 'put', key: 'log' };
  const heartbeat = { ...append(2, 2, 100), entries: [] };
  expect(stateAfter(append(2, 2, 100), put)).toBe('stale');
  RAFT_VIEW.updateLog({ event: TIMER, effects: [send(0, confirm(2, 1))] }, log);
  expect(stateAfter(heartbeat, send(0, confirm(2, 0)))).toBe('open');
  expect(stateAfter(heartbeat, put)).toBe('stale');
  expect(stateAfter({ ...heartbeat, prevLogIndex: 1, prevLogTerm: 2 }, put, send(0, confirm(2, 1)))).toBe(
    'open',
  );
  expect(stateAfter({ ...heartbeat, term: 3 }, put)).toBe('open');
});

it('the witnesses of a lost transaction include its answer and the crash', () => {
  const outcomes = new Outcomes();
  const reply = emit({ type: 'reply', ...command(100), result: { ok: true, balance: 1, reason: '' } });
  const steps = [
    [0, { type: 'request', client: 100, request: { type: 'request', ...command(100) } }, apply(1, 100)],
    [0, { type: 'timer', name: 'answer' }, reply],
    [0, { type: 'crash' }],
    [0, TIMER, apply(1, 101)],
  ];
  watch(outcomes, ...steps);
  expect(outcomes.witnesses().map(({ step }) => step.event)).toEqual(steps.map(([, event]) => event));
});

it('lists only the accounts of an operation', () => {
  const balances = new Map(Array.from({ length: 400 }, (_, i) => [`a${i}`, i]));
  const order = { account: 'a7', transaction: { type: 'transfer', to: 'b', amount: 1 } };
  expect(bankFormat.state(balances, order)).toBe('account a7 has 7 and account b has 0');
});
