/** The basis of a form or printed command: a checksum of the work, and of the decisions on its matter, that its reader saw. */

import { commandLine } from '../../../course/command-line.ts';
import type { AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { notRevoked } from '../../../course/policy/adjustments.ts';
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { isCalled, sameName } from '../../names.ts';
import { subjectOf } from '../book/answers.ts';
import { resultName } from '../book/basis.ts';
import type { OwnerWork } from '../book/work.ts';
import type { LogLine } from '../tables/decision-log.ts';
import { folderName } from '../tables/submissions.ts';
import type { Step } from './action.ts';

interface Matter extends Pick<Step, 'values'> {
  readonly type: Step['type'] | 'approve';
}

interface Decided {
  readonly id: string;
  /** This author may have decided it from the same screen, so it doesn't outdate their other decisions. */
  readonly by?: string | undefined;
  /** The submission that it added. */
  readonly version?: string;
}

/** These judge the results, so even the first result of a known push outdates them. */
const JUDGING: readonly Matter['type'][] = ['choose', 'points', 'lift', 'approve'];

const TERMS: readonly AdjustmentKind[] = ['resit', 'late-registration', 'lift-limit'];

/** Undefined for actions that decide nothing about a student's lab. */
export function basisFor(work: OwnerWork, logins: readonly string[], matter: Matter): string | undefined {
  const decided = decisionsOn(work, logins, matter);
  if (decided === undefined) return undefined;
  const versions = versionsOf(work, []);
  const ungraded = versions.reduce(
    (bits, [, result], index) => (result ? bits : bits | (1n << BigInt(index))),
    0n,
  );
  return `b${checksumOf([logins.toSorted(), versions])}${checksumOfAll(decided)}${ungraded ? ungraded.toString(16) : ''}`;
}

/** For a step that names the owner of `work`, or one member. */
export function basisOfStep(work: OwnerWork, step: Step): string | undefined {
  const isNamed = (login: string): boolean =>
    isCalled(work.owner, step.name) || [login, `@${login}`].some((name) => sameName(name, step.name));
  return basisFor(work, work.members.filter(isNamed), step);
}

/**
 * Throws `UsageError` if a decision has a basis, and the facts are others now. `by` is for printed commands: their author can paste several
 * from one screen. A page has none, because it loads again after each decision.
 */
export function requireCurrent(
  work: OwnerWork,
  logins: readonly string[],
  matter: Matter,
  by?: string,
): void {
  const { basis } = matter.values;
  const decided = basis && decisionsOn(work, logins, matter);
  if (!decided) return;
  const [, ofWork, ofDecisions, bits] = /^b([0-9a-f]{6})([0-9a-f]{6})([0-9a-f]*)$/.exec(basis) ?? [];
  if (ofWork === undefined)
    throw new UsageError(`--basis "${basis}" is invalid. Copy the whole command, or leave --basis out.`);
  const isJudging = JUDGING.includes(matter.type);
  const ungraded = isJudging ? 0n : BigInt(`0x0${bits}`);
  const own = decided.filter((one) => by !== undefined && one.by === by);
  const since = [[], ...own.map((_, index) => own.slice(index))].find(
    (later) => checksumOfAll(decided.filter((one) => !later.includes(one))) === ofDecisions,
  );
  if (since === undefined) throw outdated(work, 'another decision on this matter was recorded');
  const added = versionsOf(work, []).flatMap(([id, result]) =>
    since.some(({ version }) => version === id) && !(isJudging && result) ? id : [],
  );
  const versions = versionsOf(work, added).map(([id, result], index) => [
    id,
    (ungraded >> BigInt(index)) & 1n ? '' : result,
  ]);
  if (checksumOf([logins.toSorted(), versions]) !== ofWork)
    throw outdated(work, 'the submissions, scores or members changed');
}

export function outdated({ owner, lab }: OwnerWork, what: string): UsageError {
  return new UsageError(
    `Nothing was changed: this decision about ${owner} in ${lab} is out of date, because ${what} after it was offered. Reload the page or run \`${commandLine('report')}\`, and decide again.`,
  );
}

/** Each push and its result, if it has one. Times that staff can enter are left out. */
function versionsOf({ rows, results }: OwnerWork, except: readonly string[]): [string, string][] {
  const pushes = rows.filter(({ commit, timeSource }) => commit !== '' && timeSource === 'push');
  const all = new Map([
    ...rows.map((row) => [versionOf(row), ''] as const),
    ...pushes.map(({ commit, submittedAt }) => [`~${commit} ${submittedAt}`, 'pushed'] as const),
    ...results.map((one) => [one.grading.commit ?? one.grading.folder ?? one.key, resultName(one)] as const),
  ]);
  return [...all].filter(([id]) => !except.includes(id)).sort(([a], [b]) => (a < b ? -1 : 1));
}

function versionOf({
  commit,
  repository = '',
}: {
  readonly commit?: string;
  readonly repository?: string;
}): string {
  return commit || folderName(repository);
}

/** Those with an author are in the order in which they were made. */
function decisionsOn(
  work: OwnerWork,
  logins: readonly string[],
  { type, values }: Matter,
): Decided[] | undefined {
  const { log, lines, adjustments, extensions, exemptions, choices, assigned } = work.historyOf(logins);
  const merged = (
    rows: readonly string[],
    isRelated?: (line: LogLine) => boolean,
    kinds: readonly AdjustmentKind[] = [],
  ): Decided[] => {
    const logged = lines
      .filter((line) => log.isActive(line) && (line.result !== undefined || isRelated?.(line)))
      .sort((a, b) => log.lines.indexOf(a) - log.lines.indexOf(b))
      .map(({ id, by, at, row, result }) => ({
        id,
        by,
        at,
        ...(result === 'none' && { version: versionOf(row) }),
      }));
    const adjusted = adjustments
      .filter(({ kind }) => kinds.includes(kind))
      .map((row) => {
        const isSeparate =
          ['points', 'revoke'].includes(row.kind) && !subjectOf(row)?.startsWith(`request${values.request}-`);
        return { id: row.id, at: row.at, by: isSeparate ? row.by : undefined };
      })
      .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
    return [
      ...rows.map((id) => ({ id })),
      ...[...logged, ...adjusted].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
    ];
  };
  switch (type) {
    case 'extension': {
      const named = values.remove ? values.until : values.replaces;
      return merged(
        extensions.flatMap(({ login, until }) => (!named || named === until ? `${login} ${until}` : [])),
      );
    }
    case 'exemption':
      return merged(exemptions.map(({ login }) => login));
    case 'choose':
      // A choice settles the work as it is worth today, so its terms must be those that were shown.
      return merged(
        [
          ...choices.map(({ owner, commit }) => `${owner} ${commit}`),
          ...extensions.map(({ login, until }) => `${login} ${until}`),
          ...work.rows.flatMap(({ timeSource, submittedAt = '' }) =>
            timeSource === 'staff' ? submittedAt : [],
          ),
          ...notRevoked(adjustments).flatMap(({ id, kind }) => (TERMS.includes(kind) ? id : [])),
        ],
        ({ keeps }) => keeps !== undefined,
      );
    case 'confirm':
      return merged([], ({ table }) => table === 'choices.csv');
    case 'repository':
      return merged(assigned.map(({ name }) => name));
    case 'time':
    case 'submission':
      return merged([], ({ table }) => table === 'submissions.csv');
    case 'revoke':
      return adjustments.some(({ id }) => id === values.id) ? merged([], undefined, [type]) : undefined;
    case 'points':
    case 'resit':
    case 'misconduct':
      return merged([], undefined, [type, 'revoke']);
    case 'lift':
      return merged([], undefined, ['lift-limit']);
    case 'approve':
      return merged([], undefined, ['approved', 'not-approved']);
    default:
      return undefined;
  }
}

function checksumOfAll(decided: readonly Decided[]): string {
  return checksumOf(decided.map(({ id }) => id).sort());
}

function checksumOf(value: unknown): string {
  return sha256(JSON.stringify(value)).slice(0, 6);
}
