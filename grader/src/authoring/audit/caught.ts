import { type Outcome, type SourceFile, SourceMap, type Structure } from 'harness/runtime';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { explainer } from '../../judging/explain.ts';
import type { Implementation } from './implementations.ts';

/** What students would be told about a mutant. */
export interface Caught {
  readonly check: ExpectedCheck;
  readonly outcome: Outcome;
  /** The length of the counterexample: steps of the simulated run, or lines. */
  readonly steps: number;
  /** Whether a rule named the first wrong step. */
  readonly byRule: boolean;
  /** The functions that the failure report names, the most likely first. */
  readonly places: readonly string[];
  /** Whether one of them was changed, or calls the one that was. */
  readonly isRight: boolean;
}

type Outline = Structure['outline'];

/** Reports show the place and two callers. */
const MAX_SHOWN_PLACES = 3;

/** Describes the failure of `outcome`, or else its wrong step. `map` is the source map of the check's bundle. */
export function describeCatch(
  { mutant, files }: Implementation,
  check: ExpectedCheck,
  outcome: Outcome,
  map: string,
  outline: Outline,
): Caught {
  const explain = explainer(() => (map === '' ? undefined : new SourceMap(map)), outline);
  const failure = explain({ ...outcome, failure: outcome.failure ?? outcome.wrongSteps?.[0] });
  const places = [
    ...(failure?.place ? [failure.place] : []),
    ...(failure?.run?.firstViolation?.places ?? []),
  ];
  if (places.length === 0 && failure?.lastCall !== undefined) places.push(failure.lastCall);
  const shown = places.slice(0, MAX_SHOWN_PLACES).map(({ fn }) => fn);
  const changed = mutant?.handler.replace('.constructor', '') ?? '';
  return {
    check,
    outcome,
    steps: failure?.run?.trace?.steps.length ?? failure?.counterexample.length ?? 0,
    byRule: failure?.run?.firstViolation !== undefined,
    places: shown,
    isRight: shown.some((fn) => leadsTo(fn, changed, files, outline)),
  };
}

/** Whether the function `from` is `to`, or calls it directly or through other methods of its class. */
function leadsTo(from: string, to: string, files: readonly SourceFile[], outline: Outline): boolean {
  const seen = new Set<string>();
  const open = [from];
  for (let name = open.pop(); name !== undefined; name = open.pop()) {
    if (name === to) return true;
    if (seen.has(name)) continue;
    seen.add(name);
    // A constructor has the same name as its class, and comes after it.
    const known = outline.findLast((one) => one.name === name);
    const text = files.find(({ path }) => path === known?.path)?.text;
    if (known === undefined || text === undefined) continue;
    const body = text
      .split('\n')
      .slice(known.line - 1, known.endLine)
      .join('\n');
    const ofClass = `${name.split('.')[0]}.`;
    for (const other of outline) {
      if (other.name.startsWith(ofClass) && body.includes(`this.${other.name.slice(ofClass.length)}(`)) {
        open.push(other.name);
      }
    }
  }
  return false;
}
