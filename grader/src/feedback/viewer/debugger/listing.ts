import { groupsOf, type Recording } from 'harness/trace';
import type { Frame } from './frames.ts';

/** The visits of one statement in a frame, of which one is shown. */
export interface Statement {
  readonly visits: readonly number[];
  readonly shown: number;
  /** It ran in the same loop as the selected visit, but not in the same pass. */
  readonly isInOtherPass: boolean;
}

export interface ListedLine {
  readonly number: number;
  readonly text: string;
  readonly hasRun: boolean;
  /** The statements that include this line. One with a callback comes before those of the callback. */
  readonly statements: readonly Statement[];
}

/** Consecutive lines. They are folded if none of them ran. */
export interface Section {
  readonly lines: readonly ListedLine[];
  readonly isFolded: boolean;
}

/** Fewer lines are not worth a button. */
const MIN_FOLDED = 3;

/** The lines of a frame's function. In a loop, they have the values of the pass that includes the visit `selected`. */
export function listingOf(
  frame: Frame,
  selected: number,
  recording: Recording,
  source: string,
): readonly Section[] {
  const { line: first, endLine } = frame.call;
  const texts = source.split(/\r?\n/).slice(first - 1, endLine);
  const indent = Math.min(...texts.map((text) => text.search(/\S/)).filter((width) => width >= 0));
  const statements = statementsOf(frame, selected, recording);
  const calls = new Set(frame.visits.map((at) => recording.calls[recording.visits[at]?.call ?? -1]));
  const lines = texts.map((text, i): ListedLine => {
    const number = first + i;
    const here = statements.filter(({ shown }) => {
      const visit = recording.visits[shown];
      return visit !== undefined && visit.line <= number && number <= visit.endLine;
    });
    // A statement spans the bodies of its callbacks, whose lines need not all have run.
    const start = Math.max(
      ...[...calls].map((call) => (call && call.line < number && number < call.endLine ? call.line : first)),
    );
    const hasRun = here.some(({ shown }) => {
      const call = recording.calls[recording.visits[shown]?.call ?? -1];
      return call !== undefined && call.line >= start;
    });
    return { number, text: text.slice(indent), hasRun: hasRun || i === 0, statements: here };
  });
  return folded(lines);
}

function statementsOf(frame: Frame, selected: number, recording: Recording): readonly Statement[] {
  const groups = groupsOf(frame.visits, (at) => {
    const visit = recording.visits[at];
    const call = recording.calls[visit?.call ?? -1];
    return `${visit?.line} ${call === frame.call ? '' : `${call?.line} ${call?.endLine}`}`;
  });
  const lineOf = (at: number | undefined): number => recording.visits[at ?? -1]?.line ?? 0;
  const loops = loopsOf(frame, recording);
  const line = lineOf(selected);
  return groups.map((visits) => {
    const own = lineOf(visits[0]);
    const before = visits.findLast((at) => at <= selected);
    const after = visits.find((at) => at >= selected);
    const shown = (own <= line ? (before ?? after) : (after ?? before)) ?? selected;
    const isInOtherPass = loops.some(
      (loop) =>
        loop.line <= Math.min(own, line) &&
        Math.max(own, line) <= loop.endLine &&
        loop.passes.some((at) => Math.min(shown, selected) < at && at <= Math.max(shown, selected)),
    );
    return { visits, shown, isInOtherPass };
  });
}

interface Loop {
  readonly line: number;
  endLine: number;
  /** The visits with which its later passes begin. */
  readonly passes: number[];
}

/** The lines of loops and repeated callbacks, found where execution jumps back. */
function loopsOf(frame: Frame, { visits }: Recording): readonly Loop[] {
  const loops = new Map<number, Loop>();
  for (const [i, at] of frame.visits.entries()) {
    const [last, visit] = [visits[frame.visits[i - 1] ?? -1], visits[at]];
    if (last === undefined || visit === undefined) continue;
    if (visit.line >= last.line) continue;
    const loop = loops.get(visit.line) ?? { line: visit.line, endLine: last.line, passes: [] };
    loop.endLine = Math.max(loop.endLine, last.line);
    loop.passes.push(at);
    loops.set(visit.line, loop);
  }
  return [...loops.values()];
}

/** The neighbors of a line that ran stay visible: they are its `case`, or what its condition skipped. */
function folded(lines: readonly ListedLine[]): readonly Section[] {
  const sections: { lines: ListedLine[]; isFolded: boolean }[] = [];
  for (const [i, line] of lines.entries()) {
    const isFolded = ![lines[i - 1], line, lines[i + 1]].some((one) => one?.hasRun);
    const last = sections.at(-1);
    if (last?.isFolded === isFolded) last.lines.push(line);
    else sections.push({ lines: [line], isFolded });
  }
  return sections.map(({ lines, isFolded }) => ({ lines, isFolded: isFolded && lines.length >= MIN_FOLDED }));
}
