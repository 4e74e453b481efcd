/**
 * Lines up the trees of several nodes: a row has the same field of each.
 *
 * An open row is followed by all its parts, and one that the reader has folded by none. Any other row is followed by the
 * parts that the step changed, unless its own text already shows them.
 */
import { formatTree, hasNamedFields, type Tree } from 'harness/trace';

/** `undefined` where the node has no such value. Equal trees must be the same object. */
export interface Cell {
  readonly before: Tree | undefined;
  readonly after: Tree | undefined;
}

export interface Row {
  /** The section, and the keys that lead to the value. */
  readonly path: readonly string[];
  readonly cells: readonly Cell[];
  /** Absent if it has no parts. */
  readonly isOpen: boolean | undefined;
}

/** Stands for a part that may be among those left out of a large value. */
const UNKNOWN = '…';
/** Longer lists of timers or stored keys start folded. */
const MAX_OPEN_KEYS = 8;

/** A timer, a stored key, or a field of a node or of one of its own objects. Many timers or keys count as one. */
export type Field = Pick<Row, 'path' | 'cells'>;

/** The fields of a section. */
export function fieldsOf(path: readonly string[], cells: readonly Cell[]): readonly Field[] {
  const parts = partsOf(cells);
  // The parts must tell all, which they don't if a node has `undefined` in place of an object.
  const isWhole = (tree: Tree | undefined): boolean =>
    tree === undefined || (typeof tree === 'object' && tree.size > 0 && omittedCount(tree) === 0);
  const isSplit =
    startsOpen(path, cells, parts.length) &&
    (path.length === 1 || cells.every(({ before, after }) => isWhole(before) && isWhole(after)));
  return isSplit ? parts.flatMap(([key, inner]) => fieldsOf([...path, key], inner)) : [{ path, cells }];
}

/** Whether no node ever changed a field. `histories` has, for each node, all values of the field's section. */
export function isConstant({ path }: Field, histories: readonly (readonly Tree[])[]): boolean {
  const valueIn = (section: Tree | undefined): Tree | undefined =>
    path.slice(1).reduce((tree, key) => entriesOf(tree).get(key), section);
  return histories.every((history) => {
    const first = valueIn(history[0]);
    return history.every((section) => valueIn(section) === first);
  });
}

/** A row and all below it. `choiceAt` says whether the reader has opened or folded a row. A cell has `room` characters. */
export function rowsOf(
  path: readonly string[],
  cells: readonly Cell[],
  choiceAt: (path: readonly string[]) => boolean | undefined,
  room: number,
): readonly Row[] {
  const parts = partsOf(cells);
  if (parts.length === 0) return [{ path, cells, isOpen: undefined }];
  const isOpen = choiceAt(path) ?? startsOpen(path, cells, parts.length);
  const showsChanges = choiceAt(path) === undefined && cells.some((cell) => hidesChange(cell, room));
  const below = parts
    .filter(([, inner]) => isOpen || (showsChanges && inner.some(isChanged)))
    .flatMap(([key, inner]) => rowsOf([...path, key], inner, choiceAt, room));
  return [{ path, cells, isOpen }, ...below];
}

export function isChanged({ before, after }: Cell): boolean {
  return before !== after && before !== UNKNOWN && after !== UNKNOWN;
}

/** Whether a value was changed in place, and is too long to show it both before and after. */
export function hidesChange({ before, after }: Cell, room: number): boolean {
  if (before === after || typeof before !== 'object' || typeof after !== 'object') return false;
  return [before, after].some((tree) => formatTree(tree, Number.POSITIVE_INFINITY).length > room);
}

export function omittedCount(tree: Tree | undefined): number {
  return typeof tree === 'object' ? tree.size - tree.entries.length : 0;
}

/** The fields of a node start open, and so do those of its own objects, such as an acceptor. */
function startsOpen(path: readonly string[], cells: readonly Cell[], partCount: number): boolean {
  if (path[0] !== 'fields') return path.length === 1 && partCount <= MAX_OPEN_KEYS;
  const isGroup = ({ after }: Cell): boolean =>
    typeof after === 'object' && after.kind !== 'given' && after.size > 0 && hasNamedFields(after);
  return path.length === 1 || (path.length === 2 && cells.some(isGroup));
}

/** The keys that any node has or had, each with its cells. Numbers are sorted, and names keep the order of the code. */
function partsOf(cells: readonly Cell[]): readonly (readonly [key: string, cells: readonly Cell[]])[] {
  const trees = cells.flatMap(({ before, after }) => [after, before]);
  const entries = new Map(trees.map((tree) => [tree, entriesOf(tree)]));
  const keys = [...new Set([...entries.values()].flatMap((one) => [...one.keys()]))];
  if (keys.every((key) => /^\d+$/.test(key))) keys.sort((a, b) => Number(a) - Number(b));
  const partOf = (tree: Tree | undefined, key: string): Tree | undefined =>
    entries.get(tree)?.get(key) ?? (tree === UNKNOWN || omittedCount(tree) > 0 ? UNKNOWN : undefined);
  return keys.map((key) => [
    key,
    cells.map(({ before, after }) => ({ before: partOf(before, key), after: partOf(after, key) })),
  ]);
}

/** A primitive in a set is its own key. Keys with the same text get primes. */
function entriesOf(tree: Tree | undefined): ReadonlyMap<string, Tree> {
  const entries = new Map<string, Tree>();
  if (typeof tree !== 'object') return entries;
  for (const [name, value] of tree.entries) {
    let key = tree.kind === 'set' && typeof value === 'string' ? value : name;
    while (entries.has(key)) key += '′';
    entries.set(key, value);
  }
  return entries;
}
