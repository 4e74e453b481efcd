/**
 * Prepares the exams of a group. `pool.ts` runs its code to find questions. `questions.ts` draws each student's share, away from those of
 * partners, earlier attempts and the class (`spread.ts`), and it is saved as a packet. From the packets of all labs, `plan.ts` chooses
 * the exam that `room/` holds.
 *
 * Running the code is slow, and holds no lock. So whatever another room may have changed meanwhile is read again before drawing.
 */

import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Offer, Question } from '../../feedback/questions/question.ts';
import { sha256 } from '../../files/hash.ts';
import { unlessInvalid } from '../../usage-error.ts';
import {
  type Attempt,
  adjustmentsOf,
  attemptsIn,
  type Book,
  changeFolder,
  type OwnerEntry,
  openBook,
  packetPath,
  type StudentLabEntry,
} from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import { showsHiddenCheck } from './hidden-checks.ts';
import { type Packet, packetOf } from './packet.ts';
import { type Drawing, poolOf, readCode } from './pool.ts';
import { drawQuestions, subjectOf } from './questions.ts';
import { openDrafts, questionId, unfinishedDrafts } from './saved-drafts.ts';
import { type Exam, type Occasion, readExam } from './saved-packet.ts';
import { type Tally, tallyOf } from './spread.ts';
import { writePacket } from './write-packet.ts';

export function packetFile(folder: string, { work, login }: StudentLabEntry): string {
  return `${packetPath(folder, { lab: work.lab, group: work.owner, login })}.json`;
}

/** An exam that the student may not see yet is drawn again. */
export function savedExam(folder: string, own: StudentLabEntry): Exam | undefined {
  const exam = readExam(packetFile(folder, own));
  return exam && !showsHiddenCheck(own, exam.questions) ? exam : undefined;
}

/** Questions stay until the student fails, or a different submission counts before an exam uses them. */
export function isCurrent(exam: Occasion | undefined, book: Book, own: StudentLabEntry): boolean {
  return exam?.attempt === attemptOf(book, own) && (exam.commit === commitOf(own) || isInUse(book, own));
}

/** Whether an unfinished draft has a question of the rooms' packet. */
function isInUse(book: Book, own: StudentLabEntry): boolean {
  const ids = unfinishedDrafts(book, own.login).flatMap(({ answers }) => Object.keys(answers));
  if (ids.length === 0) return false;
  const { questions = [] } = savedExam(join(book.folder, 'oral'), own) ?? {};
  return questions.some((one) => ids.includes(questionId(own.work.lab, one)));
}

function attemptsOf(book: Book, { login, work }: StudentLabEntry): readonly Attempt[] {
  return attemptsIn(adjustmentsOf(book, login).filter((row) => (row.lab ?? work.lab) === work.lab));
}

function attemptOf(book: Book, own: StudentLabEntry): number {
  return 1 + attemptsOf(book, own).filter(({ outcome }) => outcome === 'failed').length;
}

function subjectsIn(exam: Exam | undefined): string[] {
  return exam ? [...exam.earlier, ...exam.questions.map(subjectOf)] : [];
}

export function commitOf({ graded }: Pick<StudentLabEntry, 'graded'>): string {
  return graded?.grading.commit ?? graded?.key ?? '';
}

interface Prepared {
  readonly packet: Packet;
  /** The paths of its pages. */
  readonly pages: readonly string[];
  /** It has the questions that it had before. */
  readonly isKept: boolean;
}

/** Writes the packets of these members of a group. */
export async function prepareExams(
  drawing: Drawing,
  owner: OwnerEntry,
  members: readonly StudentLabEntry[],
): Promise<readonly Prepared[]> {
  const prepared: Prepared[] = [];
  for (const [, same] of groupBy(members, commitOf))
    prepared.push(...(await prepareCommit(drawing, owner, same)));
  return prepared;
}

async function prepareCommit(
  drawing: Drawing,
  owner: OwnerEntry,
  members: readonly [StudentLabEntry, ...StudentLabEntry[]],
): Promise<readonly Prepared[]> {
  const { term, folder } = drawing;
  const commit = commitOf(members[0]);
  const { read, authorship, missing } = await readCode(drawing, owner, commit);
  const code = (read?.judged ?? []).map(({ path, text }) => {
    const authors = authorship?.lines
      .get(path)
      ?.map(({ login = '', isStarterCode }) => (isStarterCode ? 'starter' : login));
    return { path, text, authors: authors ?? [] };
  });
  const lacking = (): StudentLabEntry[] => members.filter((own) => keptExam(drawing, own) === undefined);
  const fresh = lacking();
  const held = (): string[] => owner.labs.flatMap((own) => heldBy(drawing, own, fresh));
  // Students don't know the seeds of grading.
  const secret = [
    owner.work.lab,
    members[0].graded?.grading.seeds,
    fresh.map((one) => [one.login, attemptOf(term.book, one)]),
  ];
  const seed = drawing.seed ?? Number.parseInt(sha256(JSON.stringify(secret)).slice(0, 7), 16);
  const subjects = held();
  const rules = fresh
    .flatMap((own) => questionsOfPartners(drawing, own, fresh))
    .flatMap(({ rule, isSpare }) => (isSpare ? [] : (rule ?? [])));
  const search = {
    seed,
    count: fresh.length,
    avoid: [...subjects, ...rules],
    asked: askedOfClass(drawing, fresh),
  };
  const pool = fresh.length === 0 ? [] : await poolOf(drawing, fresh, read, search, missing);

  const write = (): Prepared[] | undefined => {
    // If a partner has drawn meanwhile, too little of this pool may be left.
    if (!isDeepStrictEqual([lacking(), held()], [fresh, subjects])) return undefined;
    return members.map((own, i) => {
      const waiting = members.slice(i).filter((one) => fresh.includes(one));
      const kept = keptExam(drawing, own);
      const exam = kept ?? {
        attempt: attemptOf(term.book, own),
        earlier: earlierOf(drawing, own),
        turn: turnOf(drawing, own),
        commit,
        seed,
        code,
        missing,
        questions: questionsFor(drawing, owner, own, waiting, pool),
      };
      const packet = packetOf(drawing, owner, { own, exam, authorship });
      return { packet, pages: writePacket(packet, folder, term), isKept: kept !== undefined };
    });
  };
  // With another folder, the private one is only read, so it may be an archive.
  const written = isForRooms(drawing) ? changeFolder(term.book.folder, write) : write();
  return written ?? prepareCommit(drawing, owner, members);
}

function isForRooms({ term, folder }: Drawing): boolean {
  return resolve(folder) === resolve(term.book.folder, 'oral');
}

/** The saved exam, unless it is to be replaced. */
function keptExam(drawing: Drawing, own: StudentLabEntry): Exam | undefined {
  const { term, folder, seed } = drawing;
  const exam = savedExam(folder, own);
  // The student may have failed, and got new questions, since the term was read.
  const isAhead = exam !== undefined && exam.attempt > attemptOf(term.book, own);
  const book = isAhead ? openBook(term.book.folder, term.book.course) : term.book;
  if (!isCurrent(exam, book, own)) return undefined;
  if (isForRooms(drawing) && (openDrafts(book, own.login).length > 0 || isInUse(book, own))) return exam;
  return seed === undefined && exam?.commit === commitOf(own) ? exam : undefined;
}

/** The subjects that the student has been asked about. */
function earlierOf({ term: { book }, folder }: Drawing, own: StudentLabEntry): readonly string[] {
  const old = savedExam(folder, own);
  const hasPassed = attemptsOf(book, own).some(({ isOral, outcome }) => isOral && outcome === 'passed');
  return old?.attempt === attemptOf(book, own) && !hasPassed ? old.earlier : subjectsIn(old);
}

function packetFiles({ term, folder }: Drawing, own: StudentLabEntry): readonly string[] {
  return [...new Set([folder, join(term.book.folder, 'oral')])].map((each) => packetFile(each, own));
}

/** The subjects that partners must leave to this student. The students in `waiting` are about to get new questions. */
function heldBy(
  drawing: Drawing,
  own: StudentLabEntry,
  waiting: readonly StudentLabEntry[],
): readonly string[] {
  return isAmong(own, waiting)
    ? earlierOf(drawing, own)
    : packetFiles(drawing, own).flatMap((file) => subjectsIn(readExam(file)));
}

function askedOfClass(drawing: Drawing, waiting: readonly StudentLabEntry[]): Tally {
  const others = drawing.term.students
    .flatMap(({ labs }) => labs)
    .filter((own) => own.work.lab === drawing.lab.manifest.id && !isAmong(own, waiting));
  return tallyOf(others.flatMap((own) => packetFiles(drawing, own)));
}

/** Partners have consecutive turns, and so have the attempts of a student. */
function turnOf({ term }: Drawing, own: StudentLabEntry): number {
  const members = term.labs.find(({ id }) => id === own.work.lab)?.owners.flatMap(({ labs }) => labs) ?? [];
  return members.findIndex(({ login }) => login === own.login) + attemptOf(term.book, own) - 1;
}

/** Of all labs, since a lab may repeat the rules of an earlier one. The queue reports an unreadable packet. */
function questionsOfPartners(
  drawing: Drawing,
  { login, work }: StudentLabEntry,
  waiting: readonly StudentLabEntry[],
): readonly Question[] {
  const groups = drawing.term.labs.flatMap(({ owners }) => owners.map(({ labs }) => labs));
  const partners = groups.filter((group) => group.some((one) => one.login === login)).flat();
  return groups
    .flat()
    .filter((one) => one.login !== login && isAmong(one, partners))
    .filter((one) => one.work.lab !== work.lab || !isAmong(one, waiting))
    .flatMap((one) => packetFiles(drawing, one))
    .flatMap((file) => unlessInvalid(() => readExam(file))?.questions ?? []);
}

function questionsFor(
  drawing: Drawing,
  owner: OwnerEntry,
  own: StudentLabEntry,
  waiting: readonly StudentLabEntry[],
  pool: readonly Offer[],
): readonly Question[] {
  const { term, folder } = drawing;
  const partners = owner.labs.filter(({ login }) => login !== own.login);
  return drawQuestions(pool, {
    taken: new Set(partners.flatMap((one) => heldBy(drawing, one, waiting))),
    earlier: earlierOf(drawing, own),
    ofPartners: questionsOfPartners(drawing, own, waiting),
    waitingCount: partners.filter(
      (one) => isAmong(one, waiting) || !isCurrent(savedExam(folder, one), term.book, one),
    ).length,
    asked: askedOfClass(drawing, waiting),
  });
}

function isAmong({ login }: StudentLabEntry, students: readonly StudentLabEntry[]): boolean {
  return students.some((one) => one.login === login);
}
