// @module-tag jail
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { tokensOf } from '../../src/term/similarity/tokens.ts';
import { tokensInSandbox } from '../../src/term/similarity/tokens-in-sandbox.ts';

describe('parsing submissions in the sandbox', () => {
  const [a, b, c, d] = ['const a = 1;', 'let b = (c) => c;', 'for (;;) d();', 'if (e) f();'] as const;
  let jail: Sandbox;
  beforeAll(() => {
    jail = openJail();
  });
  afterAll(() => jail.remove());

  it('gives the same tokens as outside, and none for deeply nested code', async () => {
    const deep = `const a = ${'('.repeat(60_000)}1${')'.repeat(60_000)};`;
    const tokens = await tokensInSandbox(jail, [
      [a, deep],
      [b, c, d],
    ]);
    expect(tokens).toEqual(new Map([a, b, c, d].map((text) => [text, tokensOf(text)])));
  });

  it('skips a submission that kills the parser, and continues with the next', async () => {
    // The first run is killed after the first submission, while it parses the second.
    let runs = 0;
    const killed: Sandbox = {
      ...jail,
      run: (program, options) => {
        const stop = new AbortController();
        const isFirst = runs++ === 0;
        const onRecord = (record: unknown) => {
          if (stop.signal.aborted) return;
          options.onRecord(record);
          if (isFirst) stop.abort();
        };
        return jail.run(program, { ...options, signal: stop.signal, onRecord });
      },
    };
    const tokens = await tokensInSandbox(killed, [[a], [b, c], [d]]);
    expect([...tokens.keys()]).toEqual([a, d]);
    expect(runs).toBe(2);
  });

  it('returns nothing if the sandbox never answers', async () => {
    const silent: Sandbox = {
      ...jail,
      run: (program, options) => jail.run(program, { ...options, onRecord: () => {} }),
    };
    expect((await tokensInSandbox(silent, [[a], [b]])).size).toBe(0);
  });
});
