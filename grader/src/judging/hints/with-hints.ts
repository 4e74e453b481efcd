import type { Diagnosis, SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { codeFrame } from '../result/code-frame.ts';
import { functionAt, type Outline } from '../result/outline.ts';
import type { Result, ResultProblem } from '../result/schema.ts';
import type { LabOutline } from './code.ts';
import type { Hint } from './find-hints.ts';

/** What else is known about a submission. Lines are listed by path. */
interface Facts {
  readonly outline?: Outline;
  /** The lines that ran in the failure that was searched. */
  readonly ran?: Diagnosis['ran'] | undefined;
  readonly changed?: Diagnosis['ran'] | undefined;
}

const MAX_HINTS = 20;

export function outlineOf({ manifest, requirements }: Lab): LabOutline {
  return {
    entries: Object.values(manifest.exports),
    given: manifest.given,
    requirements: requirements.map(({ text }) => text),
  };
}

/** Adds hints to a result with a failure, and moves its type errors to their causes. Verdicts and points stay. */
export async function withHints(
  result: Result,
  files: readonly SourceFile[],
  lab: Lab,
  facts: Facts = {},
): Promise<Result> {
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
    const all = [
      ...errors.map(({ path, line, message }) => ({ path, line, message })),
      ...hints.map((hint) => withEvidence(hint, facts)),
    ].slice(0, MAX_HINTS);
    return all.length === 0 ? result : { ...result, problems, hints: all };
  } catch (error) {
    // Deeply nested code overflows the compiler's stack. The student still needs the verdicts.
    return { ...result, flags: [...result.flags, `The search for hints failed: ${String(error)}`] };
  }
}

function withEvidence(
  { path, line, message, isUnwritten, firstLine }: Hint,
  { outline = [], ran, changed }: Facts,
): NonNullable<Result['hints']>[number] {
  const fn = functionAt({ path, line }, outline)?.name;
  const evidence = ran?.[path]?.some((one) => one === line || one === firstLine)
    ? 'ran'
    : isUnwritten && 'unmatched';
  return {
    ...{ path, line, message },
    ...(fn !== undefined && { fn }),
    ...(evidence && { evidence }),
    ...(changed?.[path]?.includes(line) && { isChanged: true }),
  };
}

function hasFailure({ problems, checks, deductions = [], extra }: Result): boolean {
  const isWrong = checks.some(
    ({ verdict, failure }) => verdict === 'fail' && failure?.kind !== 'not-implemented',
  );
  return isWrong || [problems, deductions, extra?.failures ?? []].some(({ length }) => length > 0);
}
