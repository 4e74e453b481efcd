import type { Book } from '../../term/gradebook/book/book.ts';
import { type RegradeRequest, readRegradeRequests } from '../../term/gradebook/tables/regrades.ts';
import { type GitHub, type Issue, REGRADE, type Repository } from './client.ts';
import { isNews } from './news-issue.ts';
import { type Organization, targetsOf } from './organization.ts';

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
  const issues: Issue[] = [];
  for (const issue of await github.issues(organization, repository.name, 'open'))
    if (!(await isNews(github, book, issue))) issues.push(issue);
  return issues.flatMap((issue) => {
    const request = parseRequest(issue, owner);
    if (request === undefined) return [];
    const actual = request.lab === lab ? lab : labOf(book, names, request, lab);
    if (actual === lab) return [{ ...request, lab }];
    console.log(
      `${owner}: regrade request #${request.issue} is about ${actual}; collect that lab to answer it`,
    );
    return [];
  });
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
