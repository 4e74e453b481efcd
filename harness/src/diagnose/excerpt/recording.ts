/** The code that ran, as the failure page shows it. */
import type { AnyNode } from 'acorn';
import { groupsOf } from '../../evidence/steps.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import type { RecordedCall, Recording, Visit } from '../chain-records.ts';
import { brief, isData } from '../graph/brief.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Call, Evaluation } from '../graph/recorder.ts';
import { lastName, targetOf } from '../graph/syntax.ts';
import type { Sites } from '../sites.ts';
import type { Words } from './words.ts';

/** The outermost expressions of a visit. */
type Roots = [Evaluation, ...Evaluation[]];
type Value = Omit<Visit['values'][number], 'from'> & { readonly origin: Evaluation | undefined };

/** About 0.5 MB. */
const MAX_VISITS = 2500;
/** A loop is shown with its first and last turns. */
const MAX_VISITS_OF_STEP = 400;

/** Keeps the steps of the excerpt and of the failure, then those that their values came from, and then the last ones. */
export function recordingOf(
  recorded: RecordedRun,
  chain: readonly (readonly (Evaluation | undefined)[])[],
  words: Words,
): Recording {
  const { graph, run } = recorded;
  const { recorder, sites } = graph;
  const own = recorder.calls.filter(
    (call) => call.run === run && sites.functions.has(call.routine) === 'params' in call.routine,
  );
  const callsByStep = new Map(
    groupsOf(own, ({ step }) => String(step)).map((calls) => [calls[0].step, calls]),
  );
  const quoted = chain.flat().filter((one) => one !== undefined);
  const needed = new Set(quoted.map(rootOf));
  const kept: { readonly roots: Roots; readonly values: readonly Value[] }[] = [];
  const steps = new Set([
    ...quoted.flatMap(({ call }) => (call.run === run ? call.step : [])),
    ...(recorded.wrong ? [recorded.wrong.step] : []),
    ...recorded.keys.map(({ step }) => step),
  ]);
  const latest = [...callsByStep.keys()];
  const senderOf = sendersOf(recorded, own);
  const valuesOf = (root: Evaluation): readonly Value[] => {
    const values = words.valuesOf(root, true).map(({ read, name, text }): Value => {
      return {
        name,
        text,
        line: read.site.line,
        origin: senderOf(read) ?? graph.originsOf(read)[0],
      };
    });
    const [before, node] = [graph.updatedBy(root), targetOf(root.site.node)];
    if (
      before === undefined ||
      node === undefined ||
      Object(before.value) === before.value ||
      typeof before.value === 'symbol'
    )
      return values;
    const text = sites.textOf(node);
    const name = words.nameOf({ ...root.site, node, text });
    return [{ name, text: brief(before.value), line: root.site.line, origin: before.by }, ...values];
  };
  const add = (step: number): void => {
    const all = (callsByStep.get(step) ?? []).flatMap(visitsOf).sort(([a], [b]) => b.begin - a.begin);
    const half = MAX_VISITS_OF_STEP / 2;
    for (const [i, roots] of all.entries()) {
      const isNeeded = kept.length < 2 * MAX_VISITS && roots.some((one) => needed.has(one));
      if (i >= half && i < all.length - half && !isNeeded) continue;
      const values = groupsOf(roots.flatMap(valuesOf), ({ name, text }) => `${name} ${text}`);
      kept.push({ roots, values: values.map(([first]) => first) });
      for (const [{ origin }] of values) {
        if (origin === undefined || origin.call.run !== run) continue;
        steps.add(origin.call.step);
        needed.add(rootOf(origin));
      }
    }
  };
  if (steps.size === 0) steps.add(latest.pop() ?? 0);
  let count = 0;
  for (const step of steps) {
    if (kept.length > MAX_VISITS) break;
    add(step);
    count++;
    while (count === steps.size && latest.length > 0) steps.add(latest.pop() ?? 0);
  }
  kept.sort((a, b) => a.roots[0].begin - b.roots[0].begin);
  const visitOf = new Map(kept.flatMap(({ roots }, i) => roots.map((root) => [root, i])));
  const indexOf = (one: Evaluation | undefined): number | undefined => one && visitOf.get(rootOf(one));
  const calls = [...new Set(kept.map(({ roots }) => roots[0].call))].sort((a, b) => a.begin - b.begin);
  const callOf = new Map(calls.map((call, i) => [call, i]));
  const linesOf = (node: AnyNode): { line: number; endLine: number } => {
    const line = sites.placeOf(node)?.line ?? 0;
    return { line, endLine: Math.max(line, sites.placeOf(node, 'end')?.line ?? 0) };
  };
  const describe = ({ step, routine, caller, evaluations }: Call): RecordedCall => {
    const from = indexOf(caller);
    const { path = '', node = routine, owner } = evaluations[0]?.site ?? {};
    const type = owner && nameOfClass(owner, sites);
    const name = `${type ? `${type}.` : ''}${words.functionOf(node) ?? (owner ? 'constructor' : 'function')}`;
    return { step, name, path, ...linesOf(routine), ...(from !== undefined && { caller: from }) };
  };
  return {
    states: recorded.callStates,
    calls: calls.map(describe),
    visits: kept.map(({ roots, values }) => ({
      call: callOf.get(roots[0].call) ?? 0,
      line: roots[0].site.line,
      endLine: Math.max(...roots.map(({ site }) => linesOf(site.node).endLine)),
      values: values.map(({ origin, ...value }) => {
        const from = indexOf(origin);
        return from === undefined ? value : { ...value, from };
      }),
    })),
    chain: chain.map((lines) => lines.map((one) => indexOf(one) ?? -1)),
  };
}

/** If the check sends what a function returns, the graph has no way back from a field of that message. This finds the equal field. */
function sendersOf(
  { graph, steps }: RecordedRun,
  calls: readonly Call[],
): (read: Evaluation) => Evaluation | undefined {
  const sentIn = new Map<unknown, number>();
  for (const { step, caller, evaluations } of calls) {
    const event = steps[step - 1]?.event;
    if (caller !== undefined || event?.type !== 'deliver' || event.send === undefined) continue;
    const type: unknown = Reflect.get(Object(event.message), 'type');
    const message = evaluations.find(({ value }) => isData(value) && ownValue(value, 'type') === type)?.value;
    if (message && !graph.recorder.copies.has(message) && !graph.writes.literals.has(message))
      sentIn.set(message, event.send);
  }
  return ({ site, parts, value }) =>
    graph
      .callsIn(sentIn.get(parts?.[0]?.value) ?? -1)
      .flatMap((call) => (call.caller ? [] : (graph.resultOf(call) ?? [])))
      .map((result) => graph.writerOf(result.value, lastName(site.node), value, result.end))
      .findLast((one) => one !== undefined);
}

/** `if (a) return b;` is one visit. A `case` that doesn't match is none. */
function visitsOf({ evaluations }: Call): readonly Roots[] {
  const visits: Roots[] = [];
  // The bundler's getter of an export only returns a function.
  if (evaluations.length === 1 && typeof evaluations[0]?.value === 'function') return visits;
  for (const root of evaluations.filter(({ parent }) => parent === undefined)) {
    const { parent, node } = root.site;
    const last = visits.at(-1);
    if (parent.type === 'SwitchCase' && parent.test === node && root.value !== last?.at(-1)?.value) continue;
    if (last?.every(({ site }) => site.line === root.site.line && site !== root.site)) last.push(root);
    else visits.push([root]);
  }
  return visits;
}

/** The bundler turns a class into the value of a variable, and numbers names that occur twice. */
function nameOfClass(body: AnyNode, sites: Sites): string | undefined {
  const value = sites.parentOf(body) ?? body;
  const holder = sites.parentOf(value) ?? value;
  const id: AnyNode | undefined = targetOf(holder) ?? Reflect.get(holder, 'id') ?? Reflect.get(value, 'id');
  return id ? lastName(id)?.replace(/\d+$/, '') : undefined;
}

function rootOf(one: Evaluation): Evaluation {
  return one.parent === undefined ? one : rootOf(one.parent);
}
