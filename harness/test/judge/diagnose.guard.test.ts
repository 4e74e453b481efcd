import { describe, expect, it } from 'vitest';
import type { Body } from '../../src/checks/lab-test.ts';
import { simulate } from '../../src/checks/simulate.ts';
import { diagnose } from '../../src/diagnose/diagnose.ts';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { loadFactory } from '../../src/load/realm.ts';
import { Subject } from '../../src/run/subject.ts';

const CORRECT = `export class Tally {
  voters = new Set();
  constructor(count) {
    this.needed = Math.floor(count / 2) + 1;
  }
  vote(id) {
    this.voters.add(id);
    return this.voters.size === this.needed;
  }
}
export class Keeper {
  constructor(env) {
    this.env = env;
  }
  onStart() {
    this.word = String(this.env.storage.get('word') ?? '');
    this.env.setTimer('tell', 10);
  }
  onRequest(client, { word }) {
    this.env.storage.put('word', word);
    this.env.storage.sync();
  }
  onTimer(name) {
    if (name === 'tell') this.env.broadcast({ type: 'word', word: this.word });
  }
  onMessage(from, { word }) {
    new Tally(1).vote(from);
    this.env.emit({ type: 'heard', word });
  }
}`;

interface Student {
  Tally: new (count: number) => { vote(id: number): boolean };
  Keeper: new (env: unknown) => object;
}

const votes = (expected: boolean[]) => (student: unknown) => {
  const tally = new (student as Student).Tally(expected.length);
  if (expected.some((one, id) => tally.vote(id) !== one)) throw new Error('wrong');
};
const keeps = (word: string) => () => {
  const run = simulate<Student>({ nodes: 1, node: (student, env) => new student.Keeper(env) });
  run.start();
  if (word !== '') run.request(9, 0, { type: 'keep', word });
  run.crash(0);
  run.restart(0);
  run.runFor(500);
  if (run.last(0, 'heard')?.word !== word) throw new Error('wrong');
};
const BODIES = new Map<string, Body<unknown>>([
  ['three', votes([false, true, false])],
  ['four', votes([false, false, true, false])],
  ['empty', keeps('')],
  ['word', keeps('a')],
  [
    'impossible',
    (student) => {
      keeps('')();
      throw new Error(typeof student);
    },
  ],
]);
const VOTE = { path: 'a.ts', line: 6, endLine: 9 };

async function diagnosisOf(text: string, id: string) {
  const exports = { Tally: 'a.ts', Keeper: 'a.ts' };
  const { code, map } = await bundleSubmission([{ path: 'a.ts', text }], exports);
  const others = ['three', 'four', 'empty', 'word'].filter((other) => other !== id);
  const request = { target: { id }, alsoFailed: [], others, map, paths: ['a.ts'], focus: [VOTE] };
  return diagnose(request, code, BODIES, 1, (changed, counter) => {
    const factory = loadFactory(changed, exports, { locked: false, promises: false }, counter);
    return () => new Subject(factory, exports, 'simulated');
  });
}

describe('a diagnosis', () => {
  it.each([
    ['a value from a constructor', 'Math.floor(count / 2)', 'count / 2', 'three', 4],
    ['a comparison', '=== this.needed', '>= this.needed', 'three', 8],
    ['a missing statement', 'this.voters.add(id);', '', 'three', 8],
    ['a value that travels in a message', " ?? ''", '', 'empty', 16],
    ['a loss before a restart', 'this.env.storage.sync();', '', 'word', 20],
    ['the condition behind a stall', "=== 'tell'", "=== 'Tell'", 'word', 24],
  ])('finds %s', async (_what, right, wrong, check, line) => {
    const diagnosis = await diagnosisOf(CORRECT.replace(right, wrong), check);
    expect(diagnosis?.repairs[0]).toMatchObject({ line, isConfirmed: true });
  });

  it('follows a value from the wrong step through a message and a restart, without any rule', async () => {
    const text = CORRECT.replace("put('word', word)", "put('word', word + word)").replace(
      "this.env.emit({ type: 'heard', word });",
      "if (word === 'aa') throw new Error('twice');",
    );
    expect((await diagnosisOf(text, 'word'))?.origins).toMatchObject([
      { line: 24, text: expect.stringContaining('sent the message "word"') },
      { line: 16, text: expect.stringMatching(/^set `this.word` to "aa" in step \d \(node 0, 0 ms\)/) },
      { line: 20, text: expect.stringMatching(/^stored the key "word" in step 2 /) },
    ]);
  });

  it('shows the assignment of a frozen value that a later handler changes', async () => {
    const text = CORRECT.replace(
      "this.env.setTimer('tell', 10);",
      "this.env.setTimer('tell', 10); this.count = 0;\nthis.log = this.env.storage.get('log') ?? [];",
    )
      .replace("put('word', word)", "put('log', [word])")
      .replace("if (name === 'tell')", 'this.log.push(this.count);');
    expect((await diagnosisOf(text, 'word'))?.origins[0]).toMatchObject({
      line: 18,
      text: expect.stringContaining('set `this.log` to a frozen value'),
    });
  });

  it('blames nothing if no change helps, and clears a method that passes its own checks', async () => {
    expect(await diagnosisOf(CORRECT, 'impossible')).toMatchObject({ repairs: [], cleared: [VOTE] });
  });

  it('keeps the meaning of unusual syntax, and can change it', async () => {
    const text = CORRECT.replace(
      'this.voters.add(id);',
      `class A { static k = 1; #p = 2; get p() { return this.#p; } m(...r) { return r; } }
      class B extends A { constructor({ a = id } = {}) { super(); super.m(a); } }
      function* g() { yield 1; yield* [2, , 3]; }
      let [x, y = 2] = g(), o = { x, [y]: 1, f() { return arguments.length; } };
      [x, y] = [y, x]; ({ x } = o); o.none?.a.b(); o.f?.(...[1]); delete o.x; o.n ??= (-x) ** 2;
      outer: for (let i = 0, j = 1; i < 2; i++, j--) for (const k in o) if (k) continue outer; else break outer;
      do x--; while (x > 0);
      switch (typeof unknown) { case 'undefined': const z = String.raw\`a\${x}\`; default: y = (x++, /a/.test('a') ? 1n : null); }
      try { throw new B(); } catch ({ p }) { if (p === 2) this.voters.add(id); } finally { [1].map((v) => ({ v })); }`,
    );
    expect(await diagnosisOf(text, 'three')).toBeUndefined();
    expect((await diagnosisOf(text, 'impossible'))?.repairs).toEqual([]);
  });
});
