/** zsh, the shell of macOS, has no comments at its prompt, and refuses a pattern that matches no file. */
import { expect, it } from 'vitest';
import { codeIn, readPages } from './pages.ts';

const COMMAND =
  /^\s*([A-Z_]+=\S+ )*(npm|npx|node \S+\.m?js|git|gh|sudo|curl|nc|echo|printf|cd|cp|mv|rm|mkdir|docker|ssh) /;
const QUOTED = /'[^']*'|"[^"!]*"/g;
/** A comment, a pattern, a history expansion, a placeholder that redirects, or an open quote. */
const UNSAFE = /\s[#=]|[*?[!'"]|<\w[^>]*>/;

const breaksInZsh = (line) => COMMAND.test(line) && UNSAFE.test(line.replace(QUOTED, 'text'));

it.each([
  ['npm ci   # once', true],
  ['curl http://127.0.0.1:8080/?a=1', true],
  ['SEED=1 npx vitest run *.test.ts', true],
  ['git clone <address>', true],
  ['git commit -m "Done!"', true],
  ["curl 'http://127.0.0.1:8080/?a=1#b' > page.html", false],
])('knows whether %s breaks in zsh', (line, isBroken) => {
  expect(breaksInZsh(line)).toBe(isBroken);
});

it('finds no command in any page that breaks when it is pasted into zsh', () => {
  const pages = readPages(
    'README.md',
    'CHANGELOG.md',
    'docs',
    'labs',
    'skeletons',
    'grader/handout/tree',
    'grader/lab-template',
  );
  const broken = pages.flatMap((page) =>
    codeIn(page)
      .filter(breaksInZsh)
      .map((line) => `${page.path}: ${line}`),
  );
  expect(broken).toEqual([]);
});
