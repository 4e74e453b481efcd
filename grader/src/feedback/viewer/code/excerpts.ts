/** A line of a file that a step refers to. */
export interface CodeMark {
  readonly path: string;
  readonly line: number;
  /** Show only so many lines on each side, instead of the rest of the function. */
  readonly context?: number | undefined;
  /** What happens there. */
  readonly note?: string | undefined;
  readonly isWrong?: boolean | undefined;
}

export interface CodeLine {
  readonly number: number;
  readonly text: string;
  readonly notes?: readonly string[];
  /** `marked`: something happens there. `chosen`: a question is about it. */
  readonly style?: 'marked' | 'wrong' | 'chosen' | undefined;
  /** Shown in a column of its own. */
  readonly author?: string | undefined;
}

/** Parts of a file, in order. */
export interface Excerpt {
  readonly path: string;
  /** The default is the path. */
  readonly title?: string | undefined;
  /** Where the editor opens the file. */
  readonly line?: number | undefined;
  readonly parts: readonly (readonly CodeLine[])[];
}

const CONTEXT = 2;
/** A marked function is shown to its end, unless it is longer. */
const MAX_FUNCTION = 24;

/** The code around the marks, one excerpt for each file, in the order of the marks. Unknown files are omitted. */
export function excerptsOf(
  files: Readonly<Record<string, string>>,
  marks: readonly CodeMark[],
): readonly Excerpt[] {
  const paths = [...new Set(marks.map(({ path }) => path))].filter((path) => Object.hasOwn(files, path));
  return paths.map((path) => {
    const lines = (files[path] ?? '').split(/\r?\n/);
    const own = marks.filter((mark) => mark.path === path && mark.line <= lines.length);
    const shown = new Set<number>();
    for (const { line, context, isWrong } of own) {
      // The mistake can be anywhere in the function that did something wrong.
      const head = isWrong ? headOfFunction(lines, line) : line;
      const start = context === undefined ? head - CONTEXT : line - context;
      const end = context === undefined ? (endOfFunction(lines, head) ?? line + CONTEXT) : line + context;
      for (let at = Math.max(1, start); at <= Math.min(lines.length, end); at++) shown.add(at);
    }
    const indents = [...shown].map((number) => lines[number - 1]?.search(/\S/) ?? -1);
    const indent = Math.min(...indents.filter((width) => width >= 0));
    const parts: CodeLine[][] = [];
    for (const number of [...shown].sort((a, b) => a - b)) {
      const here = own.filter(({ line }) => line === number);
      const part = parts.at(-1);
      const line: CodeLine = {
        number,
        text: lines[number - 1]?.slice(indent) ?? '',
        notes: [...new Set(here.flatMap(({ note }) => note ?? []))],
        style: here.some(({ isWrong }) => isWrong) ? 'wrong' : here[0] && 'marked',
      };
      if (part?.at(-1)?.number === number - 1) part.push(line);
      else parts.push([line]);
    }
    return { path, line: own[0]?.line, parts };
  });
}

/** All lines of a text that starts at line `first` of its file. */
export function linesOf(text: string, chosen: number | undefined, first = 1): CodeLine[] {
  return text.split(/\r\n?|\n/).map((line, i) => ({
    number: first + i,
    text: line,
    style: first + i === chosen ? 'chosen' : undefined,
  }));
}

/** The first line of the function or method around a line, found by its indentation; the line itself if that is far away. */
function headOfFunction(lines: readonly string[], line: number): number {
  for (let at = line; at > Math.max(0, line - MAX_FUNCTION); at--) {
    if (/^( {2}|\t)?[^\s}/*].*\{\s*$/.test(lines[at - 1] ?? '')) return at;
  }
  return line;
}

/** The last line of the function or block that begins in a line, found by its indentation. */
function endOfFunction(lines: readonly string[], line: number): number | undefined {
  const first = lines[line - 1] ?? '';
  if (!first.trimEnd().endsWith('{')) return undefined;
  const indentation = /^\s*/.exec(first)?.[0] ?? '';
  const end = lines.findIndex((text, i) => i >= line && text.startsWith(`${indentation}}`));
  return end < 0 ? undefined : Math.min(end + 1, line + MAX_FUNCTION);
}
