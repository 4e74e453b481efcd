/**
 * Finds the lines that took away something which the code of a failure missed.
 *
 * `../removal/places.ts` says which part of the state an expression read, and `history.ts` which write removed something from it. Correct code
 * also removes much, so each removal gets a weight, by how closely the failure depends on it.
 */

import { brief, isCollection } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Call, Evaluation } from '../graph/recorder.ts';
import { lastName, withPrivateNames } from '../graph/syntax.ts';
import { entryKeyOf, GONE } from '../graph/writes.ts';
import { History, type Removal } from '../removal/history.ts';
import { isBlank } from '../removal/losses.ts';
import { type Access, DISK, Places } from '../removal/places.ts';
import { namedSteps, type Origin } from './state-reads.ts';
import { causesOf, trailOf } from './trail.ts';

/**
 * - `proven`: it undid a step that the broken rule names, or its put cost the node a value that decided the failure.
 * - `missed`: the code looked for the very thing that it took.
 * - `possible`: it only shortened a collection that decided the failure, or it was missed in an earlier step.
 */
export type Weight = 'proven' | 'missed' | 'possible';

export interface RemovalOrigin extends Origin {
  readonly removed: string;
  readonly weight: Weight;
  readonly distance: Distance;
}

/** `deciding`: the failure's code depends on the read. `step`: it is elsewhere in that step. `earlier`: it led to that step. */
type Distance = 'deciding' | 'step' | 'earlier';

const WEIGHTS: readonly Weight[] = ['proven', 'missed', 'possible'];
const DISTANCES: readonly Distance[] = ['deciding', 'step', 'earlier'];
/** A loop has very many reads, and the nearest ones matter most. */
const MAX_READS = 400;
const MAX_PLACES = 60;
const MAX_VALUE_CHARS = 20;

/** `readers` are the expressions that decided what `last` did. The weightiest removal comes first. */
export function removalsBehind(
  readers: readonly Evaluation[],
  last: Evaluation,
  run: RecordedRun,
): readonly RemovalOrigin[] {
  const { graph } = run;
  if (!graph.recorder.snapshots.isComplete) return [];
  const { step } = last.call;
  const saved = onlySavedIn(step, graph);
  const inStep = graph.evaluationsIn(step).filter((one) => one.end <= last.end && !saved.has(one));
  const earlier = causesOf([...readers, last], graph).filter(({ call }) => call.step !== step);
  const reads: Record<Distance, Iterable<Evaluation>> = {
    deciding: readsBehind(readers, graph),
    step: run.run === undefined ? [] : inStep.sort((a, b) => b.end - a.end),
    earlier: run.run === undefined ? [] : readsBehind(earlier.flatMap(withParts), graph),
  };
  const search = new Search(run);
  // Of misses in earlier steps, the node's own last one is nearest to the failure.
  const isFar = ({ distance, read }: RemovalOrigin): number =>
    Number(distance === 'earlier' && read.call.node !== last.call.node);
  const timeOf = ({ distance, read, at }: RemovalOrigin): number => (distance === 'earlier' ? read : at).end;
  return DISTANCES.flatMap((distance) =>
    search.among(reads[distance], distance).sort((a, b) => isFar(a) - isFar(b) || timeOf(b) - timeOf(a)),
  ).sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
}

class Search {
  readonly #run: RecordedRun;
  readonly #places: Places;
  readonly #named: readonly number[];
  readonly #histories = new Map<number | undefined, History>();

  constructor(run: RecordedRun) {
    this.#run = run;
    this.#places = new Places(run.graph);
    this.#named = namedSteps(run);
  }

  among(reads: Iterable<Evaluation>, distance: Distance): RemovalOrigin[] {
    const needsLookup = distance === 'earlier' || (distance === 'step' && this.#named.length === 0);
    const seen: Access[] = [];
    const found: RemovalOrigin[] = [];
    for (const read of reads) {
      if (seen.length >= MAX_PLACES) break;
      for (const access of this.#places.accessesOf(read)) {
        if ((needsLookup && !canMiss(access)) || seen.some((one) => isSame(one, access))) continue;
        const place = this.#places.placeOf(access);
        if (place === undefined) continue;
        seen.push(access);
        const removal = this.#historyOf(read).removalFrom(place, read);
        const weight = removal && this.#weightOf(removal, access, distance);
        if (removal && weight)
          found.push({ at: removal.at, read, weight, distance, removed: nameOf(removal) });
      }
    }
    return found;
  }

  #weightOf(removal: Removal, access: Access, distance: Distance): Weight | undefined {
    const { read, holder, keys, wanted } = access;
    const { past, writes } = this.#run.graph;
    if (wanted && !removal.losses.some(({ value }) => value === wanted.item)) return undefined;
    if (this.#named.some((step) => this.#historyOf(read).isUndoing(removal, step, read))) return 'proven';
    // After items have moved, an index stands for another item.
    const hasMoved = Array.isArray(holder) && !wanted && writes.ofState.get(removal.at)?.key !== keys[0];
    const isMissed = access.isFailedLookup && !hasMoved;
    if (distance === 'step') return isMissed ? 'missed' : undefined;
    const isDeleted = writes.ofState.get(removal.at)?.value === GONE && !hasMoved;
    if (distance === 'earlier') return isMissed || isDeleted ? 'possible' : undefined;
    if (removal.isOnDisk && removal.place.root !== DISK) return 'proven';
    const whole = { value: holder, time: read.end };
    const isNothing =
      keys.length > 0 ? isBlank(past.partOf(whole, keys).value) : past.entriesOf(whole).size === 0;
    if (isMissed || (isNothing && !access.isFailedLookup)) return 'missed';
    return isCollection(holder) || keys.length === 0 ? 'possible' : undefined;
  }

  #historyOf({ call: { node } }: Evaluation): History {
    const history = this.#histories.get(node) ?? new History(node, this.#run);
    this.#histories.set(node, history);
    return history;
  }
}

/** Code that saves the state reads all of it, and misses nothing. */
function onlySavedIn(step: number, graph: Graph): ReadonlySet<Evaluation> {
  const behind = (isPut: boolean): ReadonlySet<Evaluation> =>
    readsBehind(
      graph.effectsIn(step).flatMap(({ effect, by }) => (by && (effect.type === 'put') === isPut ? by : [])),
      graph,
    );
  const used = behind(false);
  return new Set([...behind(true)].filter((one) => !used.has(one)));
}

/** A deleted number often comes back as 0 or as an older one. */
function canMiss({ isFailedLookup, read }: Access): boolean {
  return isFailedLookup || (typeof read.value === 'number' && entryKeyOf(read) !== undefined);
}

function withParts(one: Evaluation): readonly Evaluation[] {
  return [one, ...(one.parts ?? []).flatMap(withParts)];
}

function isSame(one: Access, other: Access): boolean {
  return (
    one.holder === other.holder &&
    one.keys[0] === other.keys[0] &&
    one.wanted?.item === other.wanted?.item &&
    one.read.call.step === other.read.call.step
  );
}

/**
 * Expressions with their parts, the functions that they called, and the lines of the same step that gave them their values. A missing
 * value that came in a message is followed to its sender.
 */
function readsBehind(starts: readonly Evaluation[], graph: Graph): ReadonlySet<Evaluation> {
  const all = new Set(starts);
  for (const one of all) {
    if (all.size > starts.length + MAX_READS) break;
    for (const part of one.parts ?? []) all.add(part);
    for (const call of decidingCalls(one)) {
      const result = graph.resultOf(call);
      if (result !== undefined) for (const own of [result, ...graph.conditionsOf(result)]) all.add(own);
    }
    const [origin] = /^(Identifier|MemberExpression)$/.test(one.site.node.type) ? graph.originsOf(one) : [];
    if (origin?.call.step === one.call.step) all.add(origin);
    else if (origin !== undefined && (one.value === undefined || one.value === null)) {
      const sent = trailOf(one, graph).find(({ call }) => call.node !== one.call.node);
      if (sent !== undefined) all.add(sent);
    }
  }
  return all;
}

/** A search that succeeds doesn't depend on the items that it passed over. */
function decidingCalls({ site, value, callees = [], parts }: Evaluation): readonly Call[] {
  const hasFound = value && /^(some|find|findLast)$/.test(lastName(site.node) ?? '');
  return hasFound && isCollection(parts?.[0]?.value) ? callees.slice(-1) : callees;
}

function isName(key: unknown): key is string {
  return typeof key === 'string' && /^[a-z_$][\w$]{0,39}$/i.test(key);
}

/** Such as `sessions[101]`, `vote = 2`, `3 entries from log.entries` or `"decision 7" on disk`. */
export function nameOf({ place, old, losses, isOnDisk }: Removal): string {
  const [first] = losses;
  const isPart = first !== undefined && first.keys.length > 0;
  const count = new Set(losses.map(({ keys }) => keys[0])).size;
  const isCounted = isPart && (count > 1 || Array.isArray(old.value));
  const all = isCounted ? place.keys : [...place.keys, ...(first?.keys ?? [])];
  // The last field and its entry are enough to recognize a place.
  const start = place.root === DISK ? 0 : all.slice(0, -1).findLastIndex(isName);
  const keys = all.slice(Math.max(0, start));
  const path = keys
    .map((key, i) => {
      if (i === 0 && place.root === DISK) return brief(key);
      if (isName(key)) return withPrivateNames(i === 0 ? key : `.${key}`);
      return `[${typeof key === 'string' && /^\d+$/.test(key) ? key : brief(key, MAX_VALUE_CHARS)}]`;
    })
    .join('');
  const hasValue = /^(number|string)$/.test(typeof first?.value);
  const what = isCounted
    ? `${count} ${count === 1 ? 'entry' : 'entries'} from ${path || 'its state'}`
    : path + (hasValue ? ` = ${brief(first?.value, MAX_VALUE_CHARS)}` : '');
  return isOnDisk ? `${what} on disk` : what;
}
