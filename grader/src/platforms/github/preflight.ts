import { manualPage } from '../../course/command-line.ts';
import { formatCount } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { GitHub } from './client.ts';

interface Preflight {
  /** What staff should know, though the command can run. */
  readonly notes: readonly string[];
  /** Whether private repositories can be protected. Undefined if GitHub doesn't show the plan. */
  readonly hasRulesets: boolean | undefined;
  readonly plan: string | undefined;
}

/** The Actions minutes that each plan includes in a month. */
const MINUTES = { free: 2000, team: 3000, enterprise: 50_000 } as const;

const SET_BASE_PERMISSION = `Settings > Member privileges > Base permissions must be "No permission"`;
const READ_SETTINGS =
  "Use an owner's token with the scope `admin:org`, or with read access to the organization's Administration.";

/**
 * Checks what GitHub shows of the token and the organization, without changing anything. Throws one `UsageError` with all reasons
 * why repositories for the students with `logins` can't be created, or aren't known to be private.
 */
export async function preflight(
  github: GitHub,
  org: string,
  logins: readonly string[],
  createsAny: () => Promise<boolean>,
): Promise<Preflight> {
  const { scopes, plan, default_repository_permission: base, ...settings } = await github.settings(org);
  const membership = await github.membership(org);
  const problems: string[] = [];
  const notes: string[] = [];

  for (const scope of ['repo', 'workflow'])
    if (scopes?.includes(scope) === false)
      problems.push(
        `The token in $GITHUB_TOKEN lacks the scope \`${scope}\`. Add it in the token's settings.`,
      );
  // GitHub documents this need, but may not enforce it. The wider scopes include it.
  const lacksReadOrg =
    scopes?.some((scope) => ['read:org', 'write:org', 'admin:org'].includes(scope)) === false;
  if (lacksReadOrg)
    notes.push(
      "The token lacks the scope `read:org`, so GitHub may not show who has access. Add it in the token's settings.",
    );
  if (membership?.state === 'pending') problems.push(`Your invitation to ${org} is still open. Accept it.`);
  if (membership?.role === 'member' && settings.members_can_create_private_repositories === false)
    problems.push(`Only owners of ${org} can create private repositories. Use an owner's token.`);

  if (base !== 'none') {
    // Anyone else gets only the public members, which proves nothing.
    const seesMembers = membership?.state === 'active' && !lacksReadOrg;
    const members = seesMembers ? await github.members(org) : undefined;
    const isStudent = new Set(logins.map((login) => login.toLowerCase()));
    const student = members?.find(({ login }) => isStudent.has(login.toLowerCase()));
    const risk = base
      ? `The base permission of ${org} is "${base}", so its members can read all students' work and feedback.`
      : `The token can't read the base permission of ${org}, which may let its members read all students' work and feedback.`;
    const fix = base ? `${SET_BASE_PERMISSION}.` : READ_SETTINGS;
    // Renewing an invitation lets no one read more than before.
    if (!base && !(await createsAny())) notes.push(`${risk} ${fix}`);
    else if (members === undefined) problems.push(`${risk} The token can't list the members. ${fix}`);
    else if (student) problems.push(`${risk} The student ${student.login} is a member. ${fix}`);
    else notes.push(`${risk} No student is a member. Before one joins, ${SET_BASE_PERMISSION}.`);
  }

  const hasRulesets = plan && plan.name !== 'free';
  if (hasRulesets === false) notes.push(unprotected(`${org} has the free plan`));
  else if (plan?.seats && plan.seats < logins.length)
    notes.push(
      `The plan of ${org} has ${formatCount(plan.seats, 'seat')} for ${logins.length} students. Add seats if GitHub refuses invitations.`,
    );

  if (problems.length > 0) throw new UsageError([...problems, 'Nothing was changed.'].join('\n'));
  return { notes, hasRulesets, plan: plan?.name };
}

/** What the plan's Actions minutes cover. GitHub rounds each job up to a minute. */
export function quotaNote(plan: string | undefined, studentCount: number): string {
  const [name, minutes] = Object.entries(MINUTES).find(([name]) => name === plan) ?? ['free', MINUTES.free];
  const pushes = formatCount(Math.floor(minutes / studentCount), 'push', 'pushes');
  return [
    `${name === plan ? 'Your' : "Your plan's quota is unknown. The"} ${name} plan has ${minutes.toLocaleString('en-US')} Actions minutes a month.`,
    `With ${formatCount(studentCount, 'student')}, that covers at most ${pushes} per student.`,
    `Then all runs stop, unless you set a budget: see ${manualPage('for-teachers/github.md')}.`,
  ].join(' ');
}

export function unprotected(reason: string): string {
  return `The repositories have no protection against force pushes (${reason}). Collect soon after each deadline.`;
}
