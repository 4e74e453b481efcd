/** Old data is converted at the edge, so no other code may ask which version wrote it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { listFiles } from '../../src/files/list.ts';

const SOURCE = join(import.meta.dirname, '../../src');
const CONVERSION =
  /^(files\/formats\/|term\/gradebook\/(facts\/upgrade\/|facts\/records\/logged-records\.ts|folder\/folder-format\.ts))/;

const sources = listFiles(SOURCE)
  .filter((path) => /\.tsx?$/.test(path) && !CONVERSION.test(path))
  .map((path) => ({ path, text: readFileSync(join(SOURCE, path), 'utf8') }));

/** Asks for a folder's version, or compares a version or the name of a format. */
const VERSION_TEST =
  /\b(isOlderThan|formatVersionOf)\b|(\bversion|_VERSION) [<>]=? \d|[<>]=? FORMAT_VERSION|([!=]==|case) '[a-z-]+\/\d+'/;
/** “An earlier version” is left out, because it usually means a student's work. */
const OF_OLD_VERSION =
  /^\s*(\/\/|\/?\*).*(\b(versions?|releases?|format) \d|\b(earlier|earliest|first|old) (versions|releases) )/im;

const matching = (pattern: RegExp, folders = /./) =>
  sources.filter(({ path, text }) => folders.test(path) && pattern.test(text)).map(({ path }) => path);

it('only the conversion of stored data tests a version', () => {
  expect(sources.length).toBeGreaterThan(500);
  expect(matching(VERSION_TEST)).toEqual([]);
});

it('only one version of each format is named outside the conversion', () => {
  const names = new Set(sources.flatMap(({ text }) => text.match(/(?<=')[a-z-]+\/\d+(?=')/g) ?? []));
  const formats = [...names].map((name) => name.split('/')[0]);
  expect(formats).toContain('lab-scores');
  expect(formats).toEqual([...new Set(formats)]);
});

it('no comment on a rule speaks of a version of the tool', () => {
  expect(matching(OF_OLD_VERSION, /^(course|judging|term|platforms)\//)).toEqual([]);
});

it.each([
  [VERSION_TEST, 'if (isOlderThan(folder, 9)) return [];'],
  [VERSION_TEST, 'const isOld = version < 4;'],
  [VERSION_TEST, "const isOld = schema === 'oral-draft/5';"],
  [OF_OLD_VERSION, '  // Version 8 overlooked branches.'],
  [OF_OLD_VERSION, '/** Earlier releases recorded no times. */'],
])('%s finds %s', (pattern, line) => {
  expect(line).toMatch(pattern);
});
