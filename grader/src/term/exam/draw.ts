/** Prepares the exams of a group, so that partners and attempts get different questions. */
import { join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { aboutFailures, aboutPlants } from '../../feedback/questions/about-code.ts';
import type { Question } from '../../feedback/questions/question.ts';
import { sha256 } from '../../files/hash.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { scopeOf } from '../../judging/planted-bugs.ts';
import { endedPublicly } from '../../judging/result/audience.ts';
import { type GradedFiles, readGradedFiles } from '../../submissions/graded-files.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import { wasRevealed } from '../gradebook/actions/release.ts';
import type { Book } from '../gradebook/book/book.ts';
import { sourceOf } from '../gradebook/book/source.ts';
import { packetPath } from '../gradebook/folder/packet-files.ts';
import { type Attempt, attemptsIn } from '../gradebook/tables/attempts.ts';
import type { OwnerEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { groupBy } from '../lookup.ts';
import { type Authorship, authorshipOf } from './authorship.ts';
import { readOral } from './lab-questions.ts';
import { aboutTheory, drawQuestions, subjectsOf, WANTED } from './questions.ts';
import { runInSandbox } from './runs.ts';
import { type Exam, type Occasion, readExam } from './saved-packet.ts';
import { SeededRandom } from './seeded-random.ts';
import { StarterCode } from './starter-code.ts';

export interface Drawing {
  readonly sandbox: Sandbox;
  readonly term: Term;
  readonly lab: Lab;
  /** Where the packets are. */
  readonly folder: string;
  /** Draw again, with this seed. */
  readonly seed?: number | undefined;
}

export interface Drawn {
  readonly own: StudentLabEntry;
  readonly exam: Exam;
  readonly authorship: Authorship | undefined;
}

export function packetFile(folder: string, { work, login }: StudentLabEntry): string {
  return `${packetPath(folder, { lab: work.lab, group: work.owner, login })}.json`;
}

export function savedExam(folder: string, own: StudentLabEntry): Exam | undefined {
  return readExam(packetFile(folder, own));
}

/** Questions stay until the student fails, or other code counts. */
export function isCurrent(exam: Occasion | undefined, book: Book, own: StudentLabEntry): boolean {
  return exam?.attempt === attemptOf(book, own) && exam.commit === commitOf(own);
}

function attemptsOf({ adjustments }: Book, { login, work }: StudentLabEntry): readonly Attempt[] {
  return attemptsIn(adjustments.filter((row) => row.login === login && (row.lab ?? work.lab) === work.lab));
}

function attemptOf(book: Book, own: StudentLabEntry): number {
  return 1 + attemptsOf(book, own).filter(({ outcome }) => outcome === 'failed').length;
}

function subjectsIn(exam: Exam | undefined): string[] {
  return exam ? [...exam.earlier, ...exam.questions.flatMap(subjectsOf)] : [];
}

function commitOf({ graded }: StudentLabEntry): string {
  return graded?.grading.commit ?? graded?.key ?? '';
}

export async function drawExams(
  drawing: Drawing,
  owner: OwnerEntry,
  members: readonly StudentLabEntry[],
): Promise<Drawn[]> {
  return (await prepareExams(drawing, owner, members))();
}

/** Runs the code. The returned function draws the questions, and reads those of partners again, who may have been prepared meanwhile. */
export async function prepareExams(
  drawing: Drawing,
  owner: OwnerEntry,
  members: readonly StudentLabEntry[],
): Promise<() => Drawn[]> {
  const { term, folder, seed: given } = drawing;
  const saved = new Map(members.map((one) => [one.login, savedExam(folder, one)]));
  const isNew = (one: StudentLabEntry): boolean =>
    saved.has(one.login) && (given !== undefined || !isCurrent(saved.get(one.login), term.book, one));
  const earlierOf = (one: StudentLabEntry): readonly string[] => {
    const old = saved.get(one.login);
    const hasPassed = attemptsOf(term.book, one).some(
      ({ isOral, outcome }) => isOral && outcome === 'passed',
    );
    return old?.attempt === attemptOf(term.book, one) && !hasPassed ? old.earlier : subjectsIn(old);
  };
  const folders = [...new Set([folder, join(term.book.folder, 'oral')])];
  const drawn: Drawn[] = [];
  const heldBy = (one: StudentLabEntry): readonly string[] =>
    isNew(one)
      ? [...earlierOf(one), ...subjectsIn(drawn.find(({ own }) => own.login === one.login)?.exam)]
      : folders.flatMap((each) => subjectsIn(savedExam(each, one)));
  const questionsFor = (own: StudentLabEntry, pool: readonly Question[]): Question[] => {
    const partners = owner.labs.filter(({ login }) => login !== own.login);
    const held = partners.map(heldBy);
    const waitingCount = partners.filter((one) =>
      isNew(one)
        ? !drawn.some((each) => each.own.login === one.login)
        : !isCurrent(savedExam(folder, one), term.book, one),
    ).length;
    return drawQuestions(pool, { taken: new Set(held.flat()), earlier: earlierOf(own), waitingCount });
  };
  const draws: (() => void)[] = [];
  for (const [commit, same] of groupBy(members, commitOf)) {
    const { read, authorship, missing } = await readCode(drawing, owner, commit);
    const fresh = same.filter(isNew);
    // Students don't know the seeds of grading.
    const secret = [
      owner.work.lab,
      same[0].graded?.grading.seeds,
      fresh.map((one) => [one.login, attemptOf(term.book, one)]),
    ];
    const seed = given ?? Number.parseInt(sha256(JSON.stringify(secret)).slice(0, 7), 16);
    const pool =
      fresh.length === 0
        ? undefined
        : await poolOf(
            drawing,
            same[0],
            read,
            { seed, count: fresh.length, avoid: owner.labs.flatMap(heldBy) },
            missing,
          );
    const code = (read?.judged ?? []).map(({ path, text }) => {
      const authors = authorship?.lines
        .get(path)
        ?.map(({ login = '', isStarterCode }) => (isStarterCode ? 'starter' : login));
      return { path, text, authors: authors ?? [] };
    });
    for (const own of same)
      draws.push(() => {
        const exam =
          pool && isNew(own)
            ? {
                attempt: attemptOf(term.book, own),
                earlier: earlierOf(own),
                commit,
                seed,
                code,
                missing,
                questions: questionsFor(own, pool),
              }
            : saved.get(own.login);
        if (exam !== undefined) drawn.push({ own, exam, authorship });
      });
  }
  return () => {
    for (const draw of draws) draw();
    return drawn;
  };
}

async function readCode(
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
    if (read.history === undefined)
      return { read, missing: [...missing, 'Authorship is unknown: the submission is a plain folder.'] };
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

/** All questions to draw from. Runs the code, and adds to `missing`. `count` is the number of students. */
async function poolOf(
  { sandbox, term, lab }: Drawing,
  { graded }: StudentLabEntry,
  read: GradedFiles | undefined,
  {
    seed,
    count,
    avoid,
  }: { readonly seed: number; readonly count: number; readonly avoid: readonly string[] },
  missing: string[],
): Promise<readonly Question[]> {
  const theory = new SeededRandom(seed)
    .shuffle(readOral(lab)?.questions.theory ?? [])
    .filter(({ stage }) => !stage || lab.manifest.stages?.some(({ id }) => id === stage))
    .map(aboutTheory);
  const result = graded?.load();
  // A question would reveal a hidden check or a secret seed to other students.
  const checks = (result?.checks ?? []).filter(
    (one) =>
      wasRevealed(term, lab.manifest.id) ||
      (!one.hidden && (one.verdict === 'pass' || (result && endedPublicly(one, result)))),
  );
  const code = { lab, files: read?.judged ?? [] };
  const failedPublicly = checks.filter(({ hidden, verdict }) => !hidden && verdict === 'fail');
  const failures = aboutFailures(failedPublicly.length > 0 ? failedPublicly : checks, result?.hints, code);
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
  return [...planted, ...failures, ...theory];
}
