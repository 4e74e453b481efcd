/** Reduces a term to the plain values that the plan depends on. Times are in milliseconds. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasOralExam } from '../../course/policy/course.ts';
import { sectionDatesOf } from '../../course/policy/grades/due-dates.ts';
import { finalParts } from '../../course/policy/grades/final-grade.ts';
import { isPractice } from '../../course/policy/grades/lab-grade.ts';
import { needsOralExam } from '../../course/policy/grades/outlook.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { unlessInvalid } from '../../usage-error.ts';
import { examinedLabs, examineeOf } from '../exam/room/queue.ts';
import { isPrepared } from '../exam/room/readiness.ts';
import {
  areGapsWaived,
  type Book,
  canBeSettled,
  checkpointsOf,
  editedRules,
  firstDueAt,
  freeUntil,
  hasCanvasCourse,
  isArchive,
  isBehindCanvas,
  isUnderway,
  knowsItsAge,
  type LabEntry,
  labsOf,
  lastDueAt,
  platformsOf,
  type RuleChange,
  readUploads,
  type Source,
  type StudentEntry,
  type StudentLabEntry,
  seenIn,
  sourcesOf,
  type Term,
  traitsOf,
  type Unseen,
  unreleased,
  waitsForRules,
} from '../gradebook/gradebook.ts';
import { failedTasks } from './failed-steps.ts';
import { newsFor } from './heard.ts';
import { canRepair } from './personal/last-chance.ts';
import { isUnpublished, untold } from './published.ts';
import { lacksGroups, rosterGaps, toWithdraw } from './roster-gaps.ts';
import type { Step } from './step.ts';

export interface TermFacts {
  readonly now: number;
  readonly timeZone: string;
  readonly isArchive: boolean;
  readonly usesGitHub: boolean;
  /** The term has a course in Canvas, for its work or only for its grades. */
  readonly usesCanvas: boolean;
  /** Work that isn't on GitHub comes in plain folders, unless the term has a download of Canvas or Moodle. */
  readonly usesFolders: boolean;
  readonly hasEarlyVerdict: boolean;
  readonly hasWarnings: boolean;
  /** The edits of the rules that staff haven't decided about. */
  readonly ruleChanges: readonly RuleChange[];
  readonly rulesFile: string;
  /** The gaps of the roster that keep the term from being final. */
  readonly gapCount: number;
  readonly withdrawals: readonly Step[];
  readonly labs: readonly LabFacts[];
  readonly students: readonly StudentFacts[];
}

export interface StudentFacts {
  readonly login: string;
  /** What staff must enter for the grade, or `other` if only something else keeps it open. Undefined if it is final. */
  readonly lacks: 'approval' | 'marks' | 'exam' | 'score' | 'other' | undefined;
  readonly needsQuestions: boolean;
  /** A yes to the edited rules would change the grade. */
  readonly waitsForRules: boolean;
}

export interface LabFacts {
  readonly lab: string;
  /** For its first section. */
  readonly dueAt: number;
  readonly lastDueAt: number;
  /** Like `dueAt`, without the grace minutes. */
  readonly deadline: number;
  readonly freeUntil: number;
  readonly isPractice: boolean;
  readonly isReleased: boolean;
  /** As far as the tool knows. */
  readonly isHandedOut: boolean;
  readonly isUnderway: boolean;
  readonly sources: readonly Source[];
  /** An earlier download came with `--times`. */
  readonly hadTimes: boolean;
  readonly lacksGroups: boolean;
  readonly waitsForRules: boolean;
  /** False if the term has no record of collecting or publishing. Collecting then comes first. */
  readonly knowsPages: boolean;
  readonly entries: readonly EntryFacts[];
}

/** What hasn't reached a student yet: a verdict, a score, or a page. */
interface Undelivered {
  readonly isUntold: boolean;
  readonly isUnreleased: boolean;
  readonly isUnpublished: boolean;
}

/** One student in one lab. */
export interface EntryFacts extends Undelivered {
  readonly login: string;
  readonly owner: string;
  /** With the student's extension. */
  readonly dueAt: number;
  readonly checkpoints: readonly number[];
  readonly awaited: Unseen | undefined;
  readonly hasWork: boolean;
  readonly hasFailedFetch: boolean;
  /** The tasks of `deadline` that failed today. */
  readonly failedTasks: readonly string[];
  readonly isUngraded: boolean;
  /** Grading again may settle something, such as a provisional result. */
  readonly canGrade: boolean;
  /** By more than a missing result. */
  readonly isHeldBack: boolean;
  readonly waitsForEarlierLab: boolean;
  readonly needsDecision: boolean;
  readonly needsApproval: boolean;
  readonly canRepair: boolean;
  readonly isReleased: boolean;
  readonly isDisputed: boolean;
  readonly isFinal: boolean;
}

const known = new WeakMap<Term, TermFacts>();

export function factsOf(term: Term): TermFacts {
  const facts = known.get(term) ?? termFacts(term);
  known.set(term, facts);
  return facts;
}

function termFacts(term: Term): TermFacts {
  const { book } = term;
  const { course, folder } = book;
  const now = Date.parse(book.now);
  const labs = term.labs.map((lab) => labFacts(term, lab));
  const gaps = rosterGaps(book).filter(({ keepsOpen }) => keepsOpen);
  const isExamNear =
    (course.oralExamRequired === true || hasOralExam(course)) &&
    examinedLabs(term).every((lab) => lastDueAt(course, lab) < now);
  return {
    now,
    timeZone: course.timeZone,
    isArchive: isArchive(folder),
    usesGitHub:
      existsSync(join(folder, 'github.json')) || labs.some(({ sources }) => sources.includes('github')),
    usesCanvas: hasCanvasCourse(folder),
    usesFolders: platformsOf(course, folder).every((one) => one !== 'Canvas' && one !== 'Moodle'),
    hasEarlyVerdict: course.earlyVerdict === true,
    hasWarnings: book.warnings().length > 0,
    gapCount:
      gaps.length === 0 ||
      areGapsWaived(
        book,
        term.students.flatMap((one) => one.labs),
      )
        ? 0
        : gaps.length,
    ruleChanges: editedRules(book).undecided,
    rulesFile: editedRules(book).file,
    withdrawals: toWithdraw(book),
    labs,
    students: term.students.map((entry) => ({
      login: entry.student.login,
      lacks: missingPart(book, entry),
      waitsForRules: entry.ruleEffects.length > 0,
      needsQuestions: isExamNear && needsQuestions(term, entry),
    })),
  };
}

function missingPart(book: Book, { student, isFinal, grades }: StudentEntry): StudentFacts['lacks'] {
  if (isFinal) return undefined;
  if (grades.labs.some(({ isWaiting }) => isWaiting)) return 'approval';
  if (grades.labPartPassed !== undefined) {
    const { marks } = book.recordOf(student.login);
    return finalParts(book.course).some(({ name }) => !marks.has(name)) ? 'marks' : 'other';
  }
  if (needsOralExam(book.course, grades)) return 'exam';
  // A student who is exempt from all labs with points has no lab grade.
  return grades.grade.passed === undefined ? 'score' : 'other';
}

function needsQuestions(term: Term, entry: StudentEntry): boolean {
  if (entry.isFinal || entry.grades.labPartPassed === false) return false;
  const examinee = examineeOf(term, entry);
  // `oral` names the damaged packet.
  return unlessInvalid(() => !examinee.isPassed && !isPrepared(term.book, examinee)) ?? true;
}

function labFacts(term: Term, { id, release, owners }: LabEntry): LabFacts {
  const { book } = term;
  const { course } = book;
  const own = labsOf(term.students, [id]);
  const sources = sourcesOf(book, id);
  const verdicts = new Set(untold(term, id));
  const scores = new Set(unreleased(term, id));
  const pages = new Set(
    owners.flatMap((one) => (isUnpublished(term, one) || newsFor(term, one) ? one.labs : [])),
  );
  return {
    lab: id,
    dueAt: firstDueAt(course, id),
    lastDueAt: lastDueAt(course, id),
    deadline: lastInstant({ ...sectionDatesOf(course, id)[0].deadline, graceMinutes: 0 }).epochMilliseconds,
    freeUntil: freeUntil(course, id),
    isPractice: isPractice(course, id),
    isReleased: release !== undefined,
    isHandedOut:
      sources.length > 0 ||
      isUnderway(book, id) ||
      seenIn(book)
        .of(id, '')
        .some(({ what }) => what === 'handout'),
    isUnderway: isUnderway(book, id),
    sources,
    hadTimes:
      sources.includes('download') &&
      readUploads(book.folder).uploads.some(({ lab, times }) => lab === id && times.length > 0),
    lacksGroups: lacksGroups(book, id),
    waitsForRules: waitsForRules(book, id),
    knowsPages: knowsItsAge(book) || own.every(({ awaited }) => awaited === undefined),
    entries: own.map((one) =>
      entryFacts(book, one, {
        isUntold: verdicts.has(one),
        isUnreleased: scores.has(one),
        isUnpublished: pages.has(one),
      }),
    ),
  };
}

function entryFacts(book: Book, one: StudentLabEntry, undelivered: Undelivered): EntryFacts {
  const { course } = book;
  const { login, work, assessment, findings, awaited, isDisputed, isFinal } = one;
  const [search] = book.searchesOf(work.lab, work.owner);
  const forStaff = findings.filter(({ kind }) => traitsOf(kind).endsBy !== 'grading');
  const due = lastInstant(assessment.dueDates.deadline).epochMilliseconds;
  return {
    login,
    owner: work.owner,
    dueAt: due,
    checkpoints: checkpointsOf(course, assessment).concat(one.awaited?.until ?? []),
    awaited,
    hasWork: work.pushes.length + work.graded.length > 0,
    hasFailedFetch:
      (awaited?.source === 'canvas' && isBehindCanvas(book, one)) ||
      (knowsItsAge(book) &&
        search?.repository !== undefined &&
        search.findings.some(({ kind }) => kind === 'unfetchable' || kind === 'missing-repository')),
    failedTasks: failedTasks(book, work.lab, work.owner),
    isUngraded: forStaff.length < findings.length,
    canGrade: findings.some(({ remedies }) =>
      remedies?.some(({ type }) => type === 'grade' || type === 'grade-lab'),
    ),
    isHeldBack: forStaff.some(({ isBlocking }) => isBlocking),
    waitsForEarlierLab: findings.some(({ waitsFor }) => waitsFor === 'earlier-lab'),
    needsDecision:
      isDisputed || forStaff.some((found) => canBeSettled(found) && found.category !== 'changed'),
    needsApproval: assessment.isWaiting,
    canRepair: awaited !== undefined && due < Date.parse(book.now) && canRepair(book, one),
    isReleased: one.release !== undefined,
    isDisputed,
    isFinal,
    ...undelivered,
  };
}
