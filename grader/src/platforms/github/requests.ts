import {
  answersTo,
  type Book,
  isSameRequest,
  type RegradeRequest,
  readRegradeRequests,
} from '../../term/gradebook/gradebook.ts';
import { sameName } from '../../term/names.ts';
import { type Comment, type GitHub, type Issue, REGRADE, type Repository } from './client.ts';
import { isNews } from './news-issue.ts';
import { type Organization, targetsOf } from './organization.ts';
import { isPosted } from './post-answers.ts';

/** GitHub writes each field of regrade.yml below its label. Only the last field can have several lines, or headings of its own. */
const FORM = /^### Lab\n+(.*)\n+### Check\n+(.*)\n+### .*\n?([\s\S]*)/m;

/** The open regrade requests for a lab in the repository of `owner`. */
export async function requestsIn(
  github: GitHub,
  { organization, names }: Organization,
  repository: Repository,
  book: Book,
  lab: string,
  owner: string,
): Promise<RegradeRequest[]> {
  if (repository.open_issues_count === 0) return [];
  const requests: RegradeRequest[] = [];
  for (const issue of await github.issues(organization, repository.name, 'open')) {
    const parsed = parseRequest(issue, owner);
    if (parsed === undefined || (await isNews(github, book, issue))) continue;
    const actual = parsed.lab === lab ? lab : labOf(book, names, parsed, lab);
    if (actual !== lab) {
      console.log(
        `${owner}: regrade request #${issue.number} is about ${actual}; collect that lab to answer it`,
      );
      continue;
    }
    const request = { ...parsed, lab };
    if (issue.state_reason === 'reopened')
      // The first collection decides, so that a new answer counts even if it has the words of an old one.
      request.reopenedAfter =
        book.regradeRequests.find((one) => isSameRequest(one, request))?.reopenedAfter ??
        postedAnswers(book, request, await github.comments(organization, repository.name, issue.number));
    requests.push(request);
  }
  return requests;
}

/** The ids of the adjustments that the comments have as answers. */
function postedAnswers(book: Book, request: RegradeRequest, comments: readonly Comment[]): string[] {
  return book.work
    .filter(({ lab, owner }) => lab === request.lab && sameName(owner, request.owner))
    .flatMap((work) => answersTo(book, work, request))
    .filter((answer) => isPosted(answer, comments))
    .flatMap(({ ids }) => ids);
}

/** The lab in the form counts only if the repository contains it. */
function labOf(
  book: Book,
  names: string,
  { lab: named, owner, url }: RegradeRequest,
  collected: string,
): string {
  const targets = targetsOf(
    book,
    book.course.labs.map(({ id }) => id),
    names,
  );
  const labs = targets.find((one) => one.owner === owner && one.labs.includes(collected))?.labs ?? [];
  const stored = readRegradeRequests(book.folder).find((one) => one.url === url)?.lab;
  return [named, stored].find((lab) => lab !== undefined && labs.includes(lab)) ?? collected;
}

/** Undefined for other issues. GitHub drops the form's label if the repository doesn't have it. */
function parseRequest(issue: Issue, owner: string): RegradeRequest | undefined {
  const body = (issue.body ?? '').replace(/\r\n?/g, '\n');
  const form = FORM.exec(body);
  const isMarked = [issue.title, ...(issue.labels ?? [])].some((text) =>
    text.toLowerCase().includes(REGRADE),
  );
  if (form === null && !isMarked) return undefined;
  const [, lab = issue.title, check = '', reason = ''] = form ?? [];
  return {
    lab: `lab${/(?:^|lab)\W*0?(\d{1,3})\b/i.exec(lab)?.[1] ?? ''}`,
    owner,
    issue: issue.number,
    url: issue.html_url,
    by: issue.user?.login ?? owner,
    at: issue.created_at,
    check: check.trim(),
    reason: `${body.slice(0, form?.index)}${reason.trim()}`.trim() || issue.title,
  };
}
