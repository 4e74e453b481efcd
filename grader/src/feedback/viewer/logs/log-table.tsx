import { logsAt, type NodeLog, type Trace, type TraceStep } from 'harness/trace';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { label } from '../../../plain-text.ts';
import { slotName } from '../../picture/row.ts';

const MAX_COLUMNS = 100;

interface LogTableProps {
  readonly trace: Trace;
  readonly step: TraceStep | undefined;
}

/** What the nodes' messages and indications have confirmed of their logs: a row for each node, and a column for each slot. */
export function LogTable({ trace, step }: LogTableProps): JSX.Element | null {
  const box = useRef<HTMLElement>(null);
  const all = useMemo(() => slotsOf(trace), [trace]);
  useLayoutEffect(() => {
    const pane = box.current;
    const cell =
      pane?.querySelector<HTMLElement>('td.changed') ?? pane?.querySelector<HTMLElement>('td.conflict');
    if (pane && cell) pane.scrollLeft = cell.offsetLeft - pane.clientWidth / 2;
  }, [step]);
  // The lanes show a single value.
  if (step?.logRange === undefined || all.length <= (trace.hasClients ? 0 : 1)) return null;
  const logs = logsAt(trace, step);
  const latest = trace.logChanges?.slice(0, step.logRange?.[1]).findLast((change) => 'slot' in change);
  const middle = all.indexOf(latest?.slot ?? 0);
  const start = Math.max(0, Math.min(middle - MAX_COLUMNS / 2, all.length - MAX_COLUMNS));
  const slots = all.slice(start, start + MAX_COLUMNS);
  const conflicts = new Set(slots.filter((slot) => hasConflict(logs, slot)));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the table
    <section class="logs" aria-label="Logs" tabIndex={0} ref={box}>
      <table>
        <thead>
          <tr>
            <th scope="col">Known log</th>
            {slots.map((slot, i) => (
              <th key={slot} scope="col" class={conflicts.has(slot) ? 'bad' : ''}>
                {slot > (slots[i - 1] ?? 0) + 1 ? '… ' : ''}
                {`${slotName(slot, trace.logWords)}${conflicts.has(slot) ? ' ✗ differs' : ''}`}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {logs.map((log) => (
            <tr key={log.node}>
              <th scope="row">
                <span>{`node ${log.node}`}</span>{' '}
                {log.snapshot === 0 ? null : (
                  <small>{`snapshot to ${slotName(log.snapshot, trace.logWords)}`}</small>
                )}
              </th>
              {slots.map((slot) => (
                <Cell key={slot} log={log} slot={slot} isConflict={conflicts.has(slot)} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

interface CellProps {
  readonly log: NodeLog;
  readonly slot: number;
  readonly isConflict: boolean;
}

function Cell({ log, slot, isConflict }: CellProps): JSX.Element {
  const entry = log.entries.get(slot);
  const changed = log.changed.has(slot) ? ' changed' : '';
  if (entry === undefined) {
    const isCovered = log.snapshot > 0 && slot <= log.snapshot;
    return <td class={changed}>{isCovered ? <small>in the snapshot</small> : null}</td>;
  }
  const notes = [label(entry.note, 80), entry.state === 'stale' && 'may be lost'];
  return (
    <td class={`${entry.state}${changed}${isConflict && entry.state === 'final' ? ' conflict' : ''}`}>
      <span>{label(entry.text, 40)}</span> <small>{notes.filter(Boolean).join(', ')}</small>
    </td>
  );
}

/** The slots of the whole trace, so that columns don't move from step to step. */
function slotsOf({ logChanges = [], steps }: Trace): number[] {
  const changes = logChanges.slice(0, steps.at(-1)?.logRange?.[1]);
  return [...new Set(changes.flatMap((change) => ('slot' in change ? change.slot : [])))].sort(
    (a, b) => a - b,
  );
}

function hasConflict(logs: readonly NodeLog[], slot: number): boolean {
  const entries = logs.flatMap((log) => log.entries.get(slot) ?? []);
  return new Set(entries.filter(({ state }) => state === 'final').map(({ text }) => text)).size > 1;
}
