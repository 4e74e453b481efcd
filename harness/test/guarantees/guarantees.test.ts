import { describe, expect, it } from 'vitest';
import {
  agreement,
  type CheckedGuarantee,
  defineLab,
  emittedValues,
  exactlyOnce,
  explore,
  GuaranteeMonitor,
  linearizability,
  type Message,
  type ObservedStep,
  register,
  requestedValues,
  termination,
  validity,
} from '../../src/author.ts';
import { InteractiveRun } from '../../src/interactive/interactive-run.ts';

const emit = (node: number, indication: Message, done = 1): ObservedStep => ({
  node,
  time: 0,
  event: { type: 'timer', name: 'any' },
  effects: [{ type: 'emit', indication }],
  done,
});
const request = (client: number, request: Message): ObservedStep => ({
  node: 0,
  time: 0,
  event: { type: 'request', client, request },
  effects: [],
  done: 0,
});
const decide = (node: number, value, slot?: number) => emit(node, { type: 'decide', value, slot });
const propose = (value: string) => request(100, { type: 'propose', value });
const decisions = emittedValues('decide', 'value');
const bySlot = emittedValues('decide', 'value', 'slot');
const proposals = requestedValues('propose', 'value');

function verdictOf(guarantee: CheckedGuarantee, steps: readonly ObservedStep[], up = [0, 1]) {
  const monitor = new GuaranteeMonitor([guarantee]);
  for (const step of steps) {
    monitor.holds(guarantee, up);
    monitor.step(step);
  }
  return monitor.holds(guarantee, up);
}

it('compares the decisions about each subject by their content', () => {
  const guarantee = agreement({ decisions: bySlot });
  const steps = [decide(0, ['a'], 1), decide(1, ['a'], 1), decide(1, 'b', 2)];
  expect(verdictOf(guarantee, steps)).toBe(true);
  expect(verdictOf(guarantee, [...steps, decide(0, 'c', 2)])).toBe(
    'node 1 decided "b" for 2, but node 0 decided "c"',
  );
});

it('ignores a decision that a crash prevented', () => {
  const steps = [decide(0, 'a'), emit(1, { type: 'decide', value: 'b' }, 0)];
  expect(verdictOf(agreement({ decisions }), steps)).toBe(true);
});

it('accepts only proposed and allowed values', () => {
  const guarantee = validity({ decisions, proposals, isAllowed: ({ value }) => value === 'no-op' });
  expect(verdictOf(guarantee, [propose('a'), decide(0, 'a'), decide(0, 'no-op')])).toBe(true);
  expect(verdictOf(guarantee, [propose('a'), decide(1, 'b')])).toBe(
    'node 1 decided "b", which no client proposed',
  );
});

it('waits only for the nodes that are up, and for their required values', () => {
  expect(verdictOf(termination({ decisions }), [decide(0, 'a')], [0])).toBe(true);
  const guarantee = termination({ decisions, required: ({ decided }) => decided });
  const steps = [decide(0, 'a'), decide(1, 'a'), decide(2, 'b')];
  expect(verdictOf(guarantee, steps)).toBe(true);
  expect(verdictOf(guarantee, steps, [1, 2])).toBe('node 2 has not decided "a"');
});

it('counts executions, except for the replay of a slot', () => {
  const replay = [decide(0, 'a', 1), decide(1, 'a', 1), decide(0, 'a', 1)];
  const twice = 'node 0 executed "a" twice';
  expect(verdictOf(exactlyOnce({ executions: decisions }), replay)).toBe(twice);
  expect(verdictOf(exactlyOnce({ executions: bySlot }), replay)).toBe(true);
  expect(verdictOf(exactlyOnce({ executions: bySlot }), [...replay, decide(0, 'a', 2)])).toBe(twice);
});

describe('linearizability', () => {
  const guarantee = linearizability({
    model: register,
    call: (input) => ({ clientSeq: 1, input }),
    answer: ({ type, clientId, output }) => ({ kind: type, clientId, clientSeq: 1, output }),
  });
  const write = { type: 'write', value: 1 };
  const answer = (type: string, clientId: number, output?: number | null) =>
    emit(0, { type, clientId, output });
  const read = (output: number | null) => [request(101, { type: 'read' }), answer('done', 101, output)];

  it('orders an operation after those that were answered before its request', () => {
    expect(verdictOf(guarantee, [request(100, write), ...read(null), answer('done', 100)])).toBe(true);
    const retried = [request(100, write), answer('done', 100), request(100, write)];
    expect(verdictOf(guarantee, [...retried, ...read(null), answer('done', 100)])).toMatch(
      /^no order explains the answer to client 101/,
    );
  });

  it('keeps a redirected operation open, and leaves out a failed one', () => {
    expect(verdictOf(guarantee, [request(100, write), answer('elsewhere', 100), ...read(1)])).toBe(true);
    expect(verdictOf(guarantee, [request(100, write), answer('failed', 100), ...read(1)])).not.toBe(true);
  });

  it('finds a stale read in the model checker', () => {
    // Each node has its own register.
    class Register {
      value = null;
      constructor(readonly env) {}
      onRequest(clientId, { type, value }) {
        if (type === 'write') this.value = value;
        this.env.emit({ type: 'done', clientId, output: type === 'read' ? this.value : undefined });
      }
    }
    const readAt = (node: number) =>
      explore({
        nodes: 2,
        make: (env) => new Register(env),
        network: { kind: 'unordered', duplicates: false },
        events: [
          { node: 0, client: 100, request: write },
          { node, client: 101, request: { type: 'read' } },
        ],
        guarantees: [guarantee],
      });
    expect([readAt(0).verdict, readAt(1).failure?.invariant]).toEqual(['pass', 'Linearizability']);
  });
});

it('shows guarantees with one id as one property in the stepper', () => {
  class Twice {
    constructor(readonly env) {}
    onStart() {
      for (const value of 'aa') this.env.emit({ type: 'decide', value });
    }
  }
  const name = { id: 'integrity', title: 'Integrity' };
  const guarantees = [exactlyOnce({ ...name, executions: decisions }), agreement({ ...name, decisions })];
  const setup = { nodes: 1, make: (env) => new Twice(env), network: { kind: 'ordered' } } as const;
  const run = new InteractiveRun(setup, [{ guarantees }]);
  expect(run.view(run.start()).properties).toEqual([
    { name: 'Integrity', outcome: 'node 0 executed "a" twice' },
  ]);
});

it('leaves the code of a guarantee out of the manifest', () => {
  const lab = {
    id: 'lab1',
    title: 'A',
    folder: 'lab1-a',
    files: ['*.ts'],
    exports: {},
    seed: 1,
    parts: [{ id: 'a', title: 'A' }],
  };
  expect(defineLab({ ...lab, guarantees: [agreement({ decisions })] }).guarantees).toEqual([
    { id: 'agreement', title: 'Agreement', kind: 'safety' },
  ]);
});

it('names a guarantee that the run does not watch', () => {
  expect(() => new GuaranteeMonitor([]).holds(termination({ decisions }))).toThrow(
    '"termination": add it to',
  );
});

it('keeps the part of a guarantee in the manifest, but not its code or a misspelled field', () => {
  const lab = {
    id: 'lab1',
    title: 't',
    folder: 'lab1-a',
    files: ['*.ts'],
    given: [],
    exports: {},
    seed: 1,
    parts: [{ id: 'a', title: 't' }],
  };
  const guarantee = agreement({ decisions: emittedValues('decide', 'value'), part: 'a' });
  expect(defineLab({ ...lab, guarantees: [guarantee] }).guarantees).toEqual([
    { id: 'agreement', title: 'Agreement', kind: 'safety', part: 'a' },
  ]);
  expect(() => defineLab({ ...lab, guarantees: [{ ...guarantee, prat: 'a' }] })).toThrow('prat');
});
