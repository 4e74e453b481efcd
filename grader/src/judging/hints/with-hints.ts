import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { codeFrame } from '../result/code-frame.ts';
import type { Result, ResultProblem } from '../result/schema.ts';
import type { LabOutline } from './code.ts';

const MAX_HINTS = 20;

export function outlineOf({ manifest, requirements }: Lab): LabOutline {
  return {
    entries: Object.values(manifest.exports),
    given: manifest.given,
    requirements: requirements.map(({ text }) => text),
  };
}

/** Adds hints to a result with a failure, and moves its type errors to their causes. Verdicts and points stay. */
export async function withHints(result: Result, files: readonly SourceFile[], lab: Lab): Promise<Result> {
  // The types of a rejected file mean little, and finding them can take minutes.
  if (!hasFailure(result) || result.problems.some(({ kind }) => kind !== 'types')) return result;
  // The compiler takes a second to load.
  const { findHints } = await import('./find-hints.ts');
  try {
    const { errors, hints } = findHints(files, outlineOf(lab), result.problems);
    const problems = errors.map((error): ResultProblem => {
      const text = files.find(({ path }) => path === error.path)?.text ?? '';
      return { ...error, kind: 'types', frame: codeFrame(text, error.line, error.column) };
    });
    const all = [...errors, ...hints]
      .slice(0, MAX_HINTS)
      .map(({ path, line, message }) => ({ path, line, message }));
    return all.length === 0 ? result : { ...result, problems, hints: all };
  } catch (error) {
    // Deeply nested code overflows the compiler's stack. The student still needs the verdicts.
    return { ...result, flags: [...result.flags, `The search for hints failed: ${String(error)}`] };
  }
}

function hasFailure({ problems, checks, deductions = [], extra }: Result): boolean {
  const isWrong = checks.some(
    ({ verdict, failure }) => verdict === 'fail' && failure?.kind !== 'not-implemented',
  );
  return isWrong || [problems, deductions, extra?.failures ?? []].some(({ length }) => length > 0);
}
