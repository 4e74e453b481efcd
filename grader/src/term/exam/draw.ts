/** Prepares the exams of a group, so that partners and attempts get different questions. */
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
import { attemptsIn } from '../gradebook/tables/attempts.ts';
import type { OwnerEntry, StudentLabEntry, Term } from '../gradebook/term.ts';
import { groupBy } from '../lookup.ts';
import { type Authorship, authorshipOf } from './authorship.ts';
import { readOral } from './lab-questions.ts';
import { aboutTheory, drawQuestions, WANTED } from './questions.ts';
import { runInSandbox } from './runs.ts';
import { type Exam, readExam } from './saved-packet.ts';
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
export function isCurrent(exam: Exam | undefined, book: Book, own: StudentLabEntry): exam is Exam {
  return exam?.attempt === attemptOf(book, own) && exam.commit === commitOf(own);
}

function attemptOf({ adjustments }: Book, { login, work }: StudentLabEntry): number {
  const attempts = attemptsIn(
    adjustments.filter((row) => row.login === login && (row.lab ?? work.lab) === work.lab),
  );
  return 1 + attempts.filter(({ outcome }) => outcome === 'failed').length;
}

function commitOf({ graded }: StudentLabEntry): string {
  return graded?.grading.commit ?? graded?.key ?? '';
}

export async function drawExams(
  drawing: Drawing,
  owner: OwnerEntry,
  members: readonly StudentLabEntry[],
): Promise<Drawn[]> {
  const { term, folder, seed: given } = drawing;
  const saved = new Map(owner.labs.map((one) => [one.login, savedExam(folder, one)]));
  const subjectsOf = (exam: Exam | undefined): string[] =>
    exam ? [...exam.earlier, ...exam.questions.map(({ subject }) => subject)] : [];
  const isNew = (one: StudentLabEntry): boolean =>
    given !== undefined || !isCurrent(saved.get(one.login), term.book, one);
  const earlierOf = (one: StudentLabEntry): readonly string[] => {
    const old = saved.get(one.login);
    return old?.attempt === attemptOf(term.book, one) ? old.earlier : subjectsOf(old);
  };
  const used = new Set(
    owner.labs.flatMap((one) =>
      members.some(({ login }) => login === one.login) && isNew(one)
        ? earlierOf(one)
        : subjectsOf(saved.get(one.login)),
    ),
  );
  const drawn: Drawn[] = [];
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
        : await poolOf(drawing, same[0], read, { seed, count: fresh.length, avoid: [...used] }, missing);
    const code = (read?.judged ?? []).map(({ path, text }) => {
      const authors = authorship?.lines
        .get(path)
        ?.map(({ login = '', isStarterCode }) => (isStarterCode ? 'starter' : login));
      return { path, text, authors: authors ?? [] };
    });
    for (const own of same) {
      const exam =
        pool && isNew(own)
          ? {
              attempt: attemptOf(term.book, own),
              earlier: earlierOf(own),
              commit,
              seed,
              code,
              missing,
              questions: drawQuestions(pool, used),
            }
          : saved.get(own.login);
      if (exam !== undefined) drawn.push({ own, exam, authorship });
    }
  }
  return drawn;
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
  if (read === undefined) return theory;
  const result = graded?.load();
  // A question would reveal a hidden check or a secret seed to other students.
  const checks = (result?.checks ?? []).filter(
    (one) =>
      wasRevealed(term, lab.manifest.id) ||
      (!one.hidden && (one.verdict === 'pass' || (result && endedPublicly(one, result)))),
  );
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
  const code = { lab, files: read.judged };
  const planted = plants === undefined ? [] : aboutPlants(plants, code);
  if (problem !== undefined) missing.push(`No questions about runs: ${problem.text}.`);
  else if (unfinished !== undefined) missing.push(`No bugs were planted: ${unfinished}.`);
  else if (!planted.some(({ kind }) => kind === 'planted-bug'))
    missing.push('No bug was planted: no change was found that breaks a short run.');
  return [...planted, ...aboutFailures(checks, result?.hints, code), ...theory];
}
