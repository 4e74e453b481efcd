/** The rows of `submissions.csv` that a batch is about, and their files. */

import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine, manualPage } from '../../course/command-line.ts';
import type { Course } from '../../course/policy/course.ts';
import { tableFiles, type ValidationErrors } from '../../files/csv.ts';
import { kindOf } from '../../jail/kind.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { plainText } from '../../plain-text.ts';
import type { Overlay } from '../../submissions/overlay.ts';
import { readFolder } from '../../submissions/read-folder.ts';
import { type ReadSubmission, readRepository } from '../../submissions/read-repository.ts';
import { UnavailableSubmission, type UnreadableSubmission, unreadable } from '../../submissions/selection.ts';
import { UsageError } from '../../usage-error.ts';
import {
  folderKey,
  folderName,
  misnamedAdvice,
  mostTrusted,
  readDecidedTable,
  readSubmissions,
  type SubmissionRow,
} from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { resultPath } from './result-path.ts';

/** Reads submissions.csv. Throws a `UsageError` that lists all invalid rows. */
export function readRows(folder: string, course: Course): readonly SubmissionRow[] {
  const path = join(folder, 'submissions.csv');
  if (tableFiles(path).length === 0) {
    const advice =
      misnamedAdvice(folder, 'submissions.csv') ??
      `Create it with \`${commandLine('deadline')}\`, or as described in ${manualPage('for-teachers/private-folder.md')}.`;
    throw new UsageError(`${path} does not exist. ${advice}`);
  }
  const errors: ValidationErrors = [];
  const table = readDecidedTable(folder, 'submissions.csv', errors);
  const rows = readSubmissions(table, { course, students: new Map() }, errors);
  for (const { commit, repository, source } of rows) {
    if (repository === '') errors.push(`${source}: "repository" is missing`);
    // A branch can point to another commit tomorrow.
    else if (commit === '' && isGit(resolve(folder, repository))) {
      errors.push(`${source}: enter the full id of the submitted commit in ${plainText(repository)}`);
    }
    if (commit !== '' && !/^([0-9a-f]{40}|[0-9a-f]{64})$/.test(commit)) {
      errors.push(`${source}: "${plainText(commit)}" is not a full commit id of 40 or 64 hexadecimal digits`);
    }
  }
  if (errors.length === 0) return rows;
  const more = errors.length > 20 ? `\n… and ${errors.length - 20} more` : '';
  throw new UsageError(`${errors.slice(0, 20).join('\n')}${more}\nNothing was graded.`);
}

function isGit(path: string): boolean {
  return existsSync(path) && kindOf(path) === 'git';
}

/** A commit can have several rows with different times. Keeps the row whose time the grade book uses. */
export function oncePerCommit(rows: readonly SubmissionRow[]): readonly SubmissionRow[] {
  return [...groupBy(rows, resultKey).values()].flatMap((ones) => mostTrusted(ones) ?? []);
}

/** Equal for rows that share a result. */
export function resultKey({ lab, owner, commit, repository }: SubmissionRow): string {
  return `${lab} ${owner.toLowerCase()} ${commit || `folder ${folderName(repository)}`}`;
}

/** An owner's rows stay together, so that their shard can tell which one counts. */
export function shardOf(rows: readonly SubmissionRow[], shard: string | undefined): readonly SubmissionRow[] {
  if (shard === undefined) return rows;
  const [, at, of] = /^(\d{1,4})\/(\d{1,4})$/.exec(shard) ?? [];
  const [index, count] = [Number(at), Number(of)];
  if (!(index >= 1 && index <= count))
    throw new UsageError(`--shard requires a part such as 2/5, not "${plainText(shard)}".`);
  return [...groupBy(rows, ownerKey).values()].filter((_, i) => i % count === index - 1).flat();
}

export function ownerKey({ lab, owner }: Pick<SubmissionRow, 'lab' | 'owner'>): string {
  return `${lab} ${owner.toLowerCase()}`;
}

/** Where the result of a row is, in a folder of results. */
export function resultPathOf({ lab, owner, commit, repository }: SubmissionRow): string {
  return resultPath(lab, owner, commit || folderKey(repository));
}

/** The files of a row. `folder` is the private folder. */
export async function readRow(
  sandbox: Sandbox,
  folder: string,
  row: SubmissionRow,
  lab: Lab,
): Promise<Overlay | UnreadableSubmission> {
  const { labs } = await readSubmissionOf(sandbox, resolve(folder, row.repository), row, lab);
  return labs.get(lab.manifest.id) ?? new UnavailableSubmission('The submission was not read.');
}

async function readSubmissionOf(
  sandbox: Sandbox,
  path: string,
  row: SubmissionRow,
  lab: Lab,
): Promise<ReadSubmission> {
  try {
    if (statSync(path, { throwIfNoEntry: false }) === undefined) {
      throw new UnavailableSubmission(`Repository, bundle or folder not found: ${plainText(row.repository)}`);
    }
    if (kindOf(path) === 'folder') {
      // The folder may contain a different commit now.
      if (row.commit !== '')
        throw new UnavailableSubmission(
          `${plainText(row.repository)} is a plain folder, which has no commits. Enter its repository, or leave the commit empty.`,
        );
      return readFolder(path, [lab]);
    }
    return await readRepository(sandbox, path, row.commit, [lab]);
  } catch (error) {
    return { labs: new Map([[lab.manifest.id, unreadable(error)]]) };
  }
}
