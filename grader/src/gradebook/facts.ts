import { join } from 'node:path';
import { readTableFile, type Table, tableFiles, type ValidationErrors } from '../files/csv.ts';
import { readAdjustments } from './adjustment-rows.ts';
import { PrivateFolderError } from './folder-errors.ts';
import { byOwner } from './lookup.ts';
import { type Owner, readGroups, unknownOwner } from './owners.ts';
import type { Adjustment } from './policy/adjustments.ts';
import type { DatedCourse } from './policy/course.ts';
import { type Release, readReleases } from './releases.ts';
import type { ListResults, ResultFolder } from './results.ts';
import { type Roster, readRoster } from './roster.ts';
import {
  type ChoiceRow,
  type KnownNames,
  type Marks,
  readChoices,
  readExemptions,
  readExtensions,
  readMarks,
} from './rows.ts';
import { readSubmissions, type SubmissionRow } from './submissions.ts';

/** The files of the private folder, before they are matched with each other. The large ones are read on demand. */
export interface Facts {
  readonly folder: string;
  readonly course: DatedCourse;
  readonly roster: Roster;
  readonly groups: readonly Owner[];
  readonly extensions: ReturnType<typeof readExtensions>;
  readonly exemptions: ReturnType<typeof readExemptions>;
  readonly adjustments: readonly Adjustment[];
  readonly choices: readonly ChoiceRow[];
  readonly marks: readonly Marks[];
  readonly releases: readonly Release[];
  readonly readSubmissions: (errors: ValidationErrors) => readonly SubmissionRow[];
  readonly listResults: (errors: ValidationErrors) => readonly ResultFolder[];
}

export function openFacts(
  folder: string,
  course: DatedCourse,
  list: ListResults,
  errors: ValidationErrors,
): Facts {
  if (tableFiles(join(folder, 'roster.csv')).length === 0) {
    throw new PrivateFolderError(
      `${folder} has no roster.csv. Create it as described in docs/for-teachers/private-folder.md.`,
    );
  }
  const roster = readRoster(readTableFile(join(folder, 'roster.csv'), errors), 'roster.csv', errors);
  const known = {
    course,
    students: new Map(roster.students.map((student) => [student.login.toLowerCase(), student])),
  };
  const readRows = <T>(
    file: string,
    parse: (table: Table, file: string, names: KnownNames, errors: ValidationErrors) => T,
    found: ValidationErrors = errors,
  ): T => parse(readTableFile(join(folder, file), found), file, known, found);
  const labs = course.labs.map(({ id }) => id);
  const facts: Facts = {
    folder,
    course,
    roster,
    groups: readRows('groups.csv', readGroups),
    extensions: readRows('extensions.csv', readExtensions),
    exemptions: readRows('exemptions.csv', readExemptions),
    adjustments: readRows('adjustments.csv', readAdjustments),
    choices: readRows('choices.csv', readChoices),
    marks: readRows('marks.csv', readMarks),
    releases: readReleases(folder, course, errors),
    readSubmissions: (found) => readRows('submissions.csv', readSubmissions, found),
    listResults: (found) => list(folder, labs, found),
  };
  const groupsNamed = byOwner(facts.groups);
  for (const { lab, owner, source } of facts.choices) {
    if (groupsNamed(lab, owner).length === 0 && !known.students.has(owner.toLowerCase()))
      errors.push(`${source}: ${unknownOwner(course, lab, owner)}`);
  }
  return facts;
}

/** Reads the submissions and all results now. */
export function readAll(facts: Facts, errors: ValidationErrors): Facts {
  const rows = facts.readSubmissions(errors);
  const folders = facts.listResults(errors).map(({ lab, owner, read }): ResultFolder => {
    const graded = read(errors);
    return { lab, owner, read: () => graded };
  });
  return { ...facts, readSubmissions: () => rows, listResults: () => folders };
}
