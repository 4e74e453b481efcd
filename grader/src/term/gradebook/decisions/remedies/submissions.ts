/** Actions about which work counts, and when it was submitted. */

import { existsSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { hasCommit } from '../../../../course/policy/limit.ts';
import { UsageError } from '../../../../usage-error.ts';
import { sameName } from '../../../names.ts';
import { platformRules } from '../../cases/platform-rules.ts';
import { formatVersion, idOfRow, rowName } from '../../cases/version-text.ts';
import type { Book, OwnerWork } from '../../facts/book/book.ts';
import { basisOfChoice } from '../../facts/book/choice-basis.ts';
import { conflictsOf } from '../../facts/book/conflicts.ts';
import { rowsOfferedFor } from '../../facts/book/searches.ts';
import type { ChoiceRow } from '../../facts/tables/rows.ts';
import { folderName, type SubmissionRow } from '../../facts/tables/submissions.ts';
import type { NewDecision } from '../record.ts';
import { record } from '../record.ts';
import { newRows, removals, replacement } from '../replace-rows.ts';
import { type Action, type Field, instantIn, required, type Step, subjectsOf } from './action.ts';

const SUBMISSIONS = 'submissions.csv';
const MIN_ID_LENGTH = 7;

export const CHOOSE: Action = {
  scope: 'work',
  fields: ['commit'],
  optional: ['reason'],
  label: 'Count this submission',
  command: ['enter', 'choice'],
  apply: (book, step, author) => {
    const { lab, values } = step;
    const { logins, work } = subjectsOf(book, step);
    const owner = logins.length === work.members.length ? work.owner : (logins[0] ?? '');
    if (logins.length < work.members.length && sameName(owner, work.owner))
      throw new UsageError(
        `${owner} is also the name of the group, so this choice would apply to all members. Choose for the group, or rename it.`,
      );
    // The choice of a member would override a new one of the group.
    const names = values.remove && logins.length > 1 ? [owner] : [owner, ...logins];
    const old = book.choices.filter(
      (row) => row.lab === lab && names.some((name) => sameName(name, row.owner)),
    );
    const commit = values.commit?.trim().toLowerCase() ?? '';
    if (values.remove) {
      const isNamed = (row: ChoiceRow): boolean =>
        row.commit.startsWith(commit) ||
        work.submissions.some((one) => hasCommit(one, row.commit) && hasCommit(one, commit)) ||
        commit.startsWith(row.commit);
      requireNamed(
        old.filter((row) => !isNamed(row)).map((row) => `${row.source}: ${row.owner}, ${row.commit}`),
        'commit',
      );
      return record(book, removals(book, 'choices.csv', old, 'Removed'), author);
    }
    const [chosen, other] = work.submissions.filter(({ commits }) =>
      commits.some((one) => one.startsWith(commit)),
    );
    if (commit.length < MIN_ID_LENGTH || chosen === undefined || other !== undefined) {
      const known = work.submissions.map(
        (one) => `\n  ${one.first.commit.slice(0, 12)}: ${formatVersion(book, work, one)}`,
      );
      throw new UsageError(
        `--commit requires the id of one graded submission of ${work.owner} in ${lab}:${known.join('') || ' there is none yet.'}`,
      );
    }
    if (chosen.at === undefined)
      throw new UsageError(`${commit} has no submission time. Enter its time first.`);
    const isChosen =
      old.length === 1 &&
      old.every(
        (row) => sameName(row.owner, owner) && chosen.commits.some((one) => one.startsWith(row.commit)),
      );
    // Reading a record checks its choices. That of this lab may match nothing.
    for (const login of logins)
      for (const { id } of book.course.labs) if (id !== lab) book.recordOf(login, id);
    const basis = basisOfChoice(book.withoutChoicesIn(lab), logins, lab);
    const isDisputed = logins
      .flatMap((login) => conflictsOf(book, login, lab))
      .some(({ decisions }) => decisions.some(({ table }) => table === 'choices.csv'));
    const same = isChosen ? old[0] : undefined;
    if (same?.basis === basis && !isDisputed) return [];
    const reason = values.reason?.trim() || same?.reason || 'Chosen by staff';
    return record(
      book,
      [replacement(book, 'choices.csv', old, { lab, owner, commit, reason, work: basis })],
      author,
    );
  },
};

/** Throws `UsageError` if a removal names one value, but would remove rows that have another. */
function requireNamed(otherRows: readonly string[], field: Field): void {
  if (otherRows.length === 0) return;
  throw new UsageError(
    `Nothing was changed: this row has another ${field}. To remove it, leave out --${field}.\n  ${otherRows.join('\n  ')}`,
  );
}

export const TIME: Action = {
  scope: 'work',
  fields: ['commit', 'at'],
  label: 'Save the time',
  command: ['enter', 'time'],
  apply: (book, step, author) => {
    const { work } = subjectsOf(book, step);
    const [push, at] = [pushOf(book, work, step), instantIn(book, step, 'at')];
    const old = rowsOfferedFor(book, work, at).filter(({ commit }) => commit === push.commit);
    if (old.length === 0) return record(book, withTime(book, work, push, at), author);
    // This is the time of its files. The push keeps its place, or an older one would count instead.
    return record(
      book,
      old.map((row) => replacement(book, SUBMISSIONS, [row], { writtenAt: at })),
      author,
    );
  },
};

export const MOODLE_TIMES: Action = {
  scope: 'lab',
  fields: [],
  label: 'Count lateness as Moodle does',
  command: ['enter', 'moodle-times'],
  apply: (book, { lab }, author) => {
    if (!book.course.labs.some(({ id }) => id === lab)) throw new UsageError(`The course has no ${lab}.`);
    const corrections = [...platformRules().correctedTimes(book, lab)].map(([row, submittedAt]) =>
      replacement(book, SUBMISSIONS, [row], { submittedAt, timeSource: 'staff' }),
    );
    return record(book, corrections, author);
  },
};

/** The first push of a submission. Its id can be left out if there is only one. */
export function pushOf(book: Book, work: OwnerWork, { values }: Step): SubmissionRow {
  const id = values.commit?.trim().toLowerCase() ?? '';
  const rows = work.pushes.filter((row) => idOfRow(row).startsWith(id) || id.startsWith(idOfRow(row)));
  if (rows[0] !== undefined && new Set(rows.map(idOfRow)).size === 1) return rows[0];
  const known = work.pushes.map(
    (row) => `\n  ${idOfRow(row).slice(0, 12)}: ${rowName(book, row)} (${row.repository})`,
  );
  throw new UsageError(
    `--commit requires the id of one submission of ${work.owner} in ${work.lab}:${known.join('') || ' there is none yet.'}`,
  );
}

/** A plain folder has one row. A commit keeps the rows that the platform gave it, and gets one of staff. */
function withTime(
  book: Book,
  { lab, owner }: OwnerWork,
  push: SubmissionRow,
  submittedAt: string,
): NewDecision[] {
  const { commit, repository, sequence, codeHash } = push;
  const old =
    commit === ''
      ? push
      : book.rowsOf(lab, owner).find((row) => row.commit === commit && row.timeSource === 'staff');
  if (old?.timeSource === 'staff' && old.submittedAt === submittedAt) return [];
  const time = { submittedAt, timeSource: 'staff' };
  return old === undefined
    ? newRows(SUBMISSIONS, [
        { lab, owner, repository, commit, sequence: String(sequence), codeHash, ...time },
      ])
    : [replacement(book, SUBMISSIONS, [old], time)];
}

export const SUBMISSION: Action = {
  scope: 'work',
  fields: ['repository', 'at'],
  label: 'Add the submission',
  command: ['enter', 'submission'],
  apply: (book, step, author) => {
    const { work } = subjectsOf(book, step);
    const { lab, owner } = work;
    const commit = step.values.commit?.trim().toLowerCase() ?? '';
    const repository = sourceIn(book.folder, required(step, 'repository'), commit);
    const submittedAt = instantIn(book, step, 'at');
    const same = work.pushes.find(
      (row) => row.commit === commit && (commit !== '' || folderName(row.repository) === repository),
    );
    if (same !== undefined) return record(book, withTime(book, work, same, submittedAt), author);
    // A corrected copy has the time of the original, and replaces it.
    const ties = work.pushes.filter((row) => row.submittedAt === submittedAt).map((row) => row.sequence);
    const sequence = String(Math.max(0, ...ties) + 1);
    const row = { lab, owner, repository, commit, submittedAt, timeSource: 'staff', sequence };
    const result = work.graded.find(({ grading }) => grading.commit === commit)?.grading;
    const isBranch = book
      .searchesOf(lab, owner)
      .some(({ findings }) =>
        findings.some((seen) => seen.kind === 'other-branch' && seen.commit === commit),
      );
    // Its result must not outlast the row, nor keep the row's time.
    const before = result
      ? { earlierTime: result.submittedAt, earlierTimeSource: result.timeSource }
      : { isNew: 'yes' };
    return record(
      book,
      newRows(SUBMISSIONS, [{ ...row, ...before, isBranch: isBranch ? 'yes' : '' }]),
      author,
    );
  },
};

/** The path for `submissions.csv`. A row that can't be graded would stop the grading of all others, so this checks it. */
function sourceIn(folder: string, given: string, commit: string): string {
  const path = resolve(folder, given);
  if (!existsSync(path))
    throw new UsageError(`${path} does not exist. Write the path relative to the private folder.`);
  if (isInside(path, folder))
    throw new UsageError(`${given} contains the whole private folder. Enter the folder of one submission.`);
  const isPlain =
    statSync(path).isDirectory() && !['.git', 'HEAD'].some((name) => existsSync(join(path, name)));
  if (commit === '' ? !isPlain : !/^([0-9a-f]{40}|[0-9a-f]{64})$/.test(commit))
    throw new UsageError(
      `${given} must be an unpacked folder without a commit, or a repository with the full id of a commit in --commit.`,
    );
  return folderName(isAbsolute(given) && isInside(folder, path) ? relative(folder, path) : given);
}

export function isInside(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

export const REPOSITORY: Action = {
  scope: 'work',
  fields: ['repository'],
  label: 'Use this repository',
  command: ['enter', 'repository'],
  apply: (book, step, author) => {
    const { lab, owner } = subjectsOf(book, step).work;
    const old = book.assigned.filter((row) => row.lab === lab && sameName(row.owner, owner));
    const { remove, repository } = step.values;
    const others = old.filter(({ name }) => remove && repository && !sameName(name, repository.trim()));
    requireNamed(
      others.map((row) => `${row.source}: ${row.owner}, ${row.name}`),
      'repository',
    );
    if (remove) return record(book, removals(book, 'repositories.csv', old, 'Removed'), author);
    const row = { lab, owner, repository: required(step, 'repository') };
    if (old.some(({ name }) => name === row.repository)) return [];
    return record(book, [replacement(book, 'repositories.csv', old, row)], author);
  },
};
