/** Chooses the code that a question needs on paper, where the student can't open the files. */
import type { SourceFile } from 'harness/runtime';
import { type Question, snippetsOf } from '../../feedback/questions/question.ts';
import { type CodeLine, type Excerpt, excerptsOf, linesOf } from '../../feedback/viewer/code/excerpts.ts';

/** Few lines are longer, but some files are generated. */
const MAX_LINE_LENGTH = 210;

/**
 * The question's excerpts, with the function around a marked line. Without any, the answer can be anywhere in the student's `files`.
 * `printed` has all questions on these files. The whole excerpt of a planted bug is left out, since a smaller gap would show its line.
 */
export function printedCode(
  question: Question,
  files: readonly SourceFile[],
  printed: readonly Question[],
): readonly Excerpt[] {
  const snippets = snippetsOf(question);
  const planted = printed.filter(({ kind }) => kind === 'planted-bug').flatMap(snippetsOf);
  return [...new Set((snippets.length > 0 ? snippets : files).map(({ path }) => path))].flatMap((path) => {
    const text = files.find((file) => file.path === path)?.text.trimEnd() ?? '';
    const own = snippets.filter((one) => one.path === path);
    const marks = own.flatMap(({ marked }) =>
      marked === undefined ? [] : { path, line: marked, isWrong: true },
    );
    const around = excerptsOf({ [path]: text }, marks).flatMap(({ parts }) =>
      parts.flat().map(({ number }) => number),
    );
    const added = linesOf(text, undefined)
      .filter(({ number }) => own.length === 0 || around.includes(number))
      .filter(
        ({ number }) =>
          !planted.some((one) => one.path === path && one.line <= number && number <= one.endLine),
      );
    const parts = partsOf([...added, ...own.flatMap((one) => linesOf(one.text, one.marked, one.line))]);
    return parts.length === 0 ? [] : { path, parts };
  });
}

/** Of two lines with the same number, the later one counts. */
function partsOf(lines: readonly CodeLine[]): CodeLine[][] {
  const parts: CodeLine[][] = [];
  const unique = new Map(lines.map((line) => [line.number, line]));
  for (const [number, line] of [...unique].sort(([a], [b]) => a - b)) {
    if (!unique.has(number - 1)) parts.push([]);
    parts.at(-1)?.push({ ...line, text: line.text.slice(0, MAX_LINE_LENGTH) });
  }
  return parts;
}
