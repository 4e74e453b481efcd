import { isPremature } from '../../judging/points/limit.ts';
import { placeOf } from '../../judging/result/failure-text.ts';
import { marksOf } from '../../judging/result/marks.ts';
import type { Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { sentenceOf } from '../explanation/explanation.ts';
import { currentFinding } from '../terminal/findings.ts';
import { shownPlace } from './check-text.ts';

interface Place {
  readonly path: string;
  readonly line: number;
  /** Without it, the editor underlines the whole line. */
  readonly column?: number;
}

/**
 * What to fix or write next, as lines for the problem matcher in `.vscode/tasks.json`. The editor needs a file for
 * each, so one without a known line goes to `handout`. A line is an error only if there is evidence against it.
 */
export function editorProblems(result: Result, handout: string): readonly string[] {
  const format = (severity: 'error' | 'warning', place: Place | undefined, text: string): string => {
    const at = place?.line
      ? `${shownPath(result.submission.folder, place.path)}:${place.line}${place.column ? `:${place.column}` : ''}`
      : `${handout}:1`;
    return `${at}: ${severity}: ${plainText(text).replace(/\s+/g, ' ')}`;
  };
  const errors = result.problems.map((problem) => format('error', problem, problem.message));
  const warnings = (result.warnings ?? []).map((warning) =>
    format('warning', warning, `${warning.message} ${warning.instead ?? ''}`.trimEnd()),
  );
  const { name, check, failure, isWarning } = currentFinding(result) ?? {};
  if (failure === undefined) {
    const toDo = result.checks.find(
      (one) => one.failure?.kind === 'not-implemented' && !isPremature(one, result),
    )?.failure;
    const next = toDo && errors.length === 0 ? [format('error', toDo.place, toDo.message)] : errors;
    return [...next, ...warnings];
  }
  const sentence = sentenceOf(failure, check?.title);
  const [mark] = marksOf(failure, result.hints);
  if (mark !== undefined)
    return [
      ...errors,
      format(isWarning ? 'warning' : 'error', mark, `${sentence} ${mark.note} [${name}]`),
      ...warnings,
    ];
  const place = shownPlace(failure, result) ?? placeOf(failure);
  const line = place && { path: place.path, line: place.line };
  const caveat = place ? ' The mistake may be on another line.' : '';
  return [...errors, format('warning', line, `${sentence}${caveat} [${name}]`), ...warnings];
}
