/** Compares the roster with the world: each person has a login, a group, a repository, and access to only their own. */

import { dayCount } from '../../course/policy/dates.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { plainText } from '../../plain-text.ts';
import {
  accessOf,
  type Book,
  commandOf,
  firstDueAt,
  type GivenOptions,
  hasAdjustment,
  hasRepository,
  isConfirmed,
  lateStart,
  type Step as Remedy,
  type StrayAccess,
  sourcesOf,
  strayAccess,
  withoutGroup,
} from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { type Step, stepOf } from './step.ts';

export interface RosterGap {
  readonly kind: 'no-login' | 'no-group' | 'no-repository' | 'no-access' | 'late-start' | 'stray-access';
  /** Identifies each student's gap among those of its kind. */
  readonly subjects: readonly string[];
  /** A sentence that says what is missing. */
  readonly text: string;
  /** What to do. It ends with a colon if there are commands. */
  readonly remedy: string;
  readonly commands: readonly string[];
  /** Whether the term can't be final. Where another gap affects a grade, a finding holds the student back. */
  readonly keepsOpen: boolean;
}

type Gap = Pick<RosterGap, 'kind' | 'subjects' | 'text' | 'remedy'> & {
  readonly step?: Pick<Remedy, 'type'> & Partial<Remedy>;
};

/** Labs that are not handed out have no gaps. */
export function rosterGaps(book: Book, given: GivenOptions = {}): RosterGap[] {
  const labs = book.course.labs.flatMap(({ id }) => (sourcesOf(book, id).length > 0 ? id : []));
  return [
    ...missingLogins(book),
    ...labs.flatMap((lab) => [...missingGroups(book, lab), ...missingRepositories(book, lab)]),
    ...strayHolders(book),
  ].map(({ step, ...gap }) => ({
    ...gap,
    commands: step ? [commandOf({ lab: '', name: '', label: '', values: {}, ...step }, given)] : [],
    keepsOpen: gap.kind === 'no-login',
  }));
}

/** The section "Roster" of the terminal. Gaps with the same remedy share it. */
export function rosterLines(gaps: readonly RosterGap[]): string[] {
  const lines = [...groupBy(gaps, ({ remedy }) => remedy)].flatMap(([remedy, same]) => [
    ...same.map(({ text }) => `  ${text}`),
    `    ${remedy}`,
    ...new Set(same.flatMap(({ commands }) => commands.map((command) => `      ${command}`))),
  ]);
  return lines.length === 0 ? [] : ['', '— Roster', ...lines.map((line) => plainText(line))];
}

function missingLogins({ enrollment }: Book): Gap[] {
  return enrollment.withoutLogin.map(({ name, source, keys: [login] }) => ({
    kind: 'no-login',
    subjects: [login ?? name],
    text: `${name} has no login, and gets no grade without one (${source}).`,
    remedy: "Add the login to the roster. For a student who doesn't take the course:",
    step: { type: 'left', values: { login } },
  }));
}

/** Whether a group lab has no groups at all. */
export function lacksGroups(book: Book, lab: string): boolean {
  return book.groups.every((one) => one.lab !== lab) && missingGroups(book, lab).length > 0;
}

/** Students may work alone, so the release of a lab ends this. */
export function missingGroups(book: Book, lab: string): Gap[] {
  const { course, releases, students, groups } = book;
  const isGroupWork = course.labs.some(({ id, work }) => id === lab && work === 'group');
  if (!isGroupWork || releases.some((one) => one.lab === lab)) return [];
  const alone = withoutGroup(lab, students, groups).filter(({ login }) => takesLab(book, lab, login));
  if (alone.length === 0) return [];
  const text = groups.some((one) => one.lab === lab)
    ? `${subject(alone)} no group for ${labName(lab)}.`
    : `${labName(lab)} is group work, but has no groups.`;
  return [
    {
      kind: 'no-group',
      subjects: inLab(lab, alone),
      text,
      remedy: 'Students work alone unless you add them to groups.csv.',
    },
  ];
}

function missingRepositories(book: Book, lab: string): Gap[] {
  if (sourcesOf(book, lab).join() !== 'github') return [];
  // An early approval fetches one repository, and says nothing about the others.
  if (Date.parse(book.now) <= firstDueAt(book.course, lab) && book.searches.every((one) => one.lab !== lab))
    return [];
  const all = book.work
    .flatMap((work) => (work.lab === lab ? work.members.map((login) => ({ login, work })) : []))
    .filter(({ login }) => takesLab(book, lab, login));
  const open = all.filter(({ login }) => isBy(book.now, book.datesOf(login, lab).cutoff));
  const withoutRepository = open.filter(
    ({ login, work }) =>
      !hasRepository(book, work) &&
      book.assignedRepository(lab, work.owner) === undefined &&
      book.rowsOf(lab, work.owner).length === 0 &&
      !book
        .searchesOf(lab, work.owner)
        .flatMap(({ findings }) => findings)
        .some(({ kind, name }) => isConfirmed(book, login, lab, `${kind} ${name}`)),
  );
  const withState = (state: ReturnType<typeof accessOf>): typeof open =>
    open.filter(
      ({ login, work }) =>
        accessOf(book, work, login) === state && !isConfirmed(book, login, lab, 'invitation'),
    );
  const toInvite = (kind: Gap['kind'], who: typeof open, what: string): Gap[] => {
    const text = `${subject(who)} ${what} for ${labName(lab)}.`;
    const remedy = 'Create the missing repositories and invitations:';
    return who.length === 0
      ? []
      : [{ kind, subjects: inLab(lab, who), text, remedy, step: { type: 'invite', lab } }];
  };
  const late = open.flatMap(({ login, work }): Gap | [] => {
    const start = lateStart(book, lab, login);
    if (start === undefined || book.rowsOf(lab, work.owner).length > 0) return [];
    if (isConfirmed(book, login, lab, 'late-repository')) return [];
    return {
      kind: 'late-start',
      subjects: inLab(lab, [{ login }]),
      text: `${login} had no repository for ${labName(lab)} until ${dayCount(start.days)} after the deadline.`,
      remedy: 'Grant an extension, or the work will be held back until you decide:',
      step: { type: 'extension', lab, name: login, values: { reason: 'Joined late' } },
    };
  });
  return [
    ...toInvite('no-repository', withoutRepository, 'no repository'),
    ...toInvite('no-access', withState('none'), 'no access to their repository'),
    ...toInvite('no-access', withState('expired'), 'an expired invitation'),
    ...late,
  ];
}

function strayHolders(book: Book): Gap[] {
  return strayAccess(book).map(({ repository, holder: { login, grantedAt }, hasMovedOn }) => ({
    kind: 'stray-access',
    subjects: [`${repository} ${login}`],
    text: `${login} has access to ${repository}, which is not theirs.`,
    remedy: grantedAt
      ? `Correct the roster or groups.csv, or agree when \`${hasMovedOn ? 'deadline' : 'repositories create'}\` offers to withdraw it.`
      : 'Correct the roster or groups.csv, or remove the access on GitHub. List staff in the roster, with `ta` in a column `role`.',
  }));
}

export interface Withdrawal extends Step, StrayAccess {}

/**
 * The tool withdraws only access that it gave. `--yes` must not turn a mistake in a table into lost access, so unless the command
 * `isAttended`, the student must also have left or have another repository.
 */
export function toWithdraw(book: Book, isAttended = false): Withdrawal[] {
  return strayAccess(book)
    .filter(({ holder, hasMovedOn }) => holder.grantedAt !== undefined && (hasMovedOn || isAttended))
    .map((access) => {
      const { lab, owner } =
        book.searches.findLast((one) => one.repository?.name === access.repository) ?? {};
      return { ...stepOf('withdraw', lab, [{ login: access.holder.login, owner }]), ...access };
    });
}

function takesLab(book: Book, lab: string, login: string): boolean {
  return (
    !book.exemptions.some((row) => row.lab === lab && row.login === login) &&
    !hasAdjustment(book, lab, login, 'carried-over')
  );
}

function inLab(lab: string, students: readonly { readonly login: string }[]): string[] {
  return students.map(({ login }) => `${lab} ${login}`);
}

/** `ann has`, or `ann, bob have`. */
function subject(students: readonly { readonly login: string }[]): string {
  return `${students.map(({ login }) => login).join(', ')} ${students.length === 1 ? 'has' : 'have'}`;
}
