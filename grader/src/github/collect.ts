import type { Book } from '../gradebook/book.ts';
import { type RegradeRequest, writeRegradeRequests } from '../gradebook/regrades.ts';
import { addLines, type SubmissionLine } from '../grading/submissions-file.ts';
import type { Lab } from '../labs/catalogue.ts';
import { counted } from '../plain-text.ts';
import type { Repository } from './client.ts';
import { type Access, type Organization, targetsOf } from './organization.ts';
import { collectOne } from './pushes.ts';
import { requestsIn } from './requests.ts';

/**
 * Fetches the repositories of all students or groups of a lab. Updates `submissions.csv` and the regrade requests in the private
 * folder, and prints what staff should know. Returns whether a submission needs review.
 */
export async function collectLab(
  access: Access,
  organization: Organization,
  repositories: ReadonlyMap<string, Repository>,
  book: Book,
  lab: Lab,
): Promise<boolean> {
  const { organization: org, names } = organization;
  const { id } = lab.manifest;
  const privateFolder = book.folder;
  const lines: SubmissionLine[] = [];
  const requests: RegradeRequest[] = [];
  const missing: string[] = [];
  let needsReview = false;
  const targets = targetsOf(book, [id], names);
  for (const { name, owner } of targets) {
    const repository = repositories.get(name.toLowerCase());
    if (repository === undefined) {
      missing.push(name);
      continue;
    }
    const collected = await collectOne({ ...access, org, lab, book }, owner, repository);
    lines.push(...collected.lines);
    for (const note of collected.notes) console.log(note);
    needsReview ||= collected.needsReview;
    requests.push(...(await requestsIn(access.github, organization, repository, book, id, owner)));
  }
  addLines(privateFolder, lines);
  writeRegradeRequests(privateFolder, id, requests);
  if (missing.length > 0) {
    const more = missing.length > 3 ? ` and ${missing.length - 3} more` : '';
    console.log(`${org} has no repository ${missing.slice(0, 3).join(', ')}${more}`);
  }
  const submitted = new Set(lines.map(({ owner }) => owner)).size;
  console.log(
    `${id}: ${counted(lines.length, 'submission')} from ${submitted} of ${targets.length} students or groups`,
  );
  return needsReview;
}
