/**
 * `groups.csv`. A row puts a student into a group for one lab or, without a column `lab`, for all group labs.
 *
 * A group's title is what staff wrote, such as "Lab Group 1". Its name, `lab-group-1`, is used for folders and repositories.
 */

import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { plainId } from '../../../../files/numbers.ts';
import { normalized } from '../../../../plain-text.ts';
import { groupBy } from '../../../lookup.ts';
import { ownerName, sameName } from '../../../names.ts';
import { isGroupLab, type Owner } from './owners.ts';
import { hasColumns, type KnownNames, parseLab, parseStudent } from './rows.ts';

interface Member {
  readonly lab: string;
  readonly login: string;
  readonly title: string;
  readonly owner: string;
  /** Canvas allows two groups with the same title. */
  readonly canvasGroup: string;
  readonly source: string;
}

/** A path, a spreadsheet's error, or a sign for "no group". Students who have the same one are not partners. */
const NO_TITLE = /^(\.\.[/\\].*|#[A-Z/0]+[!?]|#?n\/a|\(?no group\)?|\(none\)|[\p{P}\s]*)$/iu;

/** These probably mean "no group" too, but a group may have chosen such a name. */
const PLACEHOLDER =
  /^(none|no|na|null|unknown|tb[acd]|pending|(un|not)(assigned|grouped)|no(group|team|partner)|alone|solo|individual)(yet)?$/;

export function seemsNoGroup(owner: string): boolean {
  return PLACEHOLDER.test(owner.toLowerCase().replace(/[\W_]/g, ''));
}

/** An error for each name that seems to stand for no group. A released score has settled what the name means in its lab. */
export function placeholderGroups(groups: readonly Owner[], isReleased: (group: Owner) => boolean): string[] {
  const doubtful = groups.filter((group) => seemsNoGroup(group.owner) && !isReleased(group));
  return [...groupBy(doubtful, ({ owner }) => owner)].map(([owner, all]) => {
    const members = [...new Set(all.flatMap((one) => one.members))].join(', ');
    const labs = all.map(({ lab }) => lab).join(', ');
    return `groups.csv or the roster's column Groups: "${owner}" seems to mean no group, but its members would share one score in ${labs}: ${members}; take them out of it if they work alone, or else give it another name, and add both names to renames.csv if it has submitted work`;
  });
}

export function readGroups(
  table: Table,
  known: KnownNames,
  errors: ValidationErrors,
): { readonly groups: Owner[]; readonly titles: string[] } {
  if (!hasColumns(table, ['group', 'login'], errors)) return { groups: [], titles: [] };
  const hasLabs = table.columns.includes('lab');
  const members = table.rows.flatMap((row) => parseMembers(row, hasLabs, known, errors));
  const groups = [...groupBy(members, ({ lab, owner }) => `${lab} ${owner.toLowerCase()}`).values()];
  const repeats = [...groupBy(members, ({ lab, login }) => `${lab} ${login}`).values()].flatMap(
    ([first, ...others]) =>
      others.map(
        ({ source, login, lab }) =>
          `${source}: ${login} already has a group${hasLabs ? ` for ${lab}` : ''} in ${first.source}`,
      ),
  );
  // A row for all labs has the same error in each.
  for (const error of new Set([...repeats, ...groups.flatMap((group) => nameClashes(group, known))]))
    errors.push(error);
  return {
    groups: groups.map((all) => ({
      lab: all[0].lab,
      owner: all[0].owner,
      members: all.map(({ login }) => login),
    })),
    titles: [...new Set(members.map(({ title }) => title))],
  };
}

/** One for each lab that the row holds for. */
function parseMembers(row: Row, hasLabs: boolean, known: KnownNames, errors: ValidationErrors): Member[] {
  const { source } = row;
  const named = hasLabs ? parseLab(row, known, errors) : undefined;
  if (named !== undefined && !isGroupLab(known.course, named))
    errors.push(`${source}: ${named} has no groups; students work alone`);
  const login = parseStudent(row, known, errors);
  const title = normalized(row.cell('group')).replace(/\s+/g, ' ');
  const canvasGroup = plainId(row.cell('canvas_group_id'));
  if (title === '' || (canvasGroup === '' && NO_TITLE.test(title))) {
    errors.push(
      `${source}: "${title}" is not a group name; write one such as "Group 1"; a student who works alone needs no row`,
    );
    return [];
  }
  if (login === undefined) return [];
  return known.course.labs
    .filter(({ id, work }) => work === 'group' && (!hasLabs || id === named))
    .map(({ id: lab }) => ({ lab, login, title, owner: ownerName(title), canvasGroup, source }));
}

function nameClashes(members: readonly [Member, ...Member[]], { students }: KnownNames): string[] {
  const [first] = members;
  // A student without a group owns submissions under their login, so no other group can have this name.
  const student = students.get(first.owner);
  if (student !== undefined && members.every(({ login }) => login !== student.login))
    return members.map(
      ({ source, owner }) =>
        `${source}: "${owner}" is the login of a student outside this group; choose another name`,
    );
  const isOtherGroup = ({ title, canvasGroup }: Member): boolean =>
    !sameName(title, first.title) ||
    (canvasGroup !== '' && first.canvasGroup !== '' && canvasGroup !== first.canvasGroup);
  return members
    .filter(isOtherGroup)
    .map(
      ({ source, title }) =>
        `${source}: the groups "${title}" and "${first.title}" (${first.source}) would both be called ${first.owner}; rename one, or write them the same way if they are one group`,
    );
}
