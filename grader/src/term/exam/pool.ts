import type { Lab } from '../../course/catalogue.ts';
import { aboutFailures, aboutPlants } from '../../feedback/questions/about-code.ts';
import { scopeOf } from '../../feedback/questions/planted-bugs.ts';
import type { Offer } from '../../feedback/questions/question.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { isPremature, isUnwritten } from '../../judging/points/limit.ts';
import { endedPublicly } from '../../judging/result/audience.ts';
import { type GradedFiles, readGradedFiles } from '../../submissions/graded-files.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { type OwnerEntry, type StudentLabEntry, sourceOf, type Term } from '../gradebook/gradebook.ts';
import { type Authorship, authorshipOf } from './authorship.ts';
import { isRevealed } from './hidden-checks.ts';
import { readOral } from './lab-questions.ts';
import { aboutTheory, subjectOf, WANTED } from './questions.ts';
import { runInSandbox } from './runs.ts';
import { SeededRandom } from './seeded-random.ts';
import type { Tally } from './spread.ts';
import { StarterCode } from './starter-code.ts';

export interface Drawing {
  readonly sandbox: Sandbox;
  readonly term: Term;
  readonly lab: Lab;
  /** Where the packets are. */
  readonly folder: string;
  /** Draw again with this seed, unless the exam has begun. */
  readonly seed?: number | undefined;
}

interface Search {
  readonly seed: number;
  /** The number of students. */
  readonly count: number;
  /** The subjects that the group has had, and the rules that partners are asked about. */
  readonly avoid: readonly string[];
  readonly asked: Tally;
}

export const NO_HISTORY = 'Authorship is unknown: the submission is a plain folder.';

export async function readCode(
  { sandbox, term: { book }, lab }: Drawing,
  owner: OwnerEntry,
  commit: string,
): Promise<{ read?: GradedFiles; authorship?: Authorship; missing: string[] }> {
  const source = commit === '' ? undefined : sourceOf(book, owner.work, commit);
  const why =
    commit === ''
      ? 'no submission counts'
      : `submissions.csv has no repository for the commit ${commit.slice(0, 12)}`;
  if (source === undefined) return { missing: [`No questions about code: ${why}.`] };
  const missing = sandbox.kind === 'none' ? ['The code ran without a jail (--sandbox none).'] : [];
  try {
    const read = await readGradedFiles(sandbox, source, commit, lab, true);
    if (read.history === undefined) return { read, missing: [...missing, NO_HISTORY] };
    const students = owner.members.map(({ student }) => student);
    return {
      read,
      missing,
      authorship: authorshipOf(read, read.history, StarterCode.of(lab), students, book.course.timeZone),
    };
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    return { missing: [error.message] };
  }
}

/** All questions to draw from, for students with the same result. Runs the code, and adds to `missing`. */
export async function poolOf(
  { sandbox, lab }: Drawing,
  members: readonly StudentLabEntry[],
  read: GradedFiles | undefined,
  { seed, count, avoid, asked }: Search,
  missing: string[],
): Promise<readonly Offer[]> {
  const theory = new SeededRandom(seed)
    .shuffle(readOral(lab)?.theory ?? [])
    .filter(({ stage }) => !stage || lab.manifest.stages?.some(({ id }) => id === stage))
    .map(aboutTheory);
  const result = members[0]?.graded?.load();
  // A question would reveal a hidden check or a secret seed.
  const checks = (result?.checks ?? []).filter(
    (one) =>
      members.every(isRevealed) ||
      (!one.hidden && (one.verdict === 'pass' || (result && endedPublicly(one, result)))),
  );
  const code = { lab, files: read?.judged ?? [] };
  const begun = checks.filter((one) => !isUnwritten(one) && !(result && isPremature(one, result)));
  const failedPublicly = begun.filter(({ hidden, verdict }) => !hidden && verdict === 'fail');
  const failures = aboutFailures(failedPublicly.length > 0 ? failedPublicly : begun, result?.hints, code);
  if (read === undefined) return [...failures, ...theory];
  const scope = scopeOf(lab, (id) => checks.some((one) => one.id === id && one.verdict === 'pass'));
  // A bug that breaks the same requirement as a slip of their own would be hard to tell from it.
  const slips = [...(result?.deductions ?? []), ...checks.flatMap(({ failure }) => failure ?? [])].map(
    ({ requirement }) => requirement,
  );
  const plant = {
    ...scope,
    topics: Object.fromEntries(Object.entries(scope.topics).filter(([id]) => !slips.includes(id))),
    seed,
    avoid,
    asked: Object.fromEntries(asked),
    changes: count * WANTED.changes,
    removals: count * WANTED.removals,
    predictions: count * WANTED.predictions,
  };
  const { problem, plants, unfinished } = await runInSandbox(
    sandbox,
    lab,
    read.judged,
    [],
    scope.checks.length === 0 ? undefined : plant,
  );
  const planted = plants === undefined ? [] : aboutPlants(plants, code);
  if (problem !== undefined) missing.push(`No questions about runs: ${problem.text}.`);
  else if (unfinished !== undefined) missing.push(`No bugs were planted: ${unfinished}.`);
  else if (!planted.some(({ kind }) => kind === 'planted-bug'))
    missing.push('No bug was planted: no change was found that breaks a short run.');
  // The class's tally reads the stored subject, and must not count a prediction against its line.
  return [...planted.map((one) => ({ ...one, subject: subjectOf(one) })), ...failures, ...theory];
}
