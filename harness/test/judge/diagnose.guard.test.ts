import { describe, expect, it } from 'vitest';
import type { Body } from '../../src/checks/lab-test.ts';
import { simulate } from '../../src/checks/simulate.ts';
import { diagnoseText } from './diagnose-text.ts';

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

function diagnosisOf(text: string, id: string, fields = {}) {
  return diagnoseText(text, ['Tally', 'Keeper'], BODIES, id, {
    others: ['three', 'four', 'empty', 'word'].filter((other) => other !== id),
    focus: [VOTE],
    ...fields,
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
    expect(diagnosis?.clues).toMatchObject([{ line }]);
  });

  it('gives the moment and the values of a line, and keeps the fix apart', async () => {
    const diagnosis = await diagnosisOf(CORRECT.replace("=== 'tell'", "=== 'Tell'"), 'word');
    expect(diagnosis?.clues[0]).toMatchObject({
      evidence: 'repair',
      text: 'the run passes after a change to this line, which ran at 10 ms on node 0 with `name` = "tell"',
      how: expect.stringContaining('tell'),
    });
  });

  it('lists the lines that ran in the failing run', async () => {
    const { ran } = await diagnosisOf(CORRECT.replace('=== this.needed', '>= this.needed'), 'three');
    expect(ran['a.ts']).toContain(8);
    expect(ran['a.ts']).not.toContain(16);
  });

  it('prefers an edited line among those that repair the failure', async () => {
    const text = CORRECT.replace('Math.floor(count / 2) + 1', 'Math.floor(count / 2)');
    for (const line of [4, 8])
      expect((await diagnosisOf(text, 'three', { changed: { 'a.ts': [line] } }))?.clues).toMatchObject([
        { line },
      ]);
  });

  it('shows the assignment of a frozen value that a later handler changes', async () => {
    const text = CORRECT.replace(
      "this.env.setTimer('tell', 10);",
      "this.env.setTimer('tell', 10); this.count = 0;\nthis.log = this.env.storage.get('log') ?? [];",
    )
      .replace("put('word', word)", "put('log', [word])")
      .replace("if (name === 'tell')", 'this.log.push(this.count);');
    expect((await diagnosisOf(text, 'word'))?.clues).toMatchObject([
      {
        line: 18,
        evidence: 'frozen',
        text: 'this line set `this.log` to the frozen value at 0 ms on node 0',
      },
    ]);
  });

  it('blames nothing if no change helps', async () => {
    expect((await diagnosisOf(CORRECT, 'impossible'))?.clues).toEqual([]);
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
    expect((await diagnosisOf(text, 'impossible'))?.clues).toEqual([]);
  });
});
