/** Whether a result still says what grading would say today. */

import { join } from 'node:path';
import { FULL_POINTS, readLabOf } from '../../../../course/catalogue.ts';
import { checksHash } from '../../../../course/checks-hash.ts';
import type { Course } from '../../../../course/policy/course.ts';
import { labNumber } from '../../../../course/policy/lab-id.ts';
import { passMarkOf } from '../../../../course/policy/pass-mark.ts';
import type { Result } from '../../../../judging/result/schema.ts';
import { unlessInvalid } from '../../../../usage-error.ts';
import { groupBy } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import { conditionsOf, differences, hasOtherRules } from '../../facts/results/conditions.ts';
import { originalsOf, unpack } from '../../facts/results/originals.ts';
import { parseResultFile, readResultFile, resultFilesIn } from '../../facts/results/result-file.ts';
import type { Graded } from '../../facts/results/results.ts';
import { isOtherTerm } from '../../facts/rules/policy.ts';
import { readSecrets } from '../../facts/store/seeds.ts';
import { forLogin } from '../../facts/tables/releases.ts';
import { isArchive } from '../../folder/folder-format.ts';
import type { StudentLab } from '../student-lab.ts';
import { studentLab } from '../student-lab.ts';
import { seenIn } from './sources.ts';

/** Undefined if the result is up to date. */
export function whyOutdated(book: Book, { lab, result, grading }: Graded): string | undefined {
  const { course } = book;
  if (hasOtherRules(result, { ...passMarkOf(course, lab), safetyLimit: course.safetyLimit }))
    return 'graded before `safetyLimit` or the passing score changed in course.json';
  const today = todaysChecks(book, lab);
  if (today !== undefined) {
    if (today.hash && grading.hashes.checks !== today.hash) return 'graded before the checks changed';
    if (today.seeds && grading.seeds.slice(1).join() !== today.seeds.join())
      return 'graded before the secret seeds changed';
    // A new version of the tool is no reason to change released scores.
    if (book.releases.some((one) => one.lab === lab)) return undefined;
  }
  const usual = usualConditions(book, lab);
  const different =
    usual === undefined
      ? ''
      : differences(conditionsOf(result), {
          ...usual,
          ...(today?.hash && { checks: today.hash, seeds: conditionsOf(result).seeds }),
        })
          // A lab can be graded partly by a workflow, and partly on the machines of several assistants.
          .filter((name) => name !== 'version of Node')
          .join(', ');
  return different === '' ? undefined : `graded differently from most submissions (${different})`;
}

/** The hash of a lab's checks in this checkout. Undefined if it lacks the lab or its hidden checks, or can't build them. */
export function checksHere(course: Course, id: string): string | undefined {
  // Grading reports any error. Reading grades must not need the labs.
  return unlessInvalid(() => {
    const lab = readLabOf(course, labNumber(id));
    return lab.staff ? checksHash(lab) : undefined;
  });
}

/** Whether the term was graded with these checks before its `current` ones, if those are known. Replaced results are kept, and show it. */
export function wereReplaced(
  folder: string,
  lab: string,
  hash: string,
  current: string | undefined,
): boolean {
  if (hash === current) return false;
  return resultFilesIn(join(folder, 'results', lab)).some((path) => {
    const file = unlessInvalid(() => readResultFile(path));
    if (file?.result.grading?.hashes.checks === hash) return current !== undefined;
    const own = file === undefined ? [] : originalsOf(path, file.digest);
    return originalsOf(path).some((one) => !own.includes(one) && unpack(one)?.includes(`"${hash}"`));
  });
}

/** Undefined if there is no record of the checks that graded the lab. No change of the checks outdates an archive or another term. */
const todaysChecks = oncePerLab((book, lab) => {
  const last = seenIn(book)
    .of(lab, '')
    .find(({ what }) => what === 'checks');
  if (last === undefined) return undefined;
  const isOver = isArchive(book.folder) || isOtherTerm(book);
  const here = isOver ? undefined : checksHere(book.course, lab);
  const isNewer = here !== undefined && !wereReplaced(book.folder, lab, here, last.hash);
  return {
    hash: isOver ? undefined : isNewer ? here : last.hash,
    seeds: readSecrets(book.folder).seeds[lab],
  };
});

/** The conditions of most results that count in a lab. Undefined if all results have the same. */
const usualConditions = oncePerLab((book, lab) => {
  const grouped = (results: Iterable<Graded>) => [
    ...groupBy(
      [...results].map(({ result }) => conditionsOf(result)),
      (conditions) => JSON.stringify(conditions),
    ),
  ];
  if (grouped(book.work.flatMap((one) => (one.lab === lab ? one.graded : []))).length < 2) return undefined;
  const counting = new Set(book.students.flatMap(({ login }) => studentLab(book, login, lab).graded ?? []));
  return grouped(counting).sort(([a, m], [b, n]) => n.length - m.length || (a < b ? -1 : 1))[0]?.[1][0];
});

/**
 * Whether the released submission was graded again, and lost points or got a limit. Early releases don't name their results, so there
 * any replaced result counts.
 */
export function hasLostByRegrade({ folder }: Book, { login, work, release }: StudentLab): boolean {
  const digest = forLogin(release?.results, login);
  if (release?.results !== undefined && digest === undefined) return false;
  const amounts = ({ points, pointsBeforeLimit = points, limit }: Result): number[] => [
    points,
    pointsBeforeLimit,
    limit?.points ?? FULL_POINTS,
  ];
  return work.graded.some(({ path, result }) =>
    originalsOf(join(folder, path), digest).some((original) => {
      const bytes = unpack(original);
      // A damaged original can't show that nothing was lost.
      return (
        bytes === undefined ||
        amounts(parseResultFile(bytes, path).result).some((old, index) => old > (amounts(result)[index] ?? 0))
      );
    }),
  );
}
