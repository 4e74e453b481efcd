/**
 * GitHub notifies no one of a push, so news is a mention in one issue of the repository. It links to the page, and has no score.
 * GitHub promises mentions only to members of the organization, so the issue is also assigned to its readers.
 *
 * Each post ends with the stamps of its topics. They show what a run has posted, even if it was killed before it could record that.
 * The issue is kept closed, because collecting reads the issues of each repository that has open ones. Mentions still notify.
 */

import type { Book } from '../../term/gradebook/gradebook.ts';
import { sameName } from '../../term/names.ts';
import { lastStamps, stampOf } from '../../term/status/heard.ts';
import type { Audience, Topic } from '../../term/status/news.ts';
import { SCORES } from '../feedback/lab-pages.ts';
import { isEverStudent } from './accounts.ts';
import { Refused, unless } from './api.ts';
import type { Comment, GitHub, Issue, Repository } from './client.ts';
import { RULES } from './feedback-pages.ts';
import { newsLines } from './news-text.ts';

const TITLE = 'News about your labs';
const INTRODUCTION =
  "Later news comes in this issue too, although it is closed. Staff don't read replies here.";
const STAMPS = /<!-- lab-news ([^>]*) -->/;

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
  const logins = loginsOf(book, news);
  const create = (assignees: readonly string[]): Promise<Issue> =>
    github.createIssue(org, name, TITLE, `${text}\n\n${INTRODUCTION}`, findIssue, assignees);
  const issue = known ?? (await unlessUnassignable(name, create(logins))) ?? (await create([]));
  if (known && topics.length > 0) {
    const isAssigned = logins.every((login) => known.assignees?.some((one) => sameName(one.login, login)));
    if (!isAssigned) await unlessUnassignable(name, github.assignIssue(org, name, known.number, logins));
    await github.comment(org, name, known.number, text, async () => (await missingIn(known)).length === 0);
  }
  if (issue.state !== 'closed') await unless([403, 404, 410], github.closeIssue(org, name, issue.number));
  return topics.length > 0;
}

/** GitHub rejects the whole request if it can't assign one of the students. The mention must still be posted. */
async function unlessUnassignable<T>(repository: string, request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (!(error instanceof Refused) || error.status !== 422) throw error;
    console.log(`${repository}: can't assign the issue with the news, so it only mentions its readers`);
    return undefined;
  }
}

/** Today's logins on GitHub. A stranger may have taken over an earlier one. */
function loginsOf({ collected }: Book, { students }: Audience): string[] {
  return students.map(
    ({ student: { login } }) =>
      collected.accounts.find((one) => sameName(one.login, login))?.renamedTo ?? login,
  );
}

function formatNews(book: Book, news: Audience, pagesUrl: string): string {
  const { isPersonal, topics } = news;
  const pages = isPersonal
    ? [SCORES]
    : topics.map(({ lab, kind }) => (kind === 'deadline' ? RULES : `${lab}.md`));
  return [
    loginsOf(book, news)
      .map((login) => `@${login}`)
      .join(' '),
    newsLines(book, news).join('\n'),
    `See ${[...new Set(pages)].map((page) => `${pagesUrl}/${page}`).join(' and ')}`,
    `<!-- lab-news ${topics.map(stampOf).join(' ')} -->`,
  ].join('\n\n');
}
