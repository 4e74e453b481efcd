/**
 * Explains a failure by the run itself: it is recorded once, and the excerpt quotes the code that decided.
 *
 * `../graph/` records what each value depends on. `focus.ts` picks the expression that decided, and `origin.ts` the write
 * behind its value; both follow values with `trail.ts`. `../repair.ts` may add a line whose change ends the failure.
 * `excerpt.ts` chooses among these places, and `quote.ts` shows each with its values. `recording.ts` keeps the code that
 * ran for the failure page.
 */
import type { Body } from '../../checks/lab-test.ts';
import { SourceMap } from '../../load/source-map.ts';
import { record } from '../graph/record.ts';
import type { Diagnosis, DiagnosisRequest } from '../records.ts';
import { findRepair } from '../repair.ts';
import { type Site, Sites } from '../sites.ts';
import type { Load } from '../trials.ts';
import { excerptOf } from './excerpt.ts';
import { focusOf } from './focus.ts';
import { recordingOf } from './recording.ts';
import { causesOf, stackOf } from './trail.ts';
import { Words } from './words.ts';

/** In a longer run, too few changes could be tried. */
const MAX_STEPS_TO_REPAIR = 1000;

/** `code` is the bundle that was judged. Returns `undefined` if the failure can't be repeated in a run of bounded length. */
export async function diagnose(
  request: DiagnosisRequest,
  code: string,
  bodies: ReadonlyMap<string, Body<unknown>>,
  seed: number,
  load: Load,
): Promise<Diagnosis | undefined> {
  const { target, map, sources, isDrawn } = request;
  const sites = new Sites(code, new SourceMap(map), Object.keys(sources));
  const body = bodies.get(target.id);
  const run = body && (await record(target, body, sites, load));
  if (run === undefined) return undefined;
  const words = new Words(run.graph, sources);
  const focus = focusOf(run);
  const ran = new Set(run.graph.recorder.evaluations.map(({ site }) => site).reverse());
  const suspected = causesOf(focus ? [focus.at] : [], run.graph).map(({ site }) => site);
  // A change can also steer a run around its failure. That is easy in a stall, and an exception or a wrong field is the better evidence.
  const { field, effect } = run.wrong?.violation ?? {};
  // A class that the node only uses has checks of its own, so its result is rarely the mistake.
  const isOfNode = focus !== undefined && stackOf(focus.at).at(-1)?.site.owner === focus.at.site.owner;
  const isPinned = run.hasThrown || (field !== undefined && effect !== undefined && isOfNode);
  const canRepair =
    !run.isStall && (!isPinned || request.suggestEdits) && run.steps.length <= MAX_STEPS_TO_REPAIR;
  const repair = canRepair
    ? await findRepair([...suspected, ...ran], request, sites, bodies, seed, load)
    : undefined;
  const quotes = excerptOf(focus, repair, run, words);
  const chain = quotes.map(({ link }) => link);
  const evaluations = quotes.map((one) => one.evaluations);
  return {
    chain,
    steps: run.steps.filter(({ step }) => chain.some((link) => link.step === step)),
    ran: linesOf(ran, sites),
    recording: isDrawn ? recordingOf(run, evaluations, words) : undefined,
    repair,
  };
}

/** A statement has run if one of its expressions has. */
function linesOf(ran: ReadonlySet<Site>, sites: Sites): Diagnosis['ran'] {
  const lines: Record<string, Set<number>> = {};
  for (const { path, line, parent } of ran) {
    lines[path] ??= new Set();
    lines[path].add(line).add(sites.at(parent)?.line ?? line);
  }
  return Object.fromEntries(Object.entries(lines).map(([path, all]) => [path, [...all]]));
}
