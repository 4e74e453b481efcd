/** Writes differences from Canvas into `roster.csv` and `groups.csv`. Call these within `changeFolder`. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseLabId } from '../../../course/policy/lab-id.ts';
import { addRows, escapeFormula, tableFiles, tableToExtend, writeTable } from '../../../files/csv.ts';
import { columnKey } from '../../../files/headings.ts';
import {
  type Book,
  EMAIL_COLUMNS,
  ID_COLUMNS,
  movePath,
  NAME_COLUMNS,
  readTermTable,
} from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { ownerName } from '../../../term/names.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Move } from './groups.ts';
import type { RosterChange } from './people.ts';

const COLUMNS = ['name', 'studentId', 'login', 'email', 'section', 'canvasId'];

/** The rosters of GitHub Classroom and of Classroom 50 have their own headings. */
const OTHER_HEADINGS: Readonly<Record<string, readonly string[]>> = {
  name: [...NAME_COLUMNS, 'first_name', 'identifier'],
  studentId: ID_COLUMNS,
  login: ['github_username', 'username'],
  email: EMAIL_COLUMNS,
};

/** Other rows, columns and cells stay as they are. */
export function changeRoster(folder: string, changes: readonly RosterChange[]): void {
  const path = join(folder, 'roster.csv');
  const old = tableToExtend(path, readTermTable);
  const keyOf = (name: string): string =>
    [name, ...(OTHER_HEADINGS[name] ?? [])].map(columnKey).find((key) => old.columns.includes(key)) ??
    columnKey(name);
  const added = COLUMNS.filter(
    (name) => !old.columns.includes(keyOf(name)) && changes.some(({ cells }) => name in cells),
  );
  const columns = [...old.columns, ...added.map(columnKey)];
  const bySource = groupBy(changes, ({ source = '' }) => source);
  const rowOf = (own: readonly RosterChange[], cells: readonly string[] = []): { cells: string[] } => {
    const texts = new Map(
      own.flatMap((one) =>
        Object.entries(one.cells).map(([name, text]) => [keyOf(name), escapeFormula(text)]),
      ),
    );
    return { cells: columns.map((key, index) => texts.get(key) ?? cells[index] ?? '') };
  };
  writeTable(path, { ...old, header: [...old.header, ...added] }, [
    ...old.rows.map(({ source, cells }) => rowOf(bySource.get(source) ?? [], cells)),
    ...(bySource.get('') ?? []).map((one) => rowOf([one])),
  ]);
}

/** A table without a column `lab` can't keep the groups of earlier labs, so it is set aside, and its groups go into a new one. */
export function changeGroups({ folder, groups, enrollment }: Book, moves: readonly Move[]): void {
  const path = join(folder, 'groups.csv');
  const old = tableToExtend(path, readTermTable);
  const header = ['lab', 'group', 'login'];
  const moved = new Set(moves.map(({ lab, login }) => `${lab} ${login}`));
  const rows = moves.flatMap(({ lab, group, login }) => (group === undefined ? [] : { lab, group, login }));
  if (header.every((name) => old.columns.includes(name))) {
    const loginOf = (name: string): string =>
      enrollment.byLogin.get(enrollment.ids.loginFor(name))?.login ?? name;
    writeTable(
      path,
      old,
      old.rows.filter(({ cell }) => !moved.has(`${parseLabId(cell('lab'))} ${loginOf(cell('login'))}`)),
    );
    // The rows of one group must write its name in the same way.
    const titles = new Map(old.rows.map(({ cell }) => [ownerName(cell('group')), cell('group')]));
    addRows(
      path,
      header,
      rows.map(({ lab, group, login }) => ({ lab, group: titles.get(group) ?? group, login })),
      readTermTable,
    );
    return;
  }
  for (const file of tableFiles(path)) {
    if (existsSync(`${file}.bak`))
      throw new UsageError(`${file} needs a column lab, but ${file}.bak is in the way. Move that file away.`);
    movePath(file, `${file}.bak`);
  }
  const kept = groups.flatMap(({ lab, owner: group, members }) =>
    members.map((login) => ({ lab, group, login })),
  );
  addRows(path, header, [...kept.filter(({ lab, login }) => !moved.has(`${lab} ${login}`)), ...rows]);
}
