import type { Book } from '../gradebook/book.ts';
import type { RegradeRequest } from '../gradebook/regrades.ts';
import type { GitHub, Issue, Repository } from './client.ts';
import type { Organization } from './organization.ts';

/** The open regrade requests for a lab in the repository of `owner`. */
export async function requestsIn(
  github: GitHub,
  { organization }: Organization,
  repository: Repository,
  _book: Book,
  lab: string,
  owner: string,
): Promise<RegradeRequest[]> {
  const issues = await github.regradeRequests(organization, repository.name);
  return issues.map((issue) => requestOf(issue, lab, owner)).filter((one) => one.lab === lab);
}

/** GitHub writes each field of an issue form below its heading. The order is that of the template. */
function requestOf({ number, html_url: url, created_at: at, user, body }: Issue, lab: string, owner: string) {
  const fields = (body ?? '').split(/^### .*$/m).map((text) => text.trim());
  const [, ofLab = lab, check = '', reason = fields.join(' ')] = fields;
  return {
    ...{ lab: /^lab[1-9]$/.test(ofLab) ? ofLab : lab, owner, issue: number, url },
    ...{ by: user?.login ?? owner, at, check, reason },
  };
}
