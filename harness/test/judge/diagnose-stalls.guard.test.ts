import { describe, expect, it } from 'vitest';
import type { Body } from '../../src/checks/lab-test.ts';
import { simulate } from '../../src/checks/simulate.ts';
import { diagnoseText } from './diagnose-text.ts';

/** Node 1 polls node 0 for a page. */
const LIBRARY = `export class Library {
  pages = new Map([[1, 'a'], [2, 'b'], [3, 'c']]);
  constructor(env) {
    this.env = env;
  }
  onStart() {
    this.env.setTimer('poll', 10);
  }
  onRequest(client, { type, page }) {
    if (type === 'want') this.wanted = page;
    else this.drop(page + 0);
  }
  drop(page) {
    this.pages.delete(page);
  }
  onTimer(name) {
    if (name === 'poll') {
      if (this.wanted !== undefined) this.env.send(0, { type: 'ask', page: this.wanted });
      this.env.setTimer('poll', 10);
    }
  }
  onMessage(from, { type, page, text }) {
    if (type === 'page') return this.env.emit({ type: 'read', text });
    const found = this.pages.get(page);
    if (found === undefined) return;
    this.env.send(from, { type: 'page', text: found });
  }
}`;

interface Student {
  Library: new (env: unknown) => object;
  Meter: new () => { tick(): void; display: { count: number; unit: string } };
}

function reads(page: number, { dropped = 0, after = 0, within = 300, text = 'abc'[page - 1] } = {}) {
  return () => {
    const run = simulate<Student>({ nodes: 2, node: (student, env) => new student.Library(env) });
    run.start();
    run.runFor(after);
    run.request(9, 0, { type: 'drop', page: dropped });
    run.request(9, 1, { type: 'want', page });
    run.expectEventually('Reading', () => run.last(1, 'read')?.text === text || 'no page', { within });
  };
}
const PASSING = [1, 2, 3, 1, 2, 3].map((page, i) => [`page${i}`, reads(page)] as const);
const diagnosisOf = (
  text: string,
  failing: Body<unknown>,
  passing: Iterable<readonly [string, Body<unknown>]> = PASSING,
) => diagnoseText(text, ['Library'], new Map([['failing', failing], ...passing]), 'failing');

describe('a stall', () => {
  // No change to the code can produce this text.
  const lost = reads(2, { dropped: 2, after: 5, text: 'unknown' });

  it('names the handler that ignores a message, and its condition', async () => {
    expect((await diagnosisOf(LIBRARY, lost))?.ignored).toMatchObject({
      step: { node: 0, event: { type: 'deliver', message: { type: 'ask', page: 2 } } },
      text: 'a.ts:25 returned, because `found` is undefined (`page` = 2)',
    });
  });

  it('marks the call that removed the missing entry', async () => {
    expect((await diagnosisOf(LIBRARY, lost))?.clues).toMatchObject([
      {
        line: 11,
        evidence: 'removal',
        text: 'this call removed the key 2 from `this.pages` at 5 ms on node 0',
      },
    ]);
  });

  it('marks the removal itself if its caller did not choose the key', async () => {
    const text = LIBRARY.replace('this.pages.delete(page);', 'if (page > 0) this.pages.delete(2);');
    expect((await diagnosisOf(text, lost))?.clues).toMatchObject([{ line: 14, evidence: 'removal' }]);
  });

  it('marks no removal if another part of the condition decided', async () => {
    const text = LIBRARY.replace('(found === undefined)', '((found && page < 0) || this.isClosed)').replace(
      'this.pages.delete(page);',
      'this.isClosed = this.pages.delete(page);',
    );
    expect(await diagnosisOf(text, lost)).toMatchObject({
      clues: [],
      ignored: { text: 'a.ts:25 returned, because `this.isClosed` is true' },
    });
  });

  it('does not blame an exit that passing runs take too', async () => {
    const asksInVain = () => {
      const run = simulate<Student>({ nodes: 2, node: (student, env) => new student.Library(env) });
      run.start();
      run.request(9, 1, { type: 'want', page: 7 });
      run.runFor(50);
    };
    const diagnosis = await diagnosisOf(LIBRARY, lost, [...PASSING, ['vain', asksInVain]]);
    expect(diagnosis).toMatchObject({ clues: [], ignored: undefined });
  });

  it('is searched even if the waiting is too long to repeat for each change', async () => {
    const text = LIBRARY.replace("type === 'want'", "type === 'Want'");
    const diagnosis = await diagnosisOf(text, reads(2, { within: 15_000 }), []);
    expect(diagnosis?.clues).toMatchObject([{ line: 10, evidence: 'repair' }]);
  });

  it('finds a timer that is not set again', async () => {
    const text = LIBRARY.replace("      this.env.setTimer('poll', 10);\n    }", '    }');
    const diagnosis = await diagnosisOf(text, reads(2, { after: 55 }));
    expect(diagnosis?.clues).toMatchObject([{ line: 18, evidence: 'omission' }]);
  });
});

it('takes a change that makes the run endless for no repair', async () => {
  const text = `export class Library {
    constructor(env) { this.env = env; }
    onStart() { this.env.send(0, { type: 'ping', n: 3 }); }
    onMessage(from, { n }) { if (n > 0) this.env.send(0, { type: 'ping', n: n - 1 }); }
  }`;
  const fails = () => {
    const run = simulate<Student>({ nodes: 1, node: (student, env) => new student.Library(env) });
    run.start();
    run.runFor(100_000);
    throw new Error('wrong');
  };
  expect((await diagnosisOf(text, fails, []))?.clues).toEqual([]);
});

it('finds a result that is thrown away', async () => {
  const text = `const next = ({ count, unit }) => ({ count: count + 2 ** count, unit });
  export class Meter {
    display = { count: 0, unit: 's' };
    tick() {
      next(this.display);
    }
  }`;
  const ticks = (student: unknown) => {
    const meter = new (student as Student).Meter();
    for (const count of [1, 3, 11]) {
      meter.tick();
      if (meter.display.count !== count) throw new Error('wrong');
    }
  };
  expect((await diagnoseText(text, ['Meter'], new Map([['ticks', ticks]]), 'ticks'))?.clues).toMatchObject([
    { line: 5, how: 'if the result is assigned to `this.display`' },
  ]);
});

it('marks a forgotten update behind the statement that it belongs to', async () => {
  const text = `export class Meter {
    count = 0;
    display = { count: 0, unit: 's' };
    tick() {
      this.a = 'a';
      this.b = 'b';
      this.c = 'c';
      this.d = 'd';
      this.count++;
      this.e = this.display.unit;
    }
  }`;
  const shows = (count: number) => (student: unknown) => {
    const meter = new (student as Student).Meter();
    for (let i = 0; i < count; i++) meter.tick();
    if (meter.display.count !== count || meter.display.unit !== 's') throw new Error('wrong');
  };
  const bodies = new Map([0, 3].map((count) => [`ticks${count}`, shows(count)]));
  expect((await diagnoseText(text, ['Meter'], bodies, 'ticks3'))?.clues).toMatchObject([
    { line: 9, evidence: 'omission', text: 'the run passes with one more statement here' },
  ]);
});
