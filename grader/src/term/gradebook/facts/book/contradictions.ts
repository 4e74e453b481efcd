/**
 * Notes about two sources of facts that disagree, where a fixed rule says which one counts. If a person has to decide that, it is a
 * finding in `cases/` instead. `tables/roster-groups.ts` compares the two sources of groups.
 */

import { inForce } from '../../../../course/policy/adjustments.ts';
import { groupBy } from '../../../lookup.ts';
import { isFromPlatform } from '../tables/push-history.ts';
import { isUpload, type SubmissionRow } from '../tables/submissions.ts';
import type { Facts } from './facts.ts';

export function contradictionsOf(facts: Facts, rows: readonly SubmissionRow[]): string[] {
  return [
    ...aboutEnrollment(facts),
    ...aboutAccounts(facts),
    ...aboutExemptions(facts),
    ...aboutWork(facts, rows),
  ];
}

function aboutEnrollment({ roster: { staff }, enrollment: { students, listedButLeft } }: Facts): string[] {
  return [
    ...listedButLeft
      .filter(({ login }) => !staff.includes(login.toLowerCase()))
      .map(
        ({ login, source }) =>
          `${source}: ${login} is also in left.csv, and so gets no grade; if the student is back, take back the withdrawal on the report's first page`,
      ),
    ...students
      .filter(({ login }) => staff.includes(login.toLowerCase()))
      .map(
        ({ login, source }) =>
          `${source}: ${login} has a staff role, but is graded until you add the login to left.csv`,
      ),
  ];
}

/** A stranger can take over a login that a student gave up. */
function aboutAccounts({ roster: { gitHubIds }, collected }: Facts): string[] {
  return collected.accounts.flatMap(({ login, id }) => {
    const listed = gitHubIds.get(login);
    return listed === undefined || id === undefined || listed === id
      ? []
      : `${login} has the github_id ${listed} in the roster, but ${id} on GitHub; the login counts, so check that it is still the student's`;
  });
}

function aboutExemptions({ exemptions, adjustments }: Facts): string[] {
  return exemptions.flatMap(({ lab, login }) =>
    inForce(adjustments.filter((row) => row.login === login))
      .filter((row) => row.lab === lab && row.kind === 'carried-over')
      .map(
        ({ source }) =>
          `${source}: ${login} has a carried-over score for ${lab}, but is also exempt from it; take back one of the two`,
      ),
  );
}

/** The note ends with a release that has seen all of the work. */
function aboutWork({ releases }: Facts, rows: readonly SubmissionRow[]): string[] {
  return [...groupBy(rows, ({ lab, owner }) => `${lab} ${owner.toLowerCase()}`).values()].flatMap((own) => {
    const [{ lab, owner }] = own;
    if (!own.some(isUpload) || !own.some((row) => isFromPlatform(row) && !isUpload(row))) return [];
    const release = releases.findLast((one) => one.lab === lab);
    const isNew =
      !release || own.some(({ submittedAt = '' }) => Date.parse(submittedAt) > Date.parse(release.at));
    return isNew
      ? `${owner} has work for ${lab} both on GitHub and in a download; all of it counts as submitted, each at its own time`
      : [];
  });
}
