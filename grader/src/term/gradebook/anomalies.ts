import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../../course/policy/course.ts';
import { plainTime } from '../../course/policy/dates.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import type { LabStanding } from '../../course/policy/standing.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { type ApprovalDoubt, approvalDoubts } from './approval-review.ts';
import type { Finding } from './collected.ts';
import { loginsOf } from './enrollment.ts';
import type { Facts } from './facts.ts';
import { lateFailures } from './late-failure.ts';
import { byLogin, byOwner, once } from './lookup.ts';
import { releaseFor } from './releases.ts';
import { hiddenViolations, idleLifts, type SafetyAnomaly } from './safety-review.ts';
import { changesSince, releasedScore } from './score.ts';
import type { SubmissionRow } from './submissions.ts';
import type { OwnerWork } from './work.ts';

/** A reason to doubt a student's grade in a lab, which only staff can settle. */
export interface Anomaly {
  readonly kind:
    | Finding['kind']
    | SafetyAnomaly['kind']
    | ApprovalDoubt['kind']
    | 'not-collected'
    | 'late-failure'
    | 'group-changed'
    | 'renamed-login'
    | 'possible-rename'
    | 'vanished-score'
    | 'idle-extension'
    | 'distant-extension';
  /** Identifies it in `confirmations.csv`, so that a confirmation doesn't cover later anomalies. */
  readonly key: string;
  /** Whether it holds back the release. */
  readonly isBlocking: boolean;
  /** The problem and its remedy. */
  readonly text: string;
  /** The check whose run shows it. */
  readonly check?: string;
}

/** One lab of one student. */
interface Case {
  readonly login: string;
  readonly standing: LabStanding;
  readonly work: OwnerWork;
  readonly rows: readonly SubmissionRow[];
  readonly hasWork: boolean;
}
type Rule = (one: Case) => Anomaly[];

/** Returns a function that lists a student's anomalies in a lab, without the confirmed ones. */
export function anomaliesIn(
  facts: Facts,
  rowsOf: (lab: string, owner: string) => readonly SubmissionRow[],
): (login: string, standing: LabStanding, work: OwnerWork) => Anomaly[] {
  const rules = [logins, lateness, groups, repositories, vanishedScores, extensions, safety].map((rule) =>
    rule(facts),
  );
  const evenIfExempt = approvals(facts);
  const confirmationsOf = byLogin(facts.confirmations);
  return (login, standing, work) => {
    const { lab } = standing;
    const rows = rowsOf(lab, work.owner);
    const hasWork = rows.length + standing.submissions.length > 0;
    const open = [...(standing.exemption === undefined ? rules : []), evenIfExempt]
      .flatMap((rule) => rule({ login, standing, work, rows, hasWork }))
      .filter(({ key }) => !confirmationsOf(login).some((one) => one.lab === lab && one.anomaly === key));
    if (open.length === 0) return open;
    // A score that is already released stays so.
    const release = releaseFor(facts.releases, lab, login);
    const isReleased = release !== undefined && changesSince(release, login, standing).length === 0;
    return isReleased ? open.map((one) => ({ ...one, isBlocking: false })) : open;
  };
}

function anomaly(kind: Anomaly['kind'], subject: string, isBlocking: boolean, text: string): Anomaly {
  return { kind, key: `${kind} ${subject}`.trim(), isBlocking, text };
}

function approvals({ course }: Facts): Rule {
  return ({ standing }) =>
    approvalDoubts(course, standing).map(({ kind, subject, text }) => anomaly(kind, subject, false, text));
}

function safety({ course }: Facts): Rule {
  return ({ standing, work }) => [...hiddenViolations(course, standing, work), ...idleLifts(standing)];
}

function lateness({ course }: Facts): Rule {
  return ({ standing, work }) => lateFailures(course, standing, work);
}

/** Whether a push whose commit is gone could count instead of the student's other work. */
function couldCount(
  course: DatedCourse,
  { dueDates: { cutoff }, choice }: LabStanding,
  rows: readonly SubmissionRow[],
  at: string | undefined,
): boolean {
  if (choice !== undefined) return false;
  if (at === undefined) return course.counts === 'best';
  if (!isBy(at, cutoff)) return false;
  if (course.counts === 'best') return true;
  const later = rows.filter(({ submittedAt = '' }) => Date.parse(submittedAt) >= Date.parse(at));
  return later.length > 0 && !later.some(({ submittedAt }) => isBy(submittedAt, cutoff));
}

function repositories({ course, searches, enrollment }: Facts): Rule {
  const searchesOf = byOwner(searches);
  const collectedLabs = new Set(searches.map(({ lab }) => lab));
  return ({ login, standing, work: { lab, owner }, rows, hasWork }) => {
    const [search] = searchesOf(lab, owner);
    if (search === undefined) {
      if (hasWork || !collectedLabs.has(lab)) return [];
      return [
        anomaly(
          'not-collected',
          '',
          true,
          `added after the lab was collected; run \`npm run collect -- --lab ${lab.slice(3)}\``,
        ),
      ];
    }
    const assign = (name: string): string =>
      `add "${lab},${owner},${name}" to repositories.csv (lab,owner,repository) and collect again`;
    return search.findings.flatMap((finding): Anomaly[] => {
      const { kind, name } = finding;
      switch (kind) {
        case 'missing-repository':
          // Staff have entered work that was submitted in another way.
          if (hasWork && search.repository === undefined) return [];
          return [
            anomaly(
              kind,
              name,
              true,
              `found no repository ${name}; if it has another name, ${assign('NAME')}; otherwise, confirm the grade`,
            ),
          ];
        case 'unfetchable':
          return [
            anomaly(
              kind,
              name,
              true,
              `${name} can't be fetched; check the token's access to it, and collect again`,
            ),
          ];
        case 'second-repository':
          return [
            anomaly(
              kind,
              `${name} ${finding.commit}`,
              true,
              `the repository ${name} has work that was not collected; to count it, ${assign(name)}; otherwise, confirm the grade`,
            ),
          ];
        case 'other-branch': {
          const { commit, clone, pushedAt = 'TIME' } = finding;
          if (rows.some((row) => row.commit === commit)) return [];
          return [
            anomaly(
              kind,
              commit,
              !hasWork,
              `the branch ${name} has work that is not on the default branch; to count it, add "${lab},${owner},${clone},${commit},${pushedAt},staff,0" to submissions.csv; otherwise, confirm the grade`,
            ),
          ];
        }
        case 'lost-push':
          if (hasWork && !couldCount(course, standing, rows, finding.pushedAt)) return [];
          return [
            anomaly(
              kind,
              name,
              true,
              `a force push removed commit ${name.slice(0, 12)}, which may have had work; have it pushed again, or confirm the grade`,
            ),
          ];
        case 'wrong-folder':
          if (hasWork) return [];
          return [
            anomaly(
              kind,
              name,
              true,
              `${name} may be work outside ${finding.expected}; have it moved there, or add a copy to submissions.csv as a plain folder; otherwise, confirm the grade`,
            ),
          ];
        default: {
          if (enrollment.loginNow(name) !== login.toLowerCase()) return [];
          const text = finding.isExpired
            ? `the invitation of ${login} has expired; send a new one with \`npm run repositories -- create --lab ${lab.slice(3)}\``
            : `${login} has not accepted the invitation to the repository; send a reminder`;
          return [anomaly(kind, '', !hasWork, `${text} and collect again, or confirm the grade`)];
        }
      }
    });
  };
}

function groups({ searches, enrollment, isOwner }: Facts): Rule {
  const searchesOf = byOwner(searches);
  const authoredBy = byLogin(
    searches.flatMap((search) =>
      search.authors.map((login) => ({ login: enrollment.loginNow(login), search })),
    ),
  );
  return ({ login, work: { lab, owner } }) => {
    // If the repository was renamed with its group, no work is lost.
    const id = searchesOf(lab, owner)[0]?.repository?.id;
    const others = authoredBy(login.toLowerCase())
      .filter(({ search }) => id === undefined || search.repository?.id !== id)
      .filter(({ search }) => search.lab === lab && search.owner.toLowerCase() !== owner.toLowerCase())
      .map(({ search }) => search.owner);
    return [...new Set(others)].map((other) => {
      const remedy = isOwner(lab, other)
        ? 'correct groups.csv'
        : `to count it, add "${other},${owner}" to renames.csv (old,new)`;
      return anomaly(
        'group-changed',
        `${other} ${owner}`,
        true,
        `the group of ${login} has changed, so the work of ${other} no longer counts; ${remedy}, or confirm the grade`,
      );
    });
  };
}

function logins({ collected: { accounts }, enrollment, releases, formerRows, searches }: Facts): Rule {
  const accountsOf = byLogin(accounts);
  const rosters = once(() => releases.map((release) => new Set(loginsOf(release))));
  // Logins that disappeared without an explanation, with something that affects a grade.
  const gone = [
    ...new Set([
      ...formerRows.map(({ login }) => login),
      ...searches.flatMap(({ authors }) => authors),
      ...releases.flatMap(({ scores = {} }) =>
        Object.keys(scores).filter((login) => scores[login]?.points !== undefined),
      ),
    ]),
  ].filter((login) => !enrollment.byLogin.has(login) && !enrollment.left.has(login));
  return ({ login }) => {
    const own = login.toLowerCase();
    const student = enrollment.byLogin.get(own);
    const [account] = accountsOf(own);
    const found = gone.flatMap((old): Anomaly[] => {
      const [before] = accountsOf(old);
      const field = (['studentId', 'email'] as const).find((name) => before?.[name] && student?.[name]);
      if (field !== undefined) {
        if (before?.[field] !== student?.[field]) return [];
        return [
          anomaly(
            'possible-rename',
            old,
            true,
            `${login} had the login ${old}, whose work and rows no longer count; add "${old},${login}" to renames.csv (old,new), or ${old} to left.csv (login)`,
          ),
        ];
      }
      if (before?.id !== undefined && account?.id !== undefined) return [];
      const withOld = rosters().filter((roster) => roster.has(old));
      if (withOld.length === 0 || withOld.some((roster) => roster.has(own))) return [];
      // The other login may be another student's, and this text is part of a student's export.
      return [
        anomaly(
          'possible-rename',
          '',
          true,
          `${login} is new in the roster, and another login is gone; add "OLD,${login}" to renames.csv (old,new) if it is the same student, or the other login to left.csv (login)`,
        ),
      ];
    });
    const { renamedTo } = account ?? {};
    if (renamedTo !== undefined)
      found.push(
        anomaly(
          'renamed-login',
          renamedTo,
          false,
          `${login} is now ${renamedTo} on GitHub; change the login in roster.csv`,
        ),
      );
    return [...new Map(found.map((one) => [one.key, one])).values()];
  };
}

function vanishedScores({ releases }: Facts): Rule {
  return ({ login, standing, work }) => {
    if (standing.counted.submission !== undefined) return [];
    const isPending = work.ungraded.some(
      ({ submittedAt }) =>
        submittedAt === undefined || Temporal.Instant.compare(submittedAt, standing.dueDates.cutoff) <= 0,
    );
    const release = releaseFor(releases, standing.lab, login);
    const points = release?.scores?.[login.toLowerCase()]?.points;
    if (isPending || release === undefined || points === undefined) return [];
    // Points can come from an adjustment alone. Old releases don't say so.
    const hadResult =
      release.results === undefined
        ? releasedScore(standing).points === undefined
        : Object.hasOwn(release.results, login.toLowerCase());
    if (!hadResult) return [];
    return [
      anomaly(
        'vanished-score',
        points,
        true,
        `${points} points were released, but no submission counts now; undo the change to groups, extensions or submissions, add a renamed group to renames.csv (old,new), or confirm the grade`,
      ),
    ];
  };
}

function extensions({ course, extensions: all }: Facts): Rule {
  const extensionsOf = byLogin(all);
  const plausibleEnd = once(() => Temporal.PlainDateTime.from(course.lastDay).add({ months: 6 }).toString());
  return ({ login, standing: { lab, dueDates, daysLate, counted }, work }) => {
    const own = extensionsOf(login).filter((one) => one.lab === lab);
    const { extension: used, deadline } = dueDates;
    const usedIndex = own.findIndex(({ source }) => source === used?.source);
    const usual = course.labs.find(({ id }) => id === lab)?.deadline ?? '';
    return own.flatMap(({ until, source }, index): Anomaly[] => {
      const subject = `${source}: the extension until ${plainTime(until)}`;
      if (until > plausibleEnd())
        return [
          anomaly(
            'distant-extension',
            until,
            false,
            `${subject} ends long after the course; correct its date, or confirm the grade`,
          ),
        ];
      // It is normal that a later row extends an extension.
      if (until > usual && (index <= usedIndex || until === used?.until)) return [];
      // A later push may count with the extension that was meant.
      const end =
        course.counts === 'best' ? lastInstant(deadline, course.slipDays.graceMinutes) : dueDates.cutoff;
      const hasLaterPush = work.pushes.some(({ submittedAt: at }) => at !== undefined && !isBy(at, end));
      const isCostly = used === undefined && (daysLate > 0 || counted.tooLate.length > 0 || hasLaterPush);
      const cause = used === undefined ? 'the deadline is' : `${used.source} lasts until`;
      return [
        anomaly(
          'idle-extension',
          until,
          isCostly,
          `${subject} has no effect, because ${cause} ${plainTime(deadline.local)}; correct or delete the row`,
        ),
      ];
    });
  };
}
