/**
 * What is wrong with a submission before it runs. Syntax errors, forbidden imports and references to outside files are
 * problems: they block the checks that load their file. Everything else is a warning, and costs nothing.
 */
import {
  type Bundles,
  isBlocking,
  type Problem,
  problemsIn,
  type SourceFile,
  type Structure,
} from 'harness/core';
import { codeFrame } from '../result/code-frame.ts';
import { firstOfEachFile } from '../result/first-of-each-file.ts';
import type { ResultProblem } from '../result/schema.ts';

/** The problems in the files that checks load. If the structure check and the bundler find the same one, the first explains it better. */
export function loadingProblems(structure: Structure, bundles: Bundles): readonly Problem[] {
  const loaded = new Set(
    [...bundles.values()].flatMap(({ loads }) => [...loads.values()].flatMap((files) => [...files])),
  );
  const structural = structure.errors.filter(isBlocking).map(toProblem);
  const isRepeated = ({ path, line }: Problem): boolean =>
    structural.some((other) => other.path === path && (other.kind === 'syntax' || other.line === line));
  const others = problemsIn(bundles).filter((problem) => !isRepeated(problem));
  return [...structural, ...others].filter(({ path }) => loaded.has(path));
}

export function structureWarnings({ errors }: Structure): readonly Problem[] {
  return errors.filter((error) => !isBlocking(error)).map(toProblem);
}

/** The first problems or warnings of each file, with their code. */
export function shownProblems(
  problems: readonly ResultProblem[],
  files: readonly SourceFile[],
  limit?: number,
): ResultProblem[] {
  return firstOfEachFile(problems, limit).map((problem) => {
    const { path, line, column } = problem;
    const text = files.find((file) => file.path === path)?.text;
    return text === undefined || line === 0 ? problem : { ...problem, frame: codeFrame(text, line, column) };
  });
}

function toProblem({ rule, path, line, column, message, instead }: Structure['errors'][number]): Problem {
  const kind = rule === 'syntax' ? 'syntax' : 'structure';
  return { kind, path, line, column, message, ...(instead === '' ? {} : { instead }) };
}
