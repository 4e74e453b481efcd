import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, it, onTestFinished } from 'vitest';

function program() {
  const folder = mkdtempSync(join(tmpdir(), 'compiled-code-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  buildSync({
    entryPoints: [join(import.meta.dirname, '../../src/system/compiled-code.ts')],
    outfile: join(folder, 'hook.cjs'),
    format: 'cjs',
    define: { 'import.meta.url': '__filename' },
  });
  const cache = join(folder, 'cache');
  const run = (word: string, hook = "cacheCompiledCode('cache', () => true)", call = 'word') => {
    writeFileSync(
      join(folder, 'word.cjs'),
      `exports.word = () => '${word}'; exports.stack = () => new Error().stack;`,
    );
    const main = `require('./hook.cjs').${hook}; require('./word.cjs').${call}()`;
    return execFileSync(process.execPath, ['-p', main], { cwd: folder, encoding: 'utf8' }).trim();
  };
  return { cache, run, entry: () => join(cache, readdirSync(cache)[0] ?? '') };
}

it('reuses an entry until it is old', () => {
  const { run, entry } = program();
  run('one');
  const { ino } = statSync(entry());
  expect([run('one'), statSync(entry()).ino]).toEqual(['one', ino]);
  utimesSync(entry(), 0, 0);
  run('one');
  expect(statSync(entry()).ino).not.toBe(ino);
});

it('ignores the entry of another source of the same length, and a damaged entry', () => {
  const { run, entry } = program();
  expect([run('one'), run('two')]).toEqual(['one', 'two']);
  const saved = readFileSync(entry(), 'latin1');
  expect(saved).toContain('two');
  for (const damaged of [saved.replaceAll('two', 'six'), '']) {
    writeFileSync(entry(), damaged, 'latin1');
    expect(run('two')).toBe('two');
  }
});

it('runs without a cache that it can write', () => {
  const { run, cache } = program();
  writeFileSync(cache, '');
  expect(run('one')).toBe('one');
});

it('runs precompiled code, whose script has a name without a folder', () => {
  const { run } = program();
  run('one', "precompile('cache', () => true)");
  expect(run('one', "usePrecompiled('cache')", 'stack')).toContain('(word.cjs:1:');
  expect(run('two', "usePrecompiled('cache')", 'stack')).not.toContain('(word.cjs:1:');
});

it('ignores precompiled code of another source, and never replaces it', () => {
  const { run, entry } = program();
  run('one', "precompile('cache', () => true)");
  const saved = readFileSync(entry());
  expect(['one', 'two'].map((word) => run(word, "usePrecompiled('cache')"))).toEqual(['one', 'two']);
  expect(readFileSync(entry())).toEqual(saved);
});
