/**
 * Repeats the run of a failure, and reports what the student's code did in it.
 *
 * `../graph/` records what each value depends on. `focus.ts` picks the expression to quote, and `origin.ts` the last write behind
 * it, or one of the `removals.ts`; both follow values with `trail.ts` and `state-reads.ts`. `misses.ts` steps in if no line is known to be
 * wrong. `quote.ts` shows the lines with their values. `recording.ts` keeps the code that ran for the failure page.
 */
import type { Body } from '../../checks/lab-test.ts';
import { inboxOf } from '../../evidence/inbox.ts';
import { SourceMap } from '../../load/source-map.ts';
import { rowOf } from '../../node/state/fields.ts';
import type { Restart } from '../chain-records.ts';
import { type RecordedRun, record } from '../graph/record.ts';
import type { Diagnosis, DiagnosisRequest } from '../records.ts';
import { findRepair } from '../repair.ts';
import { type Site, Sites } from '../sites.ts';
import type { Load } from '../trials.ts';
import { diskAt } from './disk.ts';
import { type Focus, focusOf, type WrongStep, wrongStepOf } from './focus.ts';
import { atMiss, deadEndOf, missInCopy } from './misses.ts';
import { originsOf } from './origin.ts';
import { Quoter } from './quote.ts';
import { recordingOf } from './recording.ts';
import type { Origin } from './state-reads.ts';
import { testedMethods } from './tested-methods.ts';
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
  const { target, map, sources, isDrawn, reported, passedEarlier = [] } = request;
  const sites = new Sites(code, new SourceMap(map), Object.keys(sources));
  const body = bodies.get(target.id);
  const run = body && (await record(target, body, sites, load));
  if (run === undefined) return undefined;
  const words = new Words(run.graph, sources);
  const wrongStep = wrongStepOf(run);
  const effect = wrongStep?.asked?.during;
  const { focus, origins } = placesOf(wrongStep, run);
  const ran = new Set(run.graph.recorder.evaluations.map(({ site }) => site).reverse());
  const suspected = causesOf([focus?.at ?? effect ?? []].flat(), run.graph).map(({ site }) => site);
  // In a stall, a change easily steers the run around its failure.
  const canRepair = request.suggestEdits && !run.isStall && run.steps.length <= MAX_STEPS_TO_REPAIR;
  const repair = canRepair
    ? await findRepair([...suspected, ...ran], request, sites, bodies, seed, load)
    : undefined;
  const quoted = [focus, focus?.contradicted, ...origins].flatMap((one) => one?.at ?? []);
  const earlier = passedEarlier.flatMap((id) => bodies.get(id) ?? []);
  const { isRight, isPlaceTested } = await testedMethods(quoted, request, run, earlier, load);
  const quotes = focus === undefined ? [] : new Quoter(run, words).excerptOf(focus, origins, isRight);
  const chain = quotes.map(({ link }) => link);
  const evaluations = quotes.map((one) => one.evaluations);
  const steps = run.steps.filter(({ step }) => chain.some((link) => link.step === step));
  const shownSteps = [...(reported?.shownSteps ?? []), ...steps.map(({ step }) => step)];
  const write = quotes.find(({ removed }) => removed !== undefined) ?? quotes.find(({ isWrite }) => isWrite);
  const hasAllSteps = shownSteps.every((step) => step <= run.steps.length);
  return {
    chain,
    writeStep: write?.link.step,
    removed: write?.removed,
    isPlaceTested,
    callers: effect && stackOf(effect).map((one) => words.placeOf(one)),
    restart: wrongStep && restartBefore(wrongStep.step, run),
    steps,
    inbox: reported && hasAllSteps ? inboxOf(run.steps, { ...reported, shownSteps }) : undefined,
    ran: linesOf(ran, sites),
    recording: isDrawn ? recordingOf(run, evaluations, words) : undefined,
    repair,
  };
}

/** The code to quote, and the writes behind it. */
function placesOf(
  wrongStep: WrongStep | undefined,
  run: RecordedRun,
): { readonly focus?: Focus | undefined; readonly origins: readonly Origin[] } {
  const focus = focusOf(wrongStep, run) ?? (wrongStep && atMiss(wrongStep.step, run));
  const origins = focus === undefined ? [] : originsOf(focus, run);
  // A step that only did nothing may be right, because the node was stuck elsewhere.
  const isOpen = focus === undefined || (focus.kind === 'stop' && origins[0]?.removed === undefined);
  const inCopy = focus === undefined && wrongStep ? missInCopy(wrongStep.step, run) : undefined;
  const miss = inCopy ?? (run.isStall && isOpen ? deadEndOf(run) : undefined);
  if (miss === undefined) return { focus, origins };
  return { focus: focus ?? miss.focus, origins: [miss.removal, ...origins] };
}

/** Unless the step read a field that the restart changed, the disk would only distract. */
function restartBefore(step: number, run: RecordedRun): Restart | undefined {
  const { node } = run.graph.callsIn(step)[0] ?? {};
  const fields = run.restarts?.readIn(step, run.graph, run.steps) ?? [];
  if (node === undefined || fields.length === 0) return undefined;
  return {
    node,
    fields: fields.map(({ path, values }) => rowOf(path.join('.'), values)),
    disk: diskAt(step, node, fields, run),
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
