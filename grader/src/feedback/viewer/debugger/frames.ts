import { type Chain, groupsOf, type Recording } from 'harness/trace';

type Call = Recording['calls'][number];

/** A call of a function, together with the callbacks that are written inside it and ran during it. */
export interface Frame {
  readonly call: Call;
  /** The indexes of its visits, in order. There is at least one. */
  readonly visits: readonly number[];
}

/** A recording, arranged for looking things up. */
export interface Frames {
  readonly recording: Recording;
  readonly byVisit: ReadonlyMap<number, Frame>;
  readonly byStep: ReadonlyMap<number, readonly Frame[]>;
  /** The visits of the chain, the most important first. */
  readonly leads: readonly number[];
}

/** Calls in other files than `files` are left out. */
export function framesOf(
  recording: Recording,
  files: Readonly<Record<string, string>>,
  chain: Chain = [],
): Frames {
  const frames = new Map<Call, { readonly call: Call; readonly visits: number[] }>();
  const byVisit = new Map<number, Frame>();
  const owners = recording.calls.map((call) => ownerOf(call, recording));
  for (const [index, visit] of recording.visits.entries()) {
    const call = owners[visit.call];
    if (call === undefined || !Object.hasOwn(files, call.path)) continue;
    const frame = frames.get(call) ?? { call, visits: [] };
    frames.set(call, frame);
    frame.visits.push(index);
    byVisit.set(index, frame);
  }
  const ofSteps = groupsOf([...frames.values()], ({ call }) => String(call.step));
  const byStep = new Map(ofSteps.map((same) => [same[0].call.step, same]));
  const leads = recording.chain
    .flatMap((visits, i) => visits.map((at, k) => ({ at, rank: chain[i]?.lines[k]?.rank ?? 0 })))
    .sort((a, b) => a.rank - b.rank)
    .flatMap(({ at }) => (byVisit.has(at) ? at : []));
  return { recording, byVisit, byStep, leads };
}

/** The running function that a callback is written in. Any other call is its own owner. */
function ownerOf(call: Call, { calls, visits }: Recording): Call {
  const callerOf = ({ caller }: Call): Call | undefined => calls[visits[caller ?? -1]?.call ?? -1];
  let owner = call;
  for (let outer = callerOf(call); outer?.step === call.step; outer = callerOf(outer)) {
    const isAround = outer.path === owner.path && outer.line <= owner.line && outer.endLine >= owner.endLine;
    if (isAround && !isSameFunction(outer, owner)) owner = outer;
  }
  return owner;
}

export function isSameFunction(a: Call, b: Call): boolean {
  return a.path === b.path && a.line === b.line && a.endLine === b.endLine;
}

/** The visits that led to a frame, the outermost first. */
export function callersOf(frame: Frame, { byVisit }: Frames): readonly number[] {
  const callers: number[] = [];
  for (let at = frame.call.caller; at !== undefined && byVisit.has(at); at = byVisit.get(at)?.call.caller)
    callers.push(at);
  return callers.reverse();
}

/** The visit to show first of a step: a line of the chain, the line at `place`, or else the start of the call in which most lines ran. */
export function openingVisit(
  step: number,
  { recording, byVisit, byStep, leads }: Frames,
  place?: Pick<Call, 'path' | 'line'>,
): number | undefined {
  const lineCount = ({ visits }: Frame): number =>
    new Set(visits.map((at) => recording.visits[at]?.line)).size;
  const inFile = byStep.get(step)?.flatMap(({ call, visits }) => (call.path === place?.path ? visits : []));
  return (
    leads.find((at) => byVisit.get(at)?.call.step === step) ??
    inFile?.findLast((at) => recording.visits[at]?.line === place?.line) ??
    byStep.get(step)?.toSorted((a, b) => lineCount(b) - lineCount(a))[0]?.visits[0]
  );
}
