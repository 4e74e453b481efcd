import { hasCommit } from '../../../../course/policy/limit.ts';
import { sha256 } from '../../../../files/hash.ts';
import {
  blamedPart,
  harmOfSearch,
  isAboutRequiredPart,
  isPublicFailure,
  isUnsafe,
  secretViolations,
  unlimitedHarm,
} from '../../../../judging/points/limit.ts';
import type { CheckResult, Result } from '../../../../judging/result/schema.ts';
import type { Book } from '../../facts/book/book.ts';
import { needsSearch } from '../../facts/results/conditions.ts';
import { ignoredPointsNotes, isCutByCap } from '../../grades/limit-text.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';

/** One check for each safety guarantee that only hidden checks, secret seeds or the longer search break. Those of required parts are first. */
export function unseenViolations(result: Result): CheckResult[] {
  const shown = result.checks.filter((check) => isUnsafe(check) && isPublicFailure(check, result.seed));
  const rank = (check: CheckResult): number => Number(isOptional(result, check));
  // A violation in an optional part says nothing about the required ones.
  return [...secretViolations(result), ...harmOfSearch(result)]
    .sort((a, b) => rank(a) - rank(b))
    .filter(
      (check, index, all) =>
        ![...shown, ...all.slice(0, index)].some(
          (other) =>
            other.failure?.guarantee?.id === check.failure?.guarantee?.id && rank(other) <= rank(check),
        ),
    );
}

function isOptional(result: Result, check: CheckResult): boolean {
  // Confirmations of other violations were stored without this distinction.
  const isBlamed = isOfSearch(result, check) && blamedPart(check) !== undefined;
  return isBlamed || !isAboutRequiredPart(check, result);
}

function isOfSearch({ extra }: Result, check: CheckResult): boolean {
  return extra?.failures.some(({ failure }) => failure === check.failure) === true;
}

/** Where the page of a submission shows one of its `unseenViolations`. Its check may have another failure too. */
export function anchorOf(result: Result, check: CheckResult): string {
  return isOfSearch(result, check) ? `search-${check.id}` : check.id;
}

/** A violation that the student couldn't see. Its key and text are part of the student's export, so they say nothing about the run. */
export function hiddenViolations({ assessment, work, graded }: StudentLab): Found[] {
  if (graded === undefined) return [];
  const { result, grading } = graded;
  const checks = unseenViolations(result);
  const [check] = checks;
  if (check === undefined) return [];
  // A confirmation survives grading again, but covers neither other code nor another guarantee.
  const guarantees = checks.map((one) => `${one.failure?.guarantee?.id} ${isOptional(result, one)}`).sort();
  const covered = JSON.stringify([grading.hashes.syntax ?? grading.hashes.files, guarantees]);
  const finder = isOfSearch(result, check)
    ? 'the longer search'
    : check.hidden
      ? 'a hidden check'
      : 'a secret seed';
  return [
    {
      kind: 'hidden-violation',
      subject: sha256(covered).slice(0, 12),
      category: assessment.line.passed ? undefined : 'note',
      text: `only ${finder} finds a safety violation in the code of ${work.owner} (“${check.title}”)`,
      check: anchorOf(result, check),
    },
  ];
}

/** Another submission counts than when the lab was graded, or the search was stopped. */
export function missingSearches({ assessment, work, graded }: StudentLab, { course }: Book): Found[] {
  if (graded === undefined || !needsSearch(graded.result, course, assessment.line.passed)) return [];
  const text = `the code of ${work.owner} would pass, but has not had the longer search for safety violations`;
  return [{ kind: 'not-searched', subject: graded.key, text, remedies: [{ type: 'grade' }] }];
}

/** Unsafe code passes although the student saw the run: the course has no limit, or the part is optional. The result promises a review. */
export function unsafePasses({ assessment, work, graded }: StudentLab): Found[] {
  if (graded === undefined || !assessment.line.passed) return [];
  const check = unlimitedHarm(graded.result);
  if (check === undefined || unseenViolations(graded.result).length > 0) return [];
  const { syntax, files } = graded.grading.hashes;
  return [
    {
      kind: 'unsafe-pass',
      subject: (syntax ?? files).slice(0, 12),
      text: `the code of ${work.owner} passes, but breaks a safety guarantee (“${check.title}”)`,
      check: check.id,
    },
  ];
}

/** Staff lifted a limit, but the score is limited all the same. */
export function idleLifts({ assessment }: StudentLab): Found[] {
  const { limit, adjustment, counted, submissions } = assessment;
  const lift = adjustment.rows.findLast(({ kind }) => kind === 'lift-limit');
  const commit = counted.submission?.first.commit.slice(0, 12);
  if (lift === undefined || limit?.isCostly !== true) return [];
  const unknown = submissions.some((one) => hasCommit(one, lift.value)) ? '' : ' (not a graded submission)';
  const text = `${lift.source} lifts the limit of commit ${lift.value.slice(0, 12)}${unknown}, but commit ${commit} counts and is limited`;
  return [{ kind: 'idle-lift', subject: `${commit}`, text, remedies: [{ type: 'lift' }] }];
}

export function ignoredPoints({ login, assessment }: StudentLab): Found[] {
  return ignoredPointsNotes(login, assessment).map((text) => ({
    kind: 'ignored-points',
    subject: assessment.ignored?.points.toDecimal() ?? '',
    text,
    remedies: isCutByCap(assessment) ? [] : [{ type: 'lift' }],
  }));
}
