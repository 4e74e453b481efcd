/** Actions about the names of students, groups and files. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { requireTable } from '../../../../files/csv.ts';
import { UsageError } from '../../../../usage-error.ts';
import { OWNER, ownerName, sameName } from '../../../names.ts';
import { type Book, findStudent } from '../../facts/book/book.ts';
import { misnamedFiles, usableAs } from '../../folder/misnamed-files.ts';
import { editRow, renameFile } from '../file-edits.ts';
import type { NewRow } from '../record.ts';
import { record } from '../record.ts';
import { newRows } from '../replace-rows.ts';
import { type Action, required } from './action.ts';
import { reassign, splitNames } from './reassign.ts';

export const RENAME: Action = {
  scope: 'term',
  fields: ['old', 'new'],
  label: 'Rename',
  command: ['enter', 'rename'],
  apply: (book, step, author) => {
    const { enrollment, work } = book;
    const ids = reassign(book, required(step, 'old'), required(step, 'new'), author);
    if (ids !== undefined) return ids;
    const [old, next] = [ownerName(required(step, 'old')), ownerName(required(step, 'new'))];
    if (enrollment.renames.get(old)?.to === next.toLowerCase()) return [];
    if (!enrollment.byLogin.has(next) && !work.some(({ owner }) => sameName(owner, next)))
      throw new UsageError(`"${next}" is not in roster.csv or groups.csv. Enter the new name there first.`);
    return record(book, [[renameRow(book, old, next)]], author);
  },
};

/** Throws `UsageError` if the old name already has another new one. */
function renameRow({ enrollment }: Book, old: string, next: string): NewRow {
  const other = enrollment.renames.get(old);
  if (other?.source !== undefined && !sameName(other.to, next))
    throw new UsageError(
      `${old} is already renamed in ${other.source}. Rename ${other.to} instead, or take that back.`,
    );
  return { table: 'renames.csv', cells: { old, new: next } };
}

export const LEFT: Action = {
  scope: 'term',
  fields: ['login'],
  label: 'Mark as left',
  command: ['enter', 'left'],
  apply: (book, step, author) => {
    const { enrollment, roster } = book;
    const given = required(step, 'login').toLowerCase();
    // A name can have a comma.
    const names = roster.unlinked.some(({ keys }) => keys.includes(given)) ? [given] : splitNames(given);
    const logins = [...new Set(names.map((name) => leaverKey(book, name)))];
    const rows = logins.filter((login) => !enrollment.left.has(login)).map((login) => ({ login }));
    return record(book, newRows('left.csv', rows), author);
  },
};

/** What `left.csv` calls a student: the login, or what stands for a missing one. */
function leaverKey({ enrollment, roster }: Book, name: string): string {
  const rows = roster.unlinked.filter(({ keys }) => keys.includes(name));
  const [key, other] = new Set(rows.map(({ keys }) => keys[0]));
  if (other !== undefined)
    throw new UsageError(
      `"${name}" is in ${rows.map(({ source }) => source).join(' and ')}. Use the student id or the email address.`,
    );
  if (key !== undefined) return key;
  const login = enrollment.ids.loginFor(name).toLowerCase();
  if (OWNER.test(login) && (enrollment.byLogin.has(login) || enrollment.isFormer(login))) return login;
  throw new UsageError(`"${name}" was never in the course. Check the login.`);
}

export const LOGIN: Action = {
  scope: 'term',
  fields: ['old', 'new'],
  label: 'Change the roster',
  command: ['enter', 'login'],
  apply: (book, step, author) => {
    const [old, next] = [required(step, 'old'), required(step, 'new')];
    if (book.enrollment.byLogin.get(old)?.login === next) return [];
    const student = findStudent(book, old);
    const { columns } = requireTable(join(book.folder, 'roster.csv'));
    const column = columns.includes('githubusername') ? 'github_username' : 'login';
    const rename = renameRow(book, student.login, next);
    return record(
      book,
      [[rename, editRow(book.folder, 'roster.csv', student.source, { [column]: next })]],
      author,
    );
  },
};

export const SET_ASIDE: Action = {
  scope: 'term',
  fields: ['file'],
  label: 'Set this file aside',
  command: ['enter', 'set-aside'],
  apply: (book, step, author) => {
    const { folder } = book;
    const file = required(step, 'file');
    if (misnamedFiles(folder).some(({ name }) => name === file)) {
      let backup = `${file}.bak`;
      for (let count = 2; existsSync(join(folder, backup)); count++) backup = `${file}.${count}.bak`;
      return record(book, [[renameFile(folder, file, backup)]], author);
    }
    if (existsSync(join(folder, `${file}.bak`))) return [];
    throw new UsageError(`${file} is not among the unread files of ${folder}.`);
  },
};

export const USE_FILE: Action = {
  scope: 'term',
  fields: ['file'],
  label: 'Use this file',
  command: ['enter', 'use-file'],
  apply: (book, step, author) => {
    const { folder } = book;
    const file = required(step, 'file');
    const name = usableAs(folder, file);
    if (name !== undefined) return record(book, [[renameFile(folder, file, name)]], author);
    if (!existsSync(join(folder, file))) return [];
    throw new UsageError(
      `${file} can't become a table of ${folder}. Copy its rows into the table, and set it aside.`,
    );
  },
};
