/** Compares the fields of a node before each crash with those after its restart. */
import { differs, entriesAt, type Field, fieldsOf, WHOLE } from '../../node/state/fields.ts';
import { keyText, kindOf, partsOf, treeOf } from '../../node/state/read-tree.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import { isData } from './brief.ts';
import type { Graph } from './graph.ts';
import type { Evaluation } from './recorder.ts';
import { lastName } from './syntax.ts';
import { ALL, entryKeyOf } from './writes.ts';

interface Access {
  readonly holder: unknown;
  readonly key: unknown;
  readonly value: unknown;
}

/** A field with its values before and after a restart, and the accesses that lead to it from the restarted node. */
interface Change extends Field {
  readonly restartStep: number;
  readonly accesses: readonly Access[];
  /** Those from the node that crashed. */
  readonly oldAccesses: readonly Access[];
}

const MAX_ROWS = 20;
const UNKNOWN = '(not recorded)';

export class Restarts {
  readonly #instances = new Map<number, object>();
  /** Also the fields that stayed the same. */
  readonly #changes: Change[] = [];

  /** Call this after each step. Only a restart gives a node another object. */
  note(step: number, node: number, instance: object | undefined): void {
    const crashed = this.#instances.get(node);
    if (instance === undefined || instance === crashed) return;
    this.#instances.set(node, instance);
    if (crashed === undefined) return;
    for (const field of fieldsOf([crashed, instance].map((one) => treeOf(one, undefined, WHOLE))))
      this.#changes.push({
        ...field,
        restartStep: step,
        accesses: accessesTo(field.path, instance),
        oldAccesses: accessesTo(field.path, crashed),
      });
  }

  /** The fields that a restart changed, that no step has written since, and that this step read. */
  readIn(
    step: number,
    graph: Graph,
    steps: readonly TraceStep[],
  ): readonly (Field & { readonly read: Evaluation })[] {
    const evaluations = graph.evaluationsIn(step);
    const changes = this.#changes.flatMap((change) => {
      const { values, restartStep, accesses } = change;
      const own = differs(values) ? accesses.at(-1) : undefined;
      const holder = own && evaluations.find((one) => isReadOf(own, one, graph));
      if (own === undefined || holder === undefined) return [];
      const isSince = ({ call }: Evaluation): boolean => restartStep < call.step && call.step < step;
      return writesTo(own, values, graph).some(isSince) ? [] : { ...change, read: holder.parent ?? holder };
    });
    return withoutAliases(changes)
      .slice(0, MAX_ROWS)
      .map(({ path, values, accesses, oldAccesses, read }) => {
        const old = oldAccesses.at(-1);
        const isUnknown =
          old !== undefined && writesTo(old, values, graph).some((one) => isAfterCrash(one, graph, steps));
        // A check can wrap the student's node in an object of its own.
        const start = accesses.findIndex(({ holder }) => graph.writes.instances.has(holder));
        return {
          read,
          path: path.slice(Math.max(0, start)),
          values: isUnknown ? values.with(0, UNKNOWN) : values,
        };
      });
  }

  /** If a restart made `write`: the last write before the crash to the field that `read` read, and whether its value was lost. */
  beforeCrash(
    write: Evaluation,
    read: Evaluation,
    graph: Graph,
    steps: readonly TraceStep[],
  ): { readonly at: Evaluation; readonly isLost: boolean } | undefined {
    const own = graph.writes.ofState.get(write);
    const objects = [read.value, read.parts?.[0]?.value];
    const change = this.#changes.find(({ restartStep, accesses }) => {
      const field = accesses.at(-1);
      if (field === undefined || restartStep !== write.call.step) return false;
      const isWritten = own !== undefined && field.holder === own.holder && field.key === own.key;
      const isRead = read.parts?.some((part) => isReadOf(field, part, graph));
      return isWritten || isRead || [...objectsIn(field.value)].some((one) => objects.includes(one));
    });
    const old = change?.oldAccesses.at(-1);
    if (change === undefined || old === undefined) return undefined;
    const earlier = writesTo(old, change.values, graph).filter(
      (one) => one.call.step < change.restartStep && !isAfterCrash(one, graph, steps),
    );
    // Of a collection, only the entry that was read counts, or a write of the whole.
    const key = entryKeyOf(read);
    const at = earlier.findLast((one) => {
      const { holder, key: written } = graph.writes.ofState.get(one) ?? {};
      const isEntry = Object(written) !== written && String(written) === key;
      return key === undefined || holder === old.holder || written === ALL || isEntry;
    });
    return at && { at, isLost: differs(change.values) };
  }
}

/** A handler that a crash cuts short still runs to its end. Only its writes up to its last effect count as before the crash. */
function isAfterCrash({ call, end }: Evaluation, graph: Graph, steps: readonly TraceStep[]): boolean {
  return Boolean(steps[call.step - 1]?.undone) && end > (graph.effectsIn(call.step).at(-1)?.during?.end ?? 0);
}

/** A collection or a plain object, and those in it. */
function objectsIn(value: unknown): ReadonlySet<unknown> {
  const objects = new Set([value].filter(isData));
  for (const one of objects)
    for (const [, part] of partsOf(one, () => false)) if (isData(part)) objects.add(part);
  return objects;
}

/** Several roles can share an object. Only the shortest path to it stays. */
function withoutAliases<C extends Change>(changes: readonly C[]): readonly C[] {
  // Two fields that only start with the same constant were different objects before the crash.
  const covers = (one: Change, other: Change): boolean =>
    reachesEndOf(one.accesses, other.accesses) && reachesEndOf(one.oldAccesses, other.oldAccesses);
  let kept: readonly C[] = [];
  for (const change of changes.toSorted((a, b) => a.path.length - b.path.length))
    if (!kept.some((one) => covers(one, change)))
      kept = kept.filter((one) => !covers(change, one)).concat(change);
  return changes.filter((one) => kept.includes(one));
}

function reachesEndOf(accesses: readonly Access[], others: readonly Access[]): boolean {
  const { holder, key, value } = others.at(-1) ?? {};
  return accesses.some((one) =>
    Object(value) === value ? one.value === value : one.holder === holder && one.key === key,
  );
}

/** The expressions that wrote a field, or anything in its value except entries that the restart kept. */
function writesTo(
  { holder, key, value }: Access,
  values: Field['values'],
  { writes }: Graph,
): readonly Evaluation[] {
  const hasKeys = isData(value) && kindOf(value) !== 'set';
  const isKeptEntry = (one: Access): boolean =>
    hasKeys &&
    differs(values) &&
    one.holder === value &&
    one.key !== ALL &&
    !differs(entriesAt(values, keyText(value, one.key)));
  const inner = objectsIn(value);
  return [...writes.ofState.values()]
    .filter(
      (one) => one.holder === value || inner.has(one.holder) || (one.holder === holder && one.key === key),
    )
    .filter((one) => !isKeptEntry(one))
    .map(({ by }) => by);
}

function accessesTo([name, ...rest]: readonly string[], holder: object): readonly Access[] {
  if (name === undefined) return [];
  const [key = name, value] =
    partsOf(holder, () => false).find(([own]) => keyText(holder, own) === name) ?? [];
  return [{ holder, key, value }, ...accessesTo(rest, Object(value))];
}

/** Whether an expression is the `holder` in `holder.key` or in `const { key } = holder`. */
function isReadOf({ holder, key }: Access, { value, site: { parent } }: Evaluation, graph: Graph): boolean {
  if (value !== holder) return false;
  if (parent.type === 'VariableDeclarator' && parent.id.type === 'ObjectPattern')
    return parent.id.properties.some((one) => one.type === 'Property' && lastName(one.key) === key);
  const around = graph.sites.parentOf(parent);
  const isAssigned =
    around?.type === 'AssignmentExpression' && around.operator === '=' && around.left === parent;
  return parent.type === 'MemberExpression' && lastName(parent) === key && !isAssigned;
}
