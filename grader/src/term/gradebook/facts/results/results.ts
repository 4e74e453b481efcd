import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { LAB_ID } from '../../../../course/policy/lab-id.ts';
import type { ValidationErrors } from '../../../../files/csv.ts';
import type { Result } from '../../../../judging/result/schema.ts';
import { UsageError } from '../../../../usage-error.ts';
import { OWNER } from '../../../names.ts';
import { reportMissingLab } from '../../folder/folder-errors.ts';
import { loadResult, type ResultFile, readResultFile } from './result-file.ts';

/** An official result. */
export interface Graded extends Pick<ResultFile, 'result' | 'digest'> {
  readonly lab: string;
  readonly owner: string;
  /** The file name without `.json`: a commit id, or a hash for a plain folder. */
  readonly key: string;
  /** Relative to the private folder. */
  readonly path: string;
  readonly grading: NonNullable<Result['grading']>;
  /** Reads the complete result, each time. Throws `UsageError` if its traces are missing or damaged. */
  readonly load: () => Result;
}

/** Why a submission could not be graded at all. Undefined for other submissions. */
export function unreadableReason({ result }: Graded): string | undefined {
  return result.problems.find(({ kind }) => kind === 'submission')?.message;
}

/** The same with the complete result. Don't keep it, because it can be large. */
export function withTraces(graded: Graded): Graded {
  const result = graded.load();
  return { ...graded, result, grading: result.grading ?? graded.grading, load: () => result };
}

/** A folder `results/labN/<owner>` that is not read yet. */
export interface ResultFolder {
  readonly lab: string;
  readonly owner: string;
  readonly read: (errors: ValidationErrors) => readonly Graded[];
}

/** Lists the folders with the official results of a term with these labs. */
export type ListResults = (
  folder: string,
  labs: readonly string[],
  errors: ValidationErrors,
) => readonly ResultFolder[];

type ReadFile = (path: string, name: string) => ResultFile;

export const listResults: ListResults = listWith(readResultFile);

/** Lists the results in `root` instead, as if they were those of the term. */
export function listResultsIn(root: string): ListResults {
  return listWith(readResultFile, root);
}

/** Like `listResults`, but a file is read again only after a change. */
export function rememberResults(): ListResults {
  const known = new Map<string, { readonly version: string; readonly file: ResultFile }>();
  return listWith((path, name) => {
    const { mtimeMs, size, ino } = statSync(path);
    const version = `${mtimeMs} ${size} ${ino}`;
    const previous = known.get(path);
    if (previous?.version === version) return previous.file;
    const file = readResultFile(path, name);
    known.set(path, { version, file });
    return file;
  });
}

function listWith(read: ReadFile, other?: string): ListResults {
  return (folder, labs, errors) => {
    const root = other ?? join(folder, 'results');
    if (!existsSync(root)) return [];
    return namesIn(root).flatMap((lab) => {
      if (!statSync(join(root, lab)).isDirectory()) return [];
      if (!labs.includes(lab)) {
        if (LAB_ID.test(lab)) reportMissingLab(errors, lab, `results/${lab}`);
        else errors.push(`results/${lab}: the course has no ${lab}`);
        return [];
      }
      let first: Result | undefined;
      return namesIn(join(root, lab)).map((owner) => ({
        lab,
        owner,
        read: (found: ValidationErrors) => {
          const own = readOwner(read, root, lab, owner, found);
          for (const { result } of own) {
            first ??= result;
            shareTexts(result, first);
          }
          return own;
        },
      }));
    });
  };
}

function readOwner(
  read: ReadFile,
  root: string,
  lab: string,
  owner: string,
  errors: ValidationErrors,
): Graded[] {
  const own = `results/${lab}/${owner}`;
  const folder = join(root, lab, owner);
  if (!OWNER.test(owner)) {
    errors.push(`${own}: "${owner}" is not a valid login or group name`);
    return [];
  }
  if (!statSync(folder).isDirectory()) {
    errors.push(`${own}: must be a folder`);
    return [];
  }
  return namesIn(folder)
    .filter((name) => name.endsWith('.json'))
    .flatMap((name): Graded[] => {
      const path = `${own}/${name}`;
      let file: ResultFile;
      try {
        file = read(join(folder, name), path);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        errors.push(error.message);
        return [];
      }
      const { result, digest } = file;
      const { grading } = result;
      if (grading === undefined) errors.push(`${path}: not an official result ("grading" is missing)`);
      else if (result.lab.id !== lab || grading.owner !== owner) {
        errors.push(`${path}: contains the result of ${grading.owner} for ${result.lab.id}`);
      } else {
        const load = () => loadResult(join(folder, name), file);
        return [{ lab, owner, key: name.slice(0, -'.json'.length), path, result, grading, digest, load }];
      }
      return [];
    });
}

/** The results of a lab repeat the texts of its checks. This keeps only one copy of them in memory. */
function shareTexts({ checks }: Result, first: Result): void {
  checks.forEach((check, index) => {
    const { id, title, hint } = first.checks[index] ?? check;
    if (check.id === id) check.id = id;
    if (check.title === title) check.title = title;
    if (check.hint === hint) check.hint = hint;
  });
}

function namesIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort();
}
