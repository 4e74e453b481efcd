import { describe, expect, it } from 'vitest';
import { judgeTexts } from './judge-texts.ts';

const checks = (...lines: string[]) =>
  `import { canReach, exploration, explore, indications, labTest } from 'harness/author';\n${lines.join('\n')}`;

/** Two nodes that send each other a number. `onMessage` is the body of their handler. */
const submission = (onMessage: string) => `import { Node } from 'harness/student';
export class Subject extends Node {
  seen: number[] = [];
  onStart() {
    this.env.send(1 - this.env.id, { type: 'value', value: this.env.id });
  }
  onMessage(from: number, message: { type: string; value: number }) {
    ${onMessage}
  }
  inspect() {
    return this.seen.length;
  }
}`;

const setup = `nodes: 2,
  make: (env) => new student.Subject(env),
  network: { kind: 'unordered', duplicates: false },
  observers: [indications()],`;
const agreement = `{
    name: 'Agreement',
    holds: (world) => new Set(world.observed('indications').map(({ indication }) => indication.value)).size < 2 || 'two values',
  }`;

const decideSeven = `this.env.emit({ type: 'decide', value: 7 });`;
const decideReceived = `this.env.emit({ type: 'decide', value: message.value });`;

describe('an exploration', () => {
  it('passes if it finds no violation, and reports the number of worlds', async () => {
    const { outcomes } = await judgeTexts(
      submission(decideSeven),
      checks(
        `labTest('all', exploration((student) => explore({ ${setup} minWorlds: 2, invariants: [${agreement}] })));`,
      ),
    );
    expect(outcomes).toMatchObject([
      {
        verdict: 'pass',
        worlds: 4,
        note: expect.stringMatching(/^no violation in the 4 reachable worlds/),
      },
    ]);
  });

  it('gives each node its own modules, if it changes them', async () => {
    const { verdicts } = await judgeTexts(
      `const next = ((count) => () => count++)(0);\n${submission(`this.env.emit({ type: 'decide', value: next() });`)}`,
      checks(
        `labTest('all', exploration((student) => explore({ ${setup} minWorlds: 4, invariants: [${agreement}] })));`,
      ),
    );
    expect(verdicts).toEqual({ all: 'pass' });
  });

  it('fails with the shortest counterexample and the first broken rule', async () => {
    const monitor = `() => [{ step: ({ event, effects }) => event.type === 'deliver' && effects.some(({ type }) => type === 'emit')
      ? { rule: 'never', text: 'decided', handlers: ['Subject.onMessage'], effect: 0 } : undefined }]`;
    const { outcomes } = await judgeTexts(
      submission(decideReceived),
      checks(
        `labTest('all', exploration((student) => explore({ ${setup} invariants: [${agreement}] }), ${monitor}));`,
      ),
    );
    expect(outcomes[0]).toMatchObject({
      verdict: 'fail',
      failure: {
        kind: 'property',
        message: 'Agreement: two values',
        counterexample: [
          '1.  node 0 starts → value(value: 0) to 1',
          '2.  node 1 starts → value(value: 1) to 0',
          expect.stringMatching(/^3\. {2}node \d gets value/),
          expect.stringMatching(/^4\. {2}node \d gets value\(value: \d\) from \d → decide\(value: \d\)$/),
        ],
        run: { steps: 4, firstViolation: { step: 3, rule: 'never', handlers: ['Subject.onMessage'] } },
      },
    });
    expect(Object.keys(outcomes[0]?.failure?.run?.states?.steps ?? {})).toEqual(['1', '2', '3', '4']);
    const [start, , third] = outcomes[0]?.failure?.run?.trace?.steps ?? [];
    expect(start?.details).toMatchObject({ handler: 'onStart', state: { seen: '[]' } });
    expect(third?.details).toMatchObject({
      handler: 'onMessage',
      entered: { fn: 'Subject.onMessage' },
      asked: [{ fn: 'Subject.onMessage' }],
    });
    expect(third?.details?.state).toBeUndefined();
  });

  it('passes at its limit, and says how far it got', async () => {
    const { outcomes } = await judgeTexts(
      submission(`this.seen.push(1); this.env.send(from, { type: 'value', value: this.seen.length });`),
      checks(
        `labTest('all', exploration((student) => explore({ ${setup} limit: { worlds: 50 }, invariants: [${agreement}] })));`,
      ),
    );
    expect(outcomes[0]).toMatchObject({
      verdict: 'pass',
      note: expect.stringMatching(/^no violation in the first 50 worlds.*node\.seen/),
    });
  });

  it('stops at its bound, except in a deep search', async () => {
    const check = checks(
      `labTest('all', exploration((student, depth) => explore({ ${setup} ...depth.within(1), invariants: [${agreement}] })));`,
    );
    const bounded = await judgeTexts(submission(decideSeven), check);
    expect(bounded.outcomes[0]?.note).toMatch(/^no violation in the 3 worlds within 1 step/);
    const deep = await judgeTexts(submission(decideSeven), check, { job: { deep: true } });
    expect(deep.outcomes[0]?.note).toMatch(/^no violation in the 4 reachable worlds/);
  });

  it('fails with the line of a handler that throws', async () => {
    const { outcomes, place } = await judgeTexts(
      submission(`throw new Error('no ' + message.type);`),
      checks(`labTest('all', exploration((student) => explore({ ${setup} invariants: [] })));`),
    );
    expect(outcomes[0]?.failure?.message).toMatch(/^node \d: threw Error: no value$/);
    expect(place('all')).toMatchObject({ line: 8 });
  });

  it('fails with the line of a handler that does not return', async () => {
    const { outcomes, place } = await judgeTexts(
      submission(`for (;;) this.seen.length = 0;`),
      checks(`labTest('all', exploration((student) => explore({ ${setup} invariants: [] })));`),
    );
    expect(outcomes[0]).toMatchObject({ verdict: 'fail', failure: { cause: 'loop' } });
    expect(place('all')).toMatchObject({ line: 8 });
  });

  it('fails if reading a thrown error never ends', async () => {
    const reads = [1, 2, 3, 4];
    const ids = ['a', 'b', 'c', 'd'];
    const { verdicts, outcomes } = await judgeTexts(
      submission(`
        let count = 0;
        const error = new Error('x');
        const get = () => { while (++count >= this.reads); return 'x'; };
        Object.defineProperty(error, 'message', { get });
        throw error;`).replace('seen: number[] = [];', 'seen: number[] = []; reads = 0;'),
      checks(
        ...reads.map(
          (read, i) =>
            `labTest('${ids[i]}', exploration((student) => explore({ ${setup.replace(
              'new student.Subject(env)',
              `Object.assign(new student.Subject(env), { reads: ${read} })`,
            )} invariants: [] })));`,
        ),
      ),
    );
    expect(verdicts).toEqual({ a: 'fail', b: 'fail', c: 'fail', d: 'fail' });
    for (const { failure } of outcomes) expect(failure?.message).toMatch(/^node \d: threw|did not return/);
  });

  it('fails if there are fewer worlds than expected, and shows the initial state', async () => {
    const { outcomes } = await judgeTexts(
      submission(''),
      checks(
        `labTest('all', exploration((student) => explore({ ${setup} minWorlds: 100, invariants: [${agreement}] })));`,
      ),
    );
    expect(outcomes[0]).toMatchObject({
      verdict: 'fail',
      failure: { message: expect.stringMatching(/^no violation in .* at least 100 worlds/) },
    });
    expect(outcomes[0]?.failure?.counterexample[0]).toBe(
      'Messages were sent, but no delivery changed anything.',
    );
    expect(outcomes[0]?.failure?.counterexample).toContain('at the start node 0 shows 0');
  });

  it("fails if it can't reach its goal, and shows the initial state", async () => {
    const { outcomes } = await judgeTexts(
      submission(''),
      checks(
        `labTest('all', exploration((student) => canReach({ name: 'node 0 has a value', holds: (world) => world.view(0) === 1 }, { ${setup} })));`,
      ),
    );
    expect(outcomes[0]).toMatchObject({
      verdict: 'fail',
      failure: {
        message: expect.stringMatching(
          /^no path to "node 0 has a value" in the 1 reachable world, or in .* random walks/,
        ),
      },
    });
    expect(outcomes[0]?.failure?.counterexample.slice(0, 4)).toEqual([
      'at the start node 0 shows 0',
      'at the start node 1 shows 0',
      'in flight from 0 to 1: value(value: 0)',
      'in flight from 1 to 0: value(value: 1)',
    ]);
  });
});
