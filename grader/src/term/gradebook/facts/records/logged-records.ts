/** Up to version 12, commands edited tables in place, and `decisions.jsonl` had the rest of each record. This joins the two. */

import { parseLabId } from '../../../../course/policy/lab-id.ts';
import { groupBy } from '../../../lookup.ts';
import type { LogLine } from '../upgrade/decision-log.ts';
import { type DecisionLog, LOG_FILE } from '../upgrade/decision-log.ts';
import type { Meaning } from './decided-tables.ts';
import { meaningOf } from './decided-tables.ts';
import type { DecisionRecord } from './records.ts';
import { caseName, NO_TARGET } from './records.ts';
import type { TableRecord, Unsettled } from './row-records.ts';
import { SAME_ROW, typedRecord } from './row-records.ts';

interface Line extends Meaning {
  readonly line: LogLine;
}

interface Logged {
  /** Undefined if the row was typed. */
  readonly added: LogLine | undefined;
  /** The removal after which the row is in the table again. */
  readonly removed: LogLine | undefined;
}

/** Gives the rows without an id what the log has about them, and adds a revocation for each row that it removed. */
export function withLog(
  log: DecisionLog,
  file: string,
  rows: readonly Unsettled[],
): { records: readonly Unsettled[]; leftoverNotes: string[] } {
  const lines = log.lines
    .filter(({ table }) => table === file)
    .map((line): Line => ({ line, ...meaningOf(file, line.row) }));
  if (lines.length === 0) return { records: rows, leftoverNotes: [] };
  const linesOf = groupBy(lines, ({ matter }) => matter);
  const plain = rows.filter(({ name }) => name.startsWith(SAME_ROW));
  const rowsOf = groupBy(plain, ({ matter }) => matter);
  const logged = new Map(
    plain.map((row) => [row, loggedAbout(log, row, linesOf.get(row.matter), rowsOf.get(row.matter))]),
  );
  // Git restores a deleted row if the other side changed the next one. Without such a change, staff may have typed it again.
  const leftovers = [...logged].flatMap(([row, { removed }]) =>
    removed && lines.some(({ line }) => log.areConcurrent(line, removed)) ? { row, removed } : [],
  );
  const recordOf = (row: Unsettled, line: LogLine): Unsettled =>
    withLine(log, row, line, linesOf.get(row.matter));
  const records = rows
    .filter((row) => leftovers.every((one) => one.row !== row))
    .map((row): Unsettled => {
      const { added, removed } = logged.get(row) ?? {};
      if (added !== undefined && row.name === SAME_ROW) return recordOf(row, added);
      return removed ? { ...row, saw: (other) => other.id !== removed.id && row.saw(other) } : row;
    });
  const removals = lines
    .filter(({ line }) => line.change === 'remove')
    .map(({ line, ...meaning }): Unsettled => {
      const removal = recordOf(typedRecord(file, LOG_FILE, meaning, 1, NO_TARGET), line);
      // If its row is back, staff are asked whether that was meant.
      const back = [...logged].flatMap(([row, { removed }]) => (removed === line ? row.id : []));
      return { ...removal, saw: (other) => !back.includes(other.id) && removal.saw(other) };
    });
  const leftoverNotes = leftovers
    .filter(({ row }) => records.every(({ decision }) => decision !== row.decision))
    .map(
      ({ row, removed }) =>
        `${row.source} is ignored: ${removed.by} removed it, and a merge can bring such a row back. If it should count, enter it again with its command or button.`,
    );
  return { records: [...records, ...removals], leftoverNotes };
}

/** `lines` and `rows` are those of the row's matter. */
function loggedAbout(
  log: DecisionLog,
  row: Unsettled,
  lines: readonly Line[] = [],
  rows: readonly Unsettled[] = [],
): Logged {
  const same = lines.filter(({ decision }) => decision === row.decision).map(({ line }) => line);
  const added = log.latest(same.filter((line) => log.isActive(line))).find(({ change }) => change === 'add');
  const latest = log.latest(lines.map(({ line }) => line));
  const wasEdited = lines
    .filter(({ line }) => latest.includes(line))
    .every(({ line, decision }) => line.change === 'add' && rows.every((one) => one.decision !== decision));
  const wasRemoved = same.some(
    (line) => line.change === 'remove' && (line.row.reason ?? '') === (row.cells.reason ?? ''),
  );
  const isBack = !added && !wasEdited && wasRemoved;
  return { added, removed: isBack ? log.latest(same).find(({ change }) => change === 'remove') : undefined };
}

function withLine(
  log: DecisionLog,
  row: Unsettled,
  line: LogLine,
  ofMatter: readonly Line[] = [],
): Unsettled {
  const { id, by, at, change, keeps, work, result, isBranch } = line;
  const details = {
    ...(work && { work }),
    ...(isBranch && { isbranch: 'yes' }),
    ...(result === 'none'
      ? { isnew: 'yes' }
      : result && { earliertime: result.submittedAt ?? '', earliertimesource: result.timeSource }),
  };
  // A removal that was undone or followed by a new row contradicts nothing.
  const isSuperseded = (): boolean =>
    change === 'remove' &&
    !log.latest(ofMatter.map((one) => one.line).filter((one) => log.isActive(one))).includes(line);
  const saw = (other: DecisionRecord & Pick<TableRecord, 'line'>): boolean => {
    if (isSuperseded()) return true;
    // Its author saw the typed rows, but none that was recorded after the upgrade.
    if (other.line === undefined) return other.key === undefined;
    return log.knew(line, other.line) || keepsChoice(line, other.line);
  };
  const settles = keeps ? [caseName('choice', row.cells.login, parseLabId(row.cells.lab ?? ''))] : [];
  return { ...row, line, id, by, at, isTyped: false, cells: { ...row.cells, ...details }, settles, saw };
}

/** A confirmation that kept a commit contradicts only the choice of another one. */
function keepsChoice({ keeps }: LogLine, { change, row: { commit = '' } }: LogLine): boolean {
  return keeps !== undefined && (change === 'remove' || keeps.startsWith(commit.toLowerCase()));
}
