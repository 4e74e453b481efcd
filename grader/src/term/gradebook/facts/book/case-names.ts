/**
 * A case is what a decision is about, such as Ada's deadline in Lab 3. Its name has a topic, a student, a lab, and perhaps a detail.
 * `*` stands for each student. The topics `name` and `file` are about the term, and have a name in place of the student.
 */

import { traitsOfKind } from '../../../../course/policy/adjustments.ts';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import { FILE_EDITS } from '../records/decided-tables.ts';
import type { Cells } from '../records/records.ts';
import { caseName } from '../records/records.ts';
import { ADJUSTMENTS, isAttempt } from '../tables/adjustment-rows.ts';
import { folderKey } from '../tables/submissions.ts';

export const EVERYONE = '*';

const ID_LENGTH = 7;

const TOPICS: Readonly<Record<string, string>> = {
  'confirmations.csv': 'finding',
  'extensions.csv': 'deadline',
  'exemptions.csv': 'exemption',
  'choices.csv': 'choice',
  'repositories.csv': 'repository',
  'submissions.csv': 'time',
};

/** The cases of a row that is about these students. A remark has none. */
export function casesOfRow(table: string, cells: Cells, logins: readonly string[]): string[] {
  const { lab = '', kind = '', request, anomaly } = cells;
  const each = (topic: string | undefined, detail?: string): string[] =>
    logins.map((login) => caseName(topic, login, lab && parseLabId(lab), detail));
  switch (table) {
    case ADJUSTMENTS:
      if (traitsOfKind(kind).isRemark) return [];
      if (kind.startsWith('oral-')) return each('oral');
      return each(isAttempt(kind) ? 'approval' : kind, requestIn(request));
    case 'renames.csv':
      return termCases('name', cells.old, cells.new);
    case 'left.csv':
      return termCases('name', cells.login);
    case FILE_EDITS:
      return cells.movedto ? termCases('file', cells.file) : [];
    case 'submissions.csv':
      return each(TOPICS[table], versionIn(cells));
    default:
      return each(TOPICS[table], anomaly);
  }
}

/** The cases that a button or command for these students would decide. A revocation has those of its target. */
export function casesOfButton(
  type: string,
  lab: string,
  values: Readonly<Record<string, string | undefined>>,
  logins: readonly string[],
): string[] {
  const each = (topic: string, detail?: string): string[] =>
    logins.map((login) => caseName(topic, login, lab, detail));
  switch (type) {
    case 'confirm':
      return each('finding', values.finding);
    case 'dismiss':
      return ['identical-code', 'similar-code'].map((kind) =>
        caseName('finding', EVERYONE, lab, kind, values.pair?.replaceAll(',', ' ')),
      );
    case 'extension':
      return each('deadline');
    case 'choose':
      return each('choice');
    case 'time':
    case 'submission':
      return each('time', versionIn(values));
    case 'moodle-times':
      return [caseName('time', EVERYONE, lab)];
    case 'canvas-date':
      return [caseName('deadline', EVERYONE, lab)];
    case 'confirm-all':
      return [caseName('finding', EVERYONE, lab, values.finding)];
    case 'points':
      return each(type, requestIn(values.request));
    case 'lift':
      return each('lift-limit');
    case 'approve':
      return each('approval');
    case 'rename':
    case 'login':
    case 'left':
      return termCases('name', ...[values.old, values.new, values.login].flatMap((list) => list?.split(',')));
    case 'set-aside':
    case 'use-file':
      return termCases('file', values.file);
    case 'release':
    case 'grade':
    case 'grade-lab':
    case 'collect':
    case 'invite':
      return [];
    default:
      return each(type);
  }
}

function termCases(topic: 'name' | 'file', ...names: readonly (string | undefined)[]): string[] {
  return names.flatMap((name) => (name ? caseName(topic, encodeURIComponent(name.trim())) : []));
}

/** Answers to different requests are different cases. */
function requestIn(text = ''): string | undefined {
  return /^#?(\d+)$/.exec(text)?.[1];
}

function versionIn({ commit, repository }: Readonly<Record<string, string | undefined>>): string | undefined {
  return (commit || (repository && folderKey(repository)))?.slice(0, ID_LENGTH);
}

export function isAboutTerm(name: string): boolean {
  return /^(name|file) /.test(name);
}

/** Whether a case of one list is, or is part of, a case of the other. */
export function overlap(some: readonly string[], others: readonly string[]): boolean {
  return some.some((one) => {
    const words = one.split(' ');
    return others.some((other) =>
      other
        .split(' ')
        .every((word, i) => i >= words.length || word === words[i] || [word, words[i]].includes(EVERYONE)),
    );
  });
}

/** The student of a case, or the name that it is about. */
export function studentIn(name: string): string {
  return name.split(' ')[1] ?? '';
}

export function withStudent(name: string, login: string): string {
  return name.replace(/ \S+/, ` ${login.toLowerCase()}`);
}
