import { courseRoot } from 'harness/runtime';
import { labFiles } from '../../../authoring/handout/lab-files.ts';
import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import type { Tree } from '../../../course/assignment-manifest.ts';
import { type Lab, readLabOf } from '../../../course/catalogue.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { withScratch } from '../../../files/scratch.ts';
import { toUtc } from '../../../files/times.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { findAccounts, requireListedAccounts } from '../../../platforms/github/accounts.ts';
import { Refused } from '../../../platforms/github/api.ts';
import type { Repository } from '../../../platforms/github/client.ts';
import { currentTargets } from '../../../platforms/github/current-targets.ts';
import { followRenames } from '../../../platforms/github/locate.ts';
import {
  chooseOrganization,
  connect,
  type OrganizationOptions,
  rememberOrganization,
} from '../../../platforms/github/organization.ts';
import { preflight, quotaNote } from '../../../platforms/github/preflight.ts';
import { recordGrant, reviewAccess, withdrawAccess } from '../../../platforms/github/roster/access.ts';
import {
  createRepository,
  type RepositoryChanges,
  updateRepository,
} from '../../../platforms/github/roster/repositories.ts';
import { ofThisTerm } from '../../../platforms/github/tenure.ts';
import { keepStarterCode } from '../../../submissions/starter-history.ts';
import {
  announceTermRules,
  type Book,
  changeFolder,
  type Member,
  openBook,
  privateFolderAt,
  readBook,
  recordSeen,
  requireCurrentTerm,
  storeCollected,
} from '../../../term/gradebook/gradebook.ts';
import {
  lacksGroups,
  missingGroups,
  rosterGaps,
  rosterLines,
  toWithdraw,
} from '../../../term/status/roster-gaps.ts';
import { UsageError } from '../../../usage-error.ts';
import { askInTerminal } from '../ask.ts';

interface RepositoriesOptions extends OrganizationOptions {
  readonly what: 'create' | 'update';
  readonly message?: string | undefined;
  readonly labs: readonly number[];
  readonly dryRun: boolean;
  readonly private?: string | undefined;
}

type Ask = (question: string) => Promise<boolean>;

/**
 * `npm run repositories`: creates or updates the repositories of all students or groups. `makeTree` makes the files of the assignment
 * repository for some labs. Returns the exit code: 1 if something is left to do.
 */
export async function repositoriesCommand(
  course: DatedCourse,
  options: RepositoriesOptions,
  makeTree: (labs: readonly Lab[]) => Promise<Tree>,
  variables?: Readonly<Record<string, string | undefined>>,
  ask: Ask | undefined = process.stdin.isTTY
    ? async (question) => (await askInTerminal(question)) === true
    : undefined,
): Promise<number> {
  const { what, labs, dryRun: isDryRun } = options;
  const folder = privateFolderAt(options.private);
  requireCurrentTerm(folder);
  requireListed(labs, announceTermRules(folder)?.course);
  const access = connect(variables);
  const organization = chooseOrganization(folder, options);
  const { organization: org } = organization;
  const ids = labs.map((number) => `lab${number}`);
  const book = readBook(folder, course);
  const existing = await access.github.repositories(org);
  const trees = new Map<string, Promise<Tree>>();
  const treeOf = (of: readonly string[]) => {
    const tree = trees.get(of.join()) ?? makeTree(of.map((id) => readLabOf(course, labNumber(id))));
    trees.set(of.join(), tree);
    return tree;
  };
  const accounts = await findAccounts(access.github, book);
  if (what === 'create') requireListedAccounts(book, accounts);
  const students = new Set(accounts.map(({ login, renamedTo }) => renamedTo?.toLowerCase() ?? login));
  const createsAny = async (): Promise<boolean> =>
    (await currentTargets(access.github, organization, existing, book, accounts, ids)).some(
      ({ name }) => !existing.has(name),
    );
  const checked =
    what === 'create' ? await preflight(access.github, org, [...students], createsAny) : undefined;
  const printed = new Set<string>();
  const printOnce = (notes: readonly string[] = []): void => {
    for (const note of notes) {
      if (!printed.has(note)) console.log(plainText(note));
      printed.add(note);
    }
  };
  printOnce(checked?.notes);
  // With the ids, later commands recognize a login that changes before the first collection.
  if (!isDryRun)
    storeCollected(folder, { accounts, searches: followRenames(book.collected.searches, existing) });
  const current = openBook(folder, course);
  const targets = await currentTargets(access.github, organization, existing, current, accounts, ids);
  // A repository without the lab in its name may exist only for an earlier lab.
  const isHandedOut = (lab: string): boolean =>
    organization.names.includes('{lab}')
      ? targets.some((one) => one.labs.includes(lab) && existing.has(one.name))
      : current.searches.some((one) => one.lab === lab && one.repository);
  if (what === 'create') {
    printOnce(whyGroupsAreUnused(current, ids).map((note) => `Note: ${note}`));
    for (const lab of ids) if (!isHandedOut(lab)) await checkGroups(current, lab, isDryRun, ask);
  }
  if (checked !== undefined && targets.some(({ name }) => !existing.has(name)))
    console.log(quotaNote(checked.plan, Math.max(1, students.size)));
  // Someone's work in skeletons/ stops the command before it changes anything.
  labFiles(
    courseRoot(),
    labs.map((number) => readLabOf(course, number).manifest),
  );
  // An assignment that can't be handed out must not leave an empty repository behind.
  if (what === 'create' && !isDryRun)
    for (const target of targets) if (!existing.has(target.name)) await treeOf(target.labs);
  rememberOrganization(folder, organization, existing.values());
  if (what === 'create' && !isDryRun)
    recordSeen(
      folder,
      ids.map((lab) => ({ lab, what: 'github' })),
    );
  if (!isDryRun)
    changeFolder(folder, () => {
      for (const number of labs) keepStarterCode(readLabOf(course, number), folder);
    });
  const record = (lab: string, owner: string, { name, id }: Repository, members: Member[]): void => {
    const [old = { authors: [], findings: [], isPending: true as const }] = current.searchesOf(lab, owner);
    storeCollected(folder, {
      searches: [{ ...old, lab, owner, names: organization.names, repository: { name, id }, members }],
    });
  };
  const job = {
    book: current,
    given: options,
    current: ofThisTerm(existing, current),
    record,
    recordGrant: (repository: Repository, login: string) => recordGrant(current, repository, login),
    ...access,
    org,
    isDryRun,
    existing,
    treeOf,
    date: toUtc(Date.now()),
    message: options.message,
    students,
    hasRulesets: checked?.hasRulesets,
    filled: [],
  };
  const run = { create: createRepository, update: updateRepository }[what];
  let [changedCount, problemCount] = [0, 0];
  await withScratch('repositories', async (scratch) => {
    for (const target of targets) {
      const { changes, problems, notes } = await run({ ...job, scratch }, target).catch(failedOutcome);
      printOnce(notes);
      if (changes.length > 0) console.log(`${target.name}: ${changes.join(', ')}`);
      for (const problem of problems) console.log(`${target.name}: needs attention: ${plainText(problem)}`);
      changedCount += changes.length > 0 ? 1 : 0;
      problemCount += problems.length > 0 ? 1 : 0;
    }
  });
  if (existing.size === 0) rememberOrganization(folder, organization, job.filled);
  const attention = problemCount === 0 ? '' : `; ${problemCount} need attention`;
  console.log(
    `${org}: ${formatCount(targets.length, 'repository', 'repositories')}, ${changedCount} ${isDryRun ? 'would change' : 'changed'}${attention}`,
  );
  if (what === 'update') return Number(problemCount > 0);
  if (!isDryRun) {
    const all = await access.github.repositories(org);
    const unread = await reviewAccess(access, organization, all, openBook(folder, course));
    const reviewed = openBook(folder, course);
    const steps = toWithdraw(reviewed, true).filter(({ repository }) => !unread.includes(repository));
    if (ask) problemCount += await withdrawAccess(access, organization, all, reviewed, steps, ask);
  }
  const gaps = rosterGaps(openBook(folder, course), options);
  for (const line of rosterLines(gaps)) console.log(line);
  return Number(problemCount > 0 || gaps.some(({ kind, keepsOpen }) => keepsOpen || kind === 'stray-access'));
}

/** Staff who see groups in the roster expect a repository for each. */
function whyGroupsAreUnused(book: Book, labs: readonly string[]): string[] {
  const { groups, otherGroupColumn } = book.roster;
  const individual = book.course.labs.filter(({ id, work }) => labs.includes(id) && work !== 'group');
  const notes = individual.length < labs.length ? book.groupNotes() : [];
  if (groups.size > 0)
    return [
      ...notes,
      ...individual.map(
        ({ id }) => `${id} is individual work in course.json, so the roster's groups are not used for it`,
      ),
    ];
  return otherGroupColumn !== undefined && labs.some((lab) => lacksGroups(book, lab))
    ? [`the roster's column ${otherGroupColumn} is not used for groups; name it Groups, or write groups.csv`]
    : [];
}

/** Throws `UsageError` before a group lab is first handed out to single students, unless that seems to be meant. */
async function checkGroups(book: Book, lab: string, isDryRun: boolean, ask: Ask | undefined): Promise<void> {
  const [gap] = missingGroups(book, lab);
  if (gap === undefined || book.groups.some((one) => one.lab === lab)) return;
  // Without a terminal, only a course that has no groups at all goes on.
  if (ask === undefined && book.groups.length === 0)
    console.log(`Without groups, each student gets a repository of their own for ${labName(lab)}.`);
  else if (isDryRun)
    console.log(`${gap.text} Without --dry-run, you must agree in a terminal that students work alone.`);
  else if (!(await ask?.(`${gap.text} Give each student a repository of their own?`)))
    throw new UsageError(
      `${gap.text} Nothing was created.\nAdd rows for ${lab} to groups.csv, or set its "work" to "individual" in course.json.`,
    );
}

/** The command continues with the other repositories. Repeating it does only what is left. */
function failedOutcome(error: unknown): RepositoryChanges {
  if (error instanceof UsageError && !(error instanceof Refused)) throw error;
  return { changes: [], problems: [error instanceof Error ? error.message : String(error)] };
}
