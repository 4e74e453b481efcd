import { distance } from 'fastest-levenshtein';
import { byOwner, groupBy } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import { misnamedFiles } from '../../folder/misnamed-files.ts';
import { fitText } from '../people/people.ts';
import type { Graded } from '../results/results.ts';
import { loginsOf } from '../tables/enrollment.ts';
import { ignoredMarksNotes } from '../tables/marks.ts';
import { type Owner, unknownOwner, withoutGroup } from '../tables/owners.ts';
import { currentName } from '../tables/renames.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import type { Facts } from './facts.ts';
import { unusedRowText } from './unused-rows.ts';
import { isOutdated } from './work.ts';

/** Warnings about rows and results that are ignored, and about students without a group. */
export function notesOf(
  { course, roster, groups, withOwnerNow }: Facts,
  owners: readonly Owner[],
  rows: readonly SubmissionRow[],
  results: readonly Graded[],
): string[] {
  const notes = [...roster.notes];
  const rowsOf = byOwner(rows);
  const current: Pick<SubmissionRow, 'lab' | 'owner' | 'source'>[] = [];
  for (const one of results) {
    const { lab, owner } = withOwnerNow({ lab: one.lab, owner: one.owner });
    const { path } = one;
    if (isOutdated(one, rowsOf(lab, owner)))
      notes.push(`${path}: ignored: submissions.csv has no row with this folder and time`);
    else current.push({ lab, owner, source: path });
  }
  // Groups change and students leave, so submissions without an owner are not errors.
  const ownersNamed = byOwner(owners);
  const ignored = [...current, ...rows].filter(({ lab, owner }) => ownersNamed(lab, owner).length === 0);
  const byReason = groupBy(ignored, ({ lab, owner }) => unknownOwner(course, lab, owner));
  for (const [reason, [first, ...others]] of byReason)
    notes.push(
      `${first?.source}${others.length === 0 ? '' : ` and ${others.length} more`}: ignored: ${reason}`,
    );
  for (const { id, work } of course.labs) {
    if (work !== 'group' || groups.length === 0) continue;
    for (const { login } of withoutGroup(id, roster.students, groups))
      notes.push(`${login} has no group for ${id}`);
  }
  return notes;
}

export interface Warning {
  /** The file or name that it is about. */
  readonly subject: string;
  readonly text: string;
}

const MAX_MARKS_ERRORS = 5;

/** Files and rows that staff probably meant to have an effect, each with its remedy. */
export function warningsOf(facts: Facts, unused: readonly SubmissionRow[]): Warning[] {
  const { folder, course, enrollment, isOwner, marksErrors } = facts;
  const { renames, byLogin, isFormer } = enrollment;
  const isUsed = (name: string): boolean => course.labs.some(({ id }) => isOwner(id, name));
  const isKnown = (name: string): boolean => byLogin.has(name) || isUsed(name) || isFormer(name);
  return [
    ...marksErrors.slice(0, MAX_MARKS_ERRORS).map((error) => ({
      subject: 'marks.csv',
      text: `${error}; none of its scores count until this is fixed`,
    })),
    ...unused.map((row) => ({ subject: `${row.lab} ${row.owner}`, text: unusedRowText(facts, row) })),
    ...enrollment.unusedLeavers.map(({ cell, source }) => ({
      subject: cell('login'),
      text: `${source} is not used: "${cell('login')}" ${fitText(cell('login'), enrollment.ids.holdersOf(cell('login')))}; write the login of the student who has left`,
    })),
    ...misnamedFiles(folder).map(({ name, expected }) => ({
      subject: name,
      text: `${name} is not read; save its contents as ${expected} if they should count, and move it out of the private folder`,
    })),
    ...[...renames].flatMap(([, { to, source }]) =>
      source === undefined || currentName(renames, to, isKnown) !== undefined
        ? []
        : [
            {
              subject: to,
              text: `${source} has no effect, because ${to} is not in roster.csv or groups.csv; correct the name`,
            },
          ],
    ),
  ];
}

/** Notes about the rows and columns of tables that have no effect. */
export function ignoredOf(facts: Facts): string[] {
  return [
    ...departuresOf(facts),
    ...mistypedLeavers(facts),
    ...facts.unreadColumns(),
    ...facts.groupNotes(),
    ...ignoredMarksNotes(facts.course, facts.marks),
  ];
}

/** A student who left early may have no other trace, so an unknown name is noted only if it resembles a present student. */
function mistypedLeavers({ enrollment, roster, collected, releases, formerRows }: Facts): string[] {
  const known = new Set([
    ...[...enrollment.listedButLeft, ...collected.accounts, ...formerRows].map(({ login }) =>
      login.toLowerCase(),
    ),
    ...roster.unlinked.flatMap(({ keys }) => keys),
    ...releases.flatMap(loginsOf),
  ]);
  return [...enrollment.left]
    .filter((typed) => typed !== '' && !known.has(typed))
    .flatMap((typed) => {
      if (/^\d+$/.test(typed) && enrollment.ids.holdersOf(typed).length === 0)
        return `left.csv: "${typed}" is no known login or student id; correct it`;
      const meant = enrollment.students.find(
        ({ login, name }) =>
          distance(typed, login.toLowerCase()) <= (typed.length > 3 ? 2 : 1) || sameName(name, typed),
      );
      return meant
        ? `left.csv: "${typed}" is no known login; write ${meant.login} if you mean that student`
        : [];
    });
}

/** One note for each student who left and still has rows. */
function departuresOf({ formerRows }: Facts): string[] {
  return [...groupBy(formerRows, ({ login }) => login)].map(
    ([login, rows]) =>
      `${login} is no longer in the course, so these rows are ignored: ${rows.map(({ source }) => source).join('; ')}. If only the name changed, add it to renames.csv (old,new).`,
  );
}
