import { join } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { GitError } from '../../git.ts';
import { formatCount } from '../../plain-text.ts';
import { type OwnerEntry, strayAccess, type Term, waitsForRules } from '../../term/gradebook/gradebook.ts';
import { homeOf, lacksAccess } from '../../term/status/personal/home.ts';
import { recordPublished } from '../../term/status/published.ts';
import { printNeed } from '../../term/status/staff/need.ts';
import {
  PERSONAL_FOLDER,
  requireUneditedPersonalFiles,
  writePersonalFiles,
} from '../feedback/personal-files.ts';
import { Refused } from './api.ts';
import type { Repositories, Repository } from './client.ts';
import { FEEDBACK_BRANCHES, pushPages } from './feedback-branch.ts';
import { feedbackPages } from './feedback-pages.ts';
import { locate } from './locate.ts';
import { type Delivery, notify } from './notify.ts';
import { type Access, type Organization, targetsOf } from './organization.ts';
import { postAnswers } from './post-answers.ts';
import { ofThisTerm } from './tenure.ts';
import { visibilityOf } from './visibility.ts';

const MAX_NAMED = 10;

/**
 * Publishes the pages of some labs, answers regrade requests, notifies students, and prints what happened. Returns the number of problems.
 * `unread`: the repositories whose access GitHub didn't show.
 */
export async function publishLabs(
  { github, token }: Access,
  organization: Organization,
  repositories: Repositories,
  term: Term,
  labs: readonly string[],
  isWanted: (owner: OwnerEntry) => boolean = () => true,
  unread: readonly string[] = [],
): Promise<number> {
  requireUneditedPersonalFiles(term.book, term.students);
  const deliveries: Delivery[] = [];
  const { organization: org, names } = organization;
  const homes = new Set(term.students.map((one) => homeOf(term.book, one)));
  const ready = labs.filter((lab) => !waitsForRules(term.book, lab));
  const stray = strayAccess(term.book);
  let [answerCount, problemCount, unreadCount] = [0, 0, 0];
  const reportIn = ({ name }: Repository, cause: string, problem: string): void => {
    problemCount++;
    printNeed(`publish ${name} ${cause}`, `${name}: ${problem}`);
  };
  // As when collecting, a repository may be found under a new name.
  const located = new Map<string, Repository | undefined>();
  for (const lab of labs)
    for (const { name, repository } of await locate(github, organization, repositories, term.book, lab))
      located.set(name, repository);
  const current = ofThisTerm(repositories, term.book);
  const found = ownersByRepository(term, names, (name) => current.get(name) ?? located.get(name));
  for (const [repository, all] of found) {
    const report = (cause: string, problem: string): void => reportIn(repository, cause, problem);
    const readers = new Set(all.flatMap(({ work }) => work.members));
    const owners = all
      .filter((one) => (ready.includes(one.work.lab) || homes.has(one.work)) && isWanted(one))
      .filter(({ work }) => {
        const others = [...readers].filter((login) => !work.members.includes(login));
        if (others.length > 0)
          report(
            'shared',
            `${work.lab} is not published, because ${others.join(', ')} can read it too; give the group its own name and repository`,
          );
        return others.length === 0;
      });
    const [first] = owners;
    if (first === undefined) continue;
    if (visibilityOf(repository) !== 'private') {
      report(
        'public',
        `not published, because it is ${visibilityOf(repository)}; make it private, and run \`${commandLine('deadline')}\``,
      );
      continue;
    }
    const outsiders = stray.flatMap((one) => (one.repository === repository.name ? one.holder.login : []));
    if (outsiders.length > 0 && owners.some(({ work }) => homes.has(work))) {
      report(
        'outsiders',
        `not published, because ${outsiders.join(', ')} could read scores.md; remove that access, and run \`${commandLine('deadline')}\``,
      );
      continue;
    }
    if (unread.includes(repository.name) && owners.some(({ work }) => homes.has(work))) {
      // The review of access has named the cause, once for all repositories.
      unreadCount++;
      continue;
    }
    try {
      const own = owners.map(({ work }) => work.lab);
      const pushed = pushPages(repository, token, (published) =>
        feedbackPages(term, own, first.work.owner, repository.html_url, published),
      );
      deliveries.push({ ...pushed, repository, owners });
      for (const owner of owners.filter(({ work }) => ready.includes(work.lab)))
        answerCount += await postAnswers(github, org, repository.name, term, owner);
    } catch (error) {
      if (!(error instanceof GitError || error instanceof Refused)) throw error;
      report('refused', `can't publish: ${error.message}`);
    }
  }
  recordPublished(
    term,
    deliveries.flatMap(({ owners }) => owners),
  );
  printUpdates(deliveries);
  if (unreadCount > 0)
    printNeed(
      'publish unread',
      `Nothing was published to ${formatCount(unreadCount, 'repository', 'repositories')}, because GitHub doesn't show who could read scores.md there.`,
    );
  writeUnjoined(term);
  writeUnreached(term, [...found.values()].flat());
  const open = term.book.regradeRequests.filter(({ lab }) => labs.includes(lab));
  if (open.length > 0)
    console.log(`${answerCount} of ${formatCount(open.length, 'regrade request')} answered`);
  // GitHub's limits can delay these for an hour, so all pages come first.
  await notify(github, org, term, deliveries, reportIn);
  return problemCount + unreadCount;
}

function printUpdates(deliveries: readonly Delivery[]): void {
  const [usual, other] = FEEDBACK_BRANCHES;
  const updated = deliveries.filter(({ isChanged }) => isChanged);
  const otherCount = updated.filter(({ branch }) => branch === other).length;
  console.log(
    `${formatCount(updated.length, 'repository', 'repositories')} updated, ${deliveries.length - updated.length} unchanged`,
  );
  if (otherCount > 0)
    console.log(
      `In ${otherCount} of them, the feedback is on the branch ${other}, because ${usual} has other contents`,
    );
}

/** Staff get the name of each student who can't read her new page. */
function writeUnjoined({ book, students }: Term): void {
  const unjoined = students.filter((one) => {
    const home = homeOf(book, one);
    return home !== undefined && lacksAccess(book, one, home);
  });
  const logins = writePersonalFiles(book, unjoined);
  if (logins.length === 0) return;
  printNeed(
    `unjoined ${book.now}`,
    `scores.md and its news don't reach ${logins.join(', ')}: they have joined no individual repository.\nAsk them to accept their invitation, or send them their new pages from ${join(book.folder, PERSONAL_FOLDER)}.`,
  );
}

/** A personal page never goes to a group's repository. Collecting a later lab doesn't look for the student's own. */
function writeUnreached({ book, students }: Term, found: readonly OwnerEntry[]): void {
  const reached = new Set(
    found.flatMap(({ work, members }) => members.filter((one) => homeOf(book, one) === work)),
  );
  const logins = writePersonalFiles(
    book,
    students.filter((one) => !reached.has(one)),
  );
  if (logins.length === 0) return;
  const more = logins.length > MAX_NAMED ? ` and ${logins.length - MAX_NAMED} more` : '';
  const lab = book.course.labs.find(({ work }) => work === 'individual');
  const why = lab
    ? `found no repository for ${lab.id}. To look for it, run \`${commandLine('collect', `--lab ${labNumber(lab.id)}`)}\``
    : 'the course has only group repositories';
  printNeed(
    `send-pages ${book.now}`,
    `scores.md is not published to ${logins.slice(0, MAX_NAMED).join(', ')}${more}: ${why}.\nSend them their new pages from ${join(book.folder, PERSONAL_FOLDER)}.`,
  );
}

/** The work of all labs in each repository. If its name doesn't contain the lab, different students can use it for different labs. */
function ownersByRepository(
  { book, labs }: Term,
  names: string,
  find: (name: string) => Repository | undefined,
): Map<Repository, OwnerEntry[]> {
  const found = new Map<Repository, OwnerEntry[]>();
  for (const lab of labs) {
    const entries = new Map(lab.owners.map((one) => [one.work.owner, one]));
    for (const target of targetsOf(book, [lab.id], names)) {
      const repository = find(target.name);
      const entry = entries.get(target.owner);
      if (repository !== undefined && entry !== undefined)
        found.set(repository, [...(found.get(repository) ?? []), entry]);
    }
  }
  return found;
}
