import type { Diagnosis, SourceFile } from 'harness/core';
import type { Lab } from '../../course/catalogue.ts';
import type { LabOutline } from '../hints/code.ts';
import type { Findings, Hint } from '../hints/find-hints.ts';
import type { Code } from '../load/load.ts';
import { nextFailure } from '../points/next-failure.ts';
import { codeFrame } from '../result/code-frame.ts';
import { firstOfEachFile } from '../result/first-of-each-file.ts';
import { functionAt } from '../result/outline.ts';
import type { Result, ResultProblem } from '../result/schema.ts';
import { confirmedHint } from './confirm-hint.ts';
import type { LineSearch } from './suspects.ts';

export interface HintSearch extends Pick<LineSearch, 'followsFailure' | 'supervisor' | 'changed'> {
  /** The lines of each file that ran in the next failure, if it was recorded. */
  readonly ran: Diagnosis['ran'] | undefined;
  /** The result of `searchHints`, if that was started earlier. */
  readonly earlyHints?: Promise<Findings> | undefined;
}

const MAX_HINTS = 20;

export function outlineOf({ manifest, requirements }: Lab): LabOutline {
  return {
    entries: Object.values(manifest.exports),
    given: manifest.given,
    requirements: requirements.map(({ text }) => text),
  };
}

/** Reads the code for slips, and for the causes of its type errors. That takes a second, mostly to load the compiler. */
export async function searchHints(
  files: readonly SourceFile[],
  lab: Lab,
  warnings: readonly ResultProblem[],
): Promise<Findings> {
  const { findHints } = await import('../hints/find-hints.ts');
  const typeErrors = warnings.filter(({ kind }) => kind === 'types');
  return findHints(files, outlineOf(lab), typeErrors);
}

/** Moves type errors to their causes, and adds the hint that the next failure confirms. Verdicts and points stay. */
export async function withHints(result: Result, lab: Lab, code: Code, options: HintSearch): Promise<Result> {
  // The types of a rejected file mean little, and finding them can take minutes.
  if (result.problems.length > 0) return result;
  const { files, outline } = code;
  const { warnings = [] } = result;
  const next = options.followsFailure ? nextFailure(result) : undefined;
  if (next === undefined && !warnings.some(({ kind }) => kind === 'types')) return result;
  try {
    const { errors, hints } = await (options.earlyHints ?? searchHints(files, lab, warnings));
    const causes = errors.map((error): ResultProblem => {
      const text = files.find(({ path }) => path === error.path)?.text ?? '';
      return { ...error, kind: 'types', frame: codeFrame(text, error.line, error.column) };
    });
    const all: Result['hints'] = errors.map(({ path, line, message }) => ({ path, line, message }));
    const reached = hints.filter((hint) => mayHaveRun(hint, options));
    const hint = next && (await confirmedHint(reached, next, code, result.seed, options.supervisor));
    if (next !== undefined && hint !== undefined) {
      const { path, line, message } = hint;
      const isChanged = options.changed?.[path]?.includes(line);
      const place = {
        path,
        line,
        fn: functionAt(hint, outline)?.name ?? '',
        ...(isChanged && { isChanged }),
      };
      next.failure.suspects = [
        { ...place, reason: 'the run passes with the fix of the hint' },
        ...(next.failure.suspects ?? []).slice(0, 1),
      ];
      all.unshift({ ...place, message, evidence: 'ran' });
    }
    return {
      ...result,
      ...(causes.length > 0 && { warnings: [...causes, ...warnings.filter(({ kind }) => kind !== 'types')] }),
      ...(all.length > 0 && { hints: all.slice(0, MAX_HINTS) }),
    };
  } catch (error) {
    options.supervisor.signal?.throwIfAborted();
    // Deeply nested code overflows the compiler's stack. The student still needs the verdicts.
    return {
      ...result,
      ...(warnings.length > 0 && { warnings: firstOfEachFile(warnings) }),
      flags: [...result.flags, `The search for hints failed: ${String(error)}`],
    };
  }
}

function mayHaveRun({ path, line, firstLine }: Hint, { ran }: HintSearch): boolean {
  if (ran === undefined || firstLine === undefined) return true;
  return ran[path]?.some((one) => firstLine <= one && one <= line) === true;
}
