import {
  decodedMappings,
  encodedMappings,
  type SourceMapSegment,
  TraceMap,
  traceSegment,
} from '@jridgewell/trace-mapping';

export interface MappedCode {
  readonly code: string;
  /** The source map, as JSON. */
  readonly map: string;
}

export interface Insertion {
  /** An offset in the code. */
  readonly at: number;
  /** It has no line breaks. */
  readonly text: string;
  /** The text is mapped to the same source as this offset. */
  readonly origin?: number;
}

/** Inserts texts and updates the source map. Texts with the same offset keep their order. */
export function insertInto({ code, map }: MappedCode, insertions: readonly Insertion[]): MappedCode {
  const before = new TraceMap(map);
  const positionOf = positionsIn(code);
  const sorted = insertions.toSorted((a, b) => a.at - b.at);
  const byLine = new Map<number, Insertion[]>();
  for (const insertion of sorted) {
    const [line, column] = positionOf(insertion.at);
    if (!byLine.has(line)) byLine.set(line, []);
    byLine.get(line)?.push({ ...insertion, at: column });
  }
  const mappings = decodedMappings(before).map((segments, line) =>
    shiftLine(segments, byLine.get(line) ?? [], (origin) => traceSegment(before, ...positionOf(origin))),
  );
  const pieces = sorted.map(({ at, text }, i) => code.slice(sorted[i - 1]?.at ?? 0, at) + text);
  const after = new TraceMap({ version: 3, names: before.names, sources: before.sources, mappings });
  return {
    code: pieces.join('') + code.slice(sorted.at(-1)?.at ?? 0),
    map: JSON.stringify({ ...JSON.parse(map), mappings: encodedMappings(after) }),
  };
}

/** The segments of a line after its insertions, whose offsets are columns. */
function shiftLine(
  segments: SourceMapSegment[],
  insertions: readonly Insertion[],
  segmentAt: (offset: number) => Readonly<SourceMapSegment> | null,
): SourceMapSegment[] {
  if (insertions.length === 0) return segments;
  const items = [
    ...insertions.map(({ at, text, origin }) => ({
      column: at,
      width: text.length,
      segment: origin === undefined ? null : segmentAt(origin),
    })),
    ...segments.map((segment) => ({ column: segment[0], width: 0, segment })),
  ];
  const shifted: SourceMapSegment[] = [];
  let shift = 0;
  for (const { column, width, segment } of items.sort((a, b) => a.column - b.column)) {
    if (segment !== null) shifted.push(segment.with(0, column + shift) as SourceMapSegment);
    shift += width;
  }
  return shifted;
}

/** Returns a function from an offset to its line and column, both counted from 0. */
function positionsIn(code: string): (offset: number) => [line: number, column: number] {
  const lines = new Int32Array(code.length + 1);
  const starts = [0, ...[...code.matchAll(/[\n\u2028\u2029]/g)].map(({ index }) => index + 1)];
  for (const [line, start] of starts.entries()) lines.fill(line, start, starts[line + 1]);
  return (offset) => {
    const line = lines[offset] ?? 0;
    return [line, offset - (starts[line] ?? 0)];
  };
}
