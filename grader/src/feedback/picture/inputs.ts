/**
 * Between a picture's first and last row, every message and request that the failing node received is drawn, except those of the
 * background. More than three in a row are counted by type, and so are all after the `storyEnd`.
 */
import { groupsOf, inputOf, type JsonValue, MAX_DRAWN_INPUTS, type TraceStep, typeOf } from 'harness/trace';
import type { Facts } from './facts.ts';
import { type Row, rowsByStep } from './row.ts';
import { oneLine } from './step-text.ts';

interface Count {
  readonly example: JsonValue;
  readonly count: number;
}

/** What the node received between the shown steps `from` and `to`. */
interface Stretch {
  readonly from: number;
  readonly to: number;
  /** The inputs that the trace has. It has all of a short stretch. */
  readonly steps: readonly TraceStep[];
  readonly counts: readonly Count[];
}

/** The inputs that these rows lack, and that are too few to be counted. */
export function inputsToDraw(rows: readonly Row[], facts: Facts): readonly TraceStep[] {
  const { storyEnd = Number.POSITIVE_INFINITY } = facts;
  return stretchesOf(rows, facts).flatMap(({ from, steps, counts }) =>
    from < storyEnd && sumOf(counts) <= MAX_DRAWN_INPUTS ? steps : [],
  );
}

/** Counts the inputs that these rows lack. Each text has the index of the row that it precedes. */
export function countedInputs(rows: readonly Row[], facts: Facts): ReadonlyMap<number, string> {
  const node = facts.inbox?.node;
  const indexes = rowsByStep(rows);
  const indexOf = ({ from, to }: Stretch): number => {
    const [above = 0, below = 0] = [indexes.get(from), indexes.get(to)];
    // The last step can be another node's, and have moved up.
    return facts.numbered(to)?.node === node ? below : Math.max(below, above + 1);
  };
  const stretches = stretchesOf(rows, facts).filter(({ counts }) => counts.length > 0);
  return new Map(
    groupsOf(stretches, (one) => `${indexOf(one)}`).map((same) => {
      const types = groupsOf(
        same.flatMap(({ counts }) => counts),
        ({ example }) => typeOf(example),
      );
      const texts = types.map((counts) => `${sumOf(counts)} ${shownType(counts[0].example, facts)}`);
      return [indexOf(same[0]), oneLine(`… node ${node} also got ${texts.join(', ')}`)];
    }),
  );
}

/** The failing node's own rows divide the picture into stretches. */
function stretchesOf(rows: readonly Row[], { trace, inbox, background }: Facts): readonly Stretch[] {
  if (inbox === undefined) return [];
  const inputs = trace.steps.filter(
    (one) => one.node === inbox.node && inputOf(one, background) !== undefined,
  );
  const shown = rows.flatMap(({ steps }) => steps).sort((a, b) => a.step - b.step);
  const ends = shown.filter(({ node }, i) => node === inbox.node || i === 0 || i === shown.length - 1);
  return ends.slice(1).map(({ step: to }, i) => {
    const from = ends[i]?.step ?? 0;
    const steps = inputs.filter(({ step }) => from < step && step < to);
    const counts = [
      ...steps.map((one) => ({ example: inputOf(one) ?? null, count: 1 })),
      ...inbox.counts.filter(({ after }) => from <= after && after < to),
    ];
    return { from, to, steps, counts };
  });
}

function sumOf(counts: readonly Count[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
}

/** A lab writes its labels like calls, and may shorten the type in them. */
function shownType(message: JsonValue, { format }: Facts): string {
  return /^[\w-]+(?=\()/.exec(format(message))?.[0] ?? (typeOf(message) || 'without a type');
}
