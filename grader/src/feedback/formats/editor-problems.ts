import { placeOf } from '../../judging/result/failure-text.ts';
import type { Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { sentenceOf } from '../explanation/explanation.ts';
import { currentFinding } from '../terminal/findings.ts';
import { shownPlace } from './check-text.ts';

type Place = Pick<Result['problems'][number], 'path' | 'line' | 'column'>;

/**
 * What to fix or write next, as lines for the problem matcher in `.vscode/tasks.json`. The editor needs a file for
 * each, so one without a known line goes to `handout`.
 */
export function editorProblems(result: Result, handout: string): readonly string[] {
  const format = (place: Place | undefined, text: string): string => {
    const at = place?.line
      ? `${shownPath(result.submission.folder, place.path)}:${place.line}:${place.column}`
      : `${handout}:1:1`;
    return `${at}: error: ${plainText(text).replace(/\s+/g, ' ')}`;
  };
  const errors = result.problems.map((problem) => format(problem, problem.message));
  const { name, check, failure } = currentFinding(result) ?? {};
  if (failure === undefined) {
    const toDo = result.checks.find((one) => one.failure?.kind === 'not-implemented')?.failure;
    return toDo && errors.length === 0 ? [format(toDo.place, toDo.message)] : errors;
  }
  const place = shownPlace(failure, result) ?? placeOf(failure);
  return [...errors, format(place, `${sentenceOf(failure, check?.title)} [${name}]`)];
}
