import type { TraceStep } from 'harness/trace';

/** The state of a node as text, each field by its path, such as `proposer.promises(2).from`. */
export type State = Readonly<Record<string, string>>;

interface StateChange {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** What changed between two states. Fields of an object that appeared or disappeared as a whole are one change. */
export function changesBetween(before: State, after: State): readonly StateChange[] {
  const changes = new Map<string, { before: string[]; after: string[]; isWhole: boolean }>();
  for (const path of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const [was, is] = [before[path], after[path]];
    if (was === is) continue;
    const parent =
      was === undefined ? wholeParent(path, before) : is === undefined ? wholeParent(path, after) : undefined;
    const key = parent ?? path;
    const name = parent === undefined ? '' : `${path.slice(parent.length + 1)}: `;
    const change = changes.get(key) ?? { before: [], after: [], isWhole: parent !== undefined };
    if (was !== undefined) change.before.push(name + was);
    if (is !== undefined) change.after.push(name + is);
    changes.set(key, change);
  }
  const format = (values: readonly string[], isWhole: boolean) =>
    values.length === 0 ? undefined : isWhole ? `{ ${values.join(', ')} }` : values[0];
  return [...changes].map(([path, { before, after, isWhole }]) => ({
    path,
    before: format(before, isWhole),
    after: format(after, isWhole),
  }));
}

/** The object that a field belongs to, if `other` has none of its fields. */
function wholeParent(path: string, other: State): string | undefined {
  const parent = path.slice(0, Math.max(0, path.lastIndexOf('.')));
  if (parent === '') return undefined;
  const isKnown = Object.keys(other).some((known) => known === parent || known.startsWith(`${parent}.`));
  return isKnown ? undefined : parent;
}

/** The state of a node before and after a step. */
export interface States {
  readonly before: State;
  readonly after: State;
  /** The step after which the node had the state `before`, if it then took steps whose states weren't recorded. */
  readonly since: number | undefined;
}

/** The states for each step that has details. */
export function statesOf(steps: readonly TraceStep[]): ReadonlyMap<number, States> {
  const known = new Map<number, States>();
  const last = new Map<number, { readonly state: State; readonly step: number }>();
  const previous = new Map<number, number>();
  for (const { step, node, details, event } of steps) {
    if (node === undefined) continue;
    const before = last.get(node);
    const since = before?.step === previous.get(node) ? undefined : before?.step;
    previous.set(node, step);
    const after = details && (details.state ?? before?.state);
    if (after === undefined) continue;
    // Before its first start, a node has no state. In a part of a run, the earlier state is unknown.
    if (before !== undefined || event.type === 'start')
      known.set(step, { before: before?.state ?? {}, after, since });
    last.set(node, { state: after, step });
  }
  return known;
}
