import { createHmac } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { formatCsv, readTableFile } from '../../files/csv.ts';
import { requireReplaceable } from '../../files/outputs.ts';
import { writeFile } from '../../files/write.ts';
import { readSecrets, type SubmissionRow } from '../gradebook/gradebook.ts';

/** Maps pseudonyms to owners. It is stored next to the results. */
const FILE = 'pseudonyms.csv';

/** Returns pseudonyms that can't be resolved without the key, and writes the list of them next to the results. */
export function pseudonyms(
  folder: string,
  rows: readonly SubmissionRow[],
  out: string,
): (owner: string) => string {
  const { pseudonymKey } = readSecrets(folder);
  // A key that is drawn here would differ between shards.
  if (pseudonymKey === undefined) {
    console.log(
      `Names are hidden, because seeds.json has no key for pseudonyms. To draw it:  ${commandLine('grade', 'seeds')}`,
    );
    return () => '(hidden)';
  }
  const of = (owner: string) =>
    `s-${createHmac('sha256', Buffer.from(pseudonymKey, 'hex'))
      .update(owner.toLowerCase())
      .digest('hex')
      .slice(0, 8)}`;
  write(
    out,
    rows.map((row) => [of(row.owner), row.owner]),
  );
  return of;
}

/** Merges the lists of pseudonyms in `folders` into the one in `out`. */
export function mergePseudonyms(folders: readonly string[], out: string): void {
  const rows = [...folders, out].flatMap((folder) => readTableFile(join(folder, FILE), []).rows);
  if (rows.length > 0)
    write(
      out,
      rows.map(({ cells }) => cells),
    );
}

/** Lists travel between machines without a record, so rows are only added. */
function write(out: string, rows: readonly (readonly string[])[]): void {
  const path = join(out, FILE);
  const old = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const isList = /^\uFEFF?pseudonym,owner\r?\n/.test(old);
  if (!isList) requireReplaceable({ folder: out }, [{ path: FILE }]);
  const linesOf = (text: string): string[] => text.split(/\r?\n/).filter((line) => line !== '');
  const [header, ...added] = linesOf(formatCsv([['pseudonym', 'owner'], ...rows]));
  const lines = new Set([...(isList ? linesOf(old).slice(1) : []), ...added]);
  writeFile(path, `${[header, ...[...lines].sort()].join('\n')}\n`);
}
