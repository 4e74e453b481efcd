import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPages } from './pages.ts';
import { blocksIn, isShownAs } from './shown-output.ts';

it.each([
  ['Lab 3 in 1.5 s (new)\nann   80\nbob 70', true],
  ['Lab 3 in … s (new)\n…\nbob 70', true],
  ['…\nann 80\n…', true],
  ['ann 80\n…', false],
  ['…\nann 80', false],
  ['…\nann 81\n…', false],
  ['…\nbob 70\n…\nann 80', false],
])('knows whether %j shows an output', (shown, isTrue) => {
  expect(isShownAs(shown, 'Lab 3 in 1.5 s (new)\n  ann 80\n  bob 70\n')).toBe(isTrue);
});

it('has a test that follows each page with output', () => {
  const tests = readdirSync(import.meta.dirname, { recursive: true })
    .filter((name) => name.endsWith('.test.ts') && !name.startsWith('shown-output'))
    .map((name) => readFileSync(join(import.meta.dirname, name), 'utf8'))
    .filter((code) => code.includes('followPage('));
  const unfollowed = readPages('README.md', 'docs')
    .filter(({ text }) =>
      blocksIn(text).some(({ language, code }) => language === 'console' && /^\$ /m.test(code)),
    )
    .map(({ path }) => path.replaceAll('\\', '/'))
    .filter((path) => !tests.some((code) => code.includes(`'${path}'`)));
  expect(unfollowed).toEqual([]);
});
