import { readdirSync } from 'node:fs';
import { extname, join } from 'node:path';
import { distance } from 'fastest-levenshtein';
import { tableFiles } from '../../../files/csv.ts';

const TABLES = [
  'roster',
  'groups',
  'extensions',
  'exemptions',
  'choices',
  'marks',
  'adjustments',
  'submissions',
  'renames',
  'left',
  'repositories',
  'confirmations',
];
const INPUTS = [...TABLES.map((name) => `${name}.csv`), 'course.json'];
const READ = new Set([
  ...INPUTS,
  ...TABLES.map((name) => `${name}.xlsx`),
  'released-course.json',
  'roster-history.jsonl',
]);
/** Backups and lock files of editors, and Classroom's downloads. */
const UNRELATED = /^[.~#]|^classroom|~$|\.(bak|orig|swp|tmp|scratch)$/i;

/** Files that are never read, although their names are close to that of an input. */
export function misnamedFiles(folder: string): { readonly name: string; readonly expected: string }[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !READ.has(entry.name) && !UNRELATED.test(entry.name))
    .map(({ name }) => name)
    .sort()
    .flatMap((name) => {
      const expected = INPUTS.find((input) => resembles(name.toLowerCase(), input));
      return expected === undefined ? [] : [{ name, expected }];
    });
}

/** Says which file in `folder` was probably meant to be the missing table `file`, and what to do. Undefined if there is none. */
export function misnamedAdvice(folder: string, file: string): string | undefined {
  const names = misnamedFiles(folder).flatMap(({ name, expected }) => (expected === file ? name : []));
  const [name] = names;
  if (name === undefined) return undefined;
  if (names.length > 1)
    return `These files are not read: ${names.join(', ')}. Save the right one as ${file}.`;
  const usable = usableAs(folder, name);
  return `${name} is not read: ${usable === undefined ? `save it as ${file} ("CSV UTF-8")` : `rename it to ${usable}`}.`;
}

/** The name under which a misnamed table would be read. Undefined if that table exists, or the format can't be read. */
export function usableAs(folder: string, file: string): string | undefined {
  const expected = misnamedFiles(folder).find(({ name }) => name === file)?.expected;
  const type = extname(file).toLowerCase();
  if (!expected?.endsWith('.csv') || !['.csv', '.xlsx'].includes(type)) return undefined;
  return tableFiles(join(folder, expected)).length > 0 ? undefined : expected.replace('.csv', type);
}

function resembles(name: string, input: string): boolean {
  // Canvas calls its download submissions.zip.
  if (name.endsWith('.zip')) return false;
  const [stem = '', type] = input.split('.');
  const [own = ''] = name.split('.');
  const isSameType = (type === 'csv' ? /\.([ct]sv|xls[xmb]?|f?ods|numbers|gsheet)\b/ : /\.json/).test(name);
  // `extensions (1).csv` is a table of ours, but `course notes.txt` is not.
  const words = isSameType ? own.split(/[^a-z]+/) : [own];
  const maxTypos = stem.length > 5 ? 2 : 1;
  return words.some((word) => distance(word, stem) <= maxTypos);
}
