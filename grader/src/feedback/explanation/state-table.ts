/** The real fields of nodes: side by side after a stall, or before and after a restart, with the disk. */
import type { Disk } from 'harness/core';
import type { FieldRow } from 'harness/trace';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { formatCount, label } from '../../plain-text.ts';

/** A row has a name, and then a value for each column. All texts are safe to print. */
export interface StateTable {
  readonly head: readonly string[];
  /** The fields that differ. */
  readonly rows: readonly (readonly string[])[];
  readonly timers?: readonly string[];
  /** The fields that have only one value, such as `term = 3`. */
  readonly equal: readonly string[];
  /** Lines below the rows. */
  readonly notes?: readonly string[];
}

const MAX_CELL = 60;
const MAX_DISK_CELL = 120;

export function stateTables({ run, restart }: CheckFailure): readonly StateTable[] {
  const tables = endTables(run);
  if (restart !== undefined)
    tables.push(
      tableOf([`Node ${restart.node} read`, 'before the crash', 'after the restart'], restart.fields),
    );
  if (restart?.disk !== undefined) tables.push(diskTable(restart.disk));
  return tables;
}

/** A step depends only on its own node. So if one is blamed, the other nodes are left out, unless one of them broke the rule. */
function endTables(run: CheckFailure['run']): StateTable[] {
  const { nodes = [], fields, steps: [first] = [] } = run?.evidence ?? {};
  const live = nodes.filter(({ isUp }) => isUp);
  if (live.length === 0 || fields === undefined) return [];
  const isBlamed = first?.role === 'wrong' || first?.role === 'cause';
  const blamed = run?.trace?.steps.find(({ step }) => isBlamed && step === first.step);
  const violator = run?.firstViolation?.node ?? blamed?.node;
  const own = live.findIndex(({ node }) => node === blamed?.node && node === violator);
  const shown = <T>(columns: readonly T[]): readonly T[] =>
    own < 0 || columns.length === 1 ? columns : columns.slice(own, own + 1);
  const table = tableOf(
    ['At the end', ...shown(live).map(({ node }) => `node ${node}`)],
    fields.map(({ name, values }) => ({ name, values: shown(values) })),
  );
  const timers = shown(live).map((one) => cell(one.timers.join(', ') || 'none'));
  return [{ ...table, timers: ['pending timers', ...timers] }];
}

/** What stands before the list `equal`. A single node has nothing to be equal to. */
export function listLabel({ head }: StateTable): string {
  return head.length > 2 ? 'equal:' : 'fields:';
}

function diskTable({ rows, otherCount, missing, missingCount }: Disk): StateTable {
  const notes: string[] = [];
  if (otherCount > 0) notes.push(`… and ${formatCount(otherCount, 'more key')}`);
  const rest = missingCount > missing.length ? ` and ${missingCount - missing.length} more` : '';
  if (missing.length > 0) notes.push(`get() found nothing for: ${missing.map(cell).join(', ')}${rest}`);
  return {
    head:
      rows.length > 0
        ? ['On its disk', 'at the restart', 'stored by', 'read back']
        : ['Its disk was empty at the restart.'],
    rows: rows.map(diskCells),
    equal: [],
    notes,
  };
}

function diskCells({ key, similarCount, value, isRead, event, calls }: Disk['rows'][number]): string[] {
  const places = calls
    .toReversed()
    .map(({ path, line }, i, all) => (path === all[i - 1]?.path ? line : `${path}:${line}`));
  return [
    similarCount > 0 ? `${key} (+${similarCount} more)` : key,
    value,
    `${places.join(' → ') || 'given code'}, on ${event}`,
    isRead ? 'yes' : 'no',
  ].map((text) => label(text, MAX_DISK_CELL));
}

function tableOf(head: readonly string[], fields: readonly FieldRow[]): StateTable {
  const hasColumns = ({ values }: FieldRow): boolean => values.length > 1;
  const cellsOf = ({ name, values }: FieldRow): string[] => [name, ...values].map(cell);
  return {
    head,
    rows: fields.filter(hasColumns).map(cellsOf),
    equal: fields.filter((one) => !hasColumns(one)).map((one) => cellsOf(one).join(' = ')),
  };
}

function cell(text: string): string {
  return label(text.replace(/[\n\t]/g, ' '), MAX_CELL);
}
