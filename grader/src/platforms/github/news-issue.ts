/**
 * GitHub notifies no one of a push, so news is a mention in one issue of the repository. It links to the page, and has no result.
 *
 * Each post ends with the stamps of its topics. They show what a run has posted, even if it was killed before it could record that.
 * The issue is kept closed, because collecting reads the issues of each repository that has open ones. Mentions still notify.
 */

import { labName } from '../../course/policy/lab-id.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import { sameName } from '../../term/names.ts';
import { lastStamps, stampOf } from '../../term/status/heard.ts';
import type { Audience, Topic } from '../../term/status/news.ts';
import { formatMoment } from '../../term/status/next-step.ts';
import { SCORES } from '../feedback/lab-pages.ts';
import { isEverStudent } from './accounts.ts';
import { Refused, unless } from './api.ts';
import type { Comment, GitHub, Issue, Repository } from './client.ts';
import { RULES } from './feedback-pages.ts';

const TITLE = 'News about your labs';
const INTRODUCTION =
  "Later news comes in this issue too, although it is closed. Staff don't read replies here.";
const STAMPS = /<!-- lab-news ([^>]*) -->/;

const TEXTS: Readonly<Record<Topic['kind'], string>> = {
  verdict: 'you have a new verdict',
  score: 'you have a new score',
  release: 'you have a new score',
  deadline: 'your deadline has changed',
  hold: "your work isn't graded until you fix a problem",
  'last-chance': 'your last chance to push ends',
};

/** Students can copy the stamps, but not the author. The token's own account is staff, even if the roster has it. */
export async function isNews(github: GitHub, book: Book, { body, user }: Issue | Comment): Promise<boolean> {
  if (!user || !STAMPS.test(body ?? '')) return false;
  return !isEverStudent(book, user) || sameName((await github.viewer())?.login ?? '', user.login);
}

/** Posts the topics that the issue doesn't have yet. Returns false if there are none. The pages must be on `branch` already. */
export async function postNews(
  github: GitHub,
  org: string,
  { name, html_url: url, has_issues: hasIssues }: Repository,
  branch: string,
  book: Book,
  news: Audience,
): Promise<boolean> {
  if (hasIssues === false)
    throw new Refused("Issues are turned off. Turn them on in the repository's settings.", 410, 'Gone');
  const ours = async <T extends Issue | Comment>(posts: readonly T[]): Promise<T[]> => {
    const found: T[] = [];
    for (const post of posts) if (await isNews(github, book, post)) found.push(post);
    return found;
  };
  const findIssue = async () => (await ours(await github.issues(org, name, 'all'))).at(-1);
  const missingIn = async (issue: Issue | undefined): Promise<Topic[]> => {
    const posts = issue ? [issue, ...(await ours(await github.comments(org, name, issue.number)))] : [];
    const posted = lastStamps(posts.flatMap(({ body }) => STAMPS.exec(body ?? '')?.[1]?.split(' ') ?? []));
    return news.topics.filter((one) => !posted.includes(stampOf(one)));
  };

  const known = await findIssue();
  const topics = await missingIn(known);
  const text = formatNews(book, { ...news, topics }, `${url}/blob/${branch}`);
  const issue =
    known ?? (await github.createIssue(org, name, TITLE, `${text}\n\n${INTRODUCTION}`, findIssue));
  if (known && topics.length > 0)
    await github.comment(org, name, known.number, text, async () => (await missingIn(known)).length === 0);
  if (issue.state !== 'closed') await unless([403, 404, 410], github.closeIssue(org, name, issue.number));
  return topics.length > 0;
}

function formatNews(
  { collected, course }: Book,
  { students, isPersonal, topics }: Audience,
  pagesUrl: string,
): string {
  // A stranger may have taken over an earlier login.
  const mentions = students.map(
    ({ student: { login } }) =>
      `@${collected.accounts.find((one) => sameName(one.login, login))?.renamedTo ?? login}`,
  );
  // A score includes its verdict.
  const isImplied = ({ lab, kind }: Topic): boolean =>
    (kind === 'verdict' || kind === 'release') &&
    topics.some((one) => one.lab === lab && one.kind === 'score');
  const lines = topics
    .filter((one) => !isImplied(one))
    .map(({ lab, kind, until }) => {
      const when = until === undefined ? '' : ` on ${formatMoment(until, course.timeZone)}`;
      return `- ${labName(lab)}: ${TEXTS[kind]}${when}.`;
    });
  const pages = isPersonal
    ? [SCORES]
    : topics.map(({ lab, kind }) => (kind === 'deadline' ? RULES : `${lab}.md`));
  return [
    mentions.join(' '),
    lines.join('\n'),
    `See ${[...new Set(pages)].map((page) => `${pagesUrl}/${page}`).join(' and ')}`,
    `<!-- lab-news ${topics.map(stampOf).join(' ')} -->`,
  ].join('\n\n');
}
