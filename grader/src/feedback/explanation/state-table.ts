/** The real fields of nodes: side by side after a stall, or before and after a restart. */
import type { FieldRow } from 'harness/trace';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { label } from '../../plain-text.ts';

/** A row has a name, and then a value for each column. All texts are safe to print. */
export interface StateTable {
  readonly head: readonly string[];
  /** The fields that differ. */
  readonly rows: readonly (readonly string[])[];
  readonly timers?: readonly string[];
  /** The other fields, such as `term = 3`. */
  readonly equal: readonly string[];
}

const MAX_CELL = 60;

export function stateTables({ run, restart }: CheckFailure): readonly StateTable[] {
  const { nodes = [], fields } = run?.evidence ?? {};
  const live = nodes.filter(({ isUp }) => isUp);
  const tables: StateTable[] = [];
  if (live.length > 0 && fields !== undefined)
    tables.push({
      ...tableOf(['At the end', ...live.map(({ node }) => `node ${node}`)], fields),
      timers: ['pending timers', ...live.map(({ timers }) => cell(timers.join(', ') || 'none'))],
    });
  if (restart !== undefined)
    tables.push(
      tableOf([`Node ${restart.node} read`, 'before the crash', 'after the restart'], restart.fields),
    );
  return tables;
}

function tableOf(head: readonly string[], fields: readonly FieldRow[]): StateTable {
  const hasColumns = ({ values }: FieldRow): boolean => values.length === head.length - 1;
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
