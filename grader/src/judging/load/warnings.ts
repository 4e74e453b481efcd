/** The warnings of a student's own check. No points depend on them, so official grading doesn't look for any. */
import { NotExamined, type Problem, type SourceFile } from 'harness/core';
import type { JudgedLab } from '../../course/catalogue.ts';
import type { ResultProblem } from '../result/schema.ts';
import { byRank } from '../result/warning-rank.ts';
import type { Code } from './load.ts';
import { shownProblems } from './problems.ts';

/** For each file. This only bounds the work of `findHints`, which groups type errors and then keeps the first few. */
const MAX_UNGROUPED = 1000;

/** Finds the type errors in the files `only`. `node`: they may use Node's API. Throws `NotExamined` if the compiler gives no answer. */
export type TypeCheck = (
  files: readonly SourceFile[],
  options: { readonly only: ReadonlySet<string>; readonly node: boolean; readonly signal?: AbortSignal },
) => Promise<readonly Problem[]>;

export interface Warnings {
  readonly warnings: ResultProblem[];
  /** Why type errors are missing, if the compiler gave no answer. */
  readonly flags: readonly string[];
}

/** Adds the type errors to the warnings of the structure check. Where both find fault with a line, the structure check has the better advice. */
export async function findWarnings(
  files: readonly SourceFile[],
  { manifest }: JudgedLab,
  { warnings, problems, loaded }: Pick<Code, 'warnings' | 'problems' | 'loaded'>,
  findTypeErrors: TypeCheck,
  signal?: AbortSignal,
): Promise<Warnings> {
  const isNew = ({ path, line }: Problem): boolean =>
    !warnings.some((one) => one.path === path && one.line === line);
  const options = { only: loaded, node: manifest.processes !== undefined, ...(signal && { signal }) };
  try {
    const errors = loaded.size === 0 ? [] : await findTypeErrors(files, options);
    // Beside an error that blocks checks, nothing groups them.
    const limit = problems.length === 0 ? MAX_UNGROUPED : undefined;
    const types = shownProblems(errors.filter(isNew).sort(byRank), files, limit);
    return { warnings: [...types, ...shownProblems(warnings, files)], flags: [] };
  } catch (error) {
    if (!(error instanceof NotExamined)) throw error;
    return {
      warnings: shownProblems(warnings, files),
      flags: [`Type errors are not shown. ${error.message}`],
    };
  }
}
