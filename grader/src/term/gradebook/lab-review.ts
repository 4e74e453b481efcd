import { inForce, labAdjustment } from '../../course/policy/adjustments.ts';
import { dueDatesOf, type LabStanding, type Standing } from '../../course/policy/standing.ts';
import { countedSubmission } from '../../course/policy/submissions.ts';
import type { Anomaly } from './anomalies.ts';
import type { Book } from './book.ts';
import { findIdentical, formatIdentical } from './identical.ts';
import { ignoredPointsNotes } from './limit-text.ts';
import { byOwner, once } from './lookup.ts';
import { openRequests } from './open-requests.ts';
import { type ReleasedScore, releaseFor } from './releases.ts';
import type { Graded } from './results.ts';
import {
  type CountedLab,
  type Flag,
  findBlockers,
  findFlags,
  openMisconduct,
  usualConditions,
} from './review.ts';
import { rivalBlockers } from './rivals.ts';
import { changesSince, labStandingOf, releasedScore, standingForLab } from './score.ts';
import { flagHarmfulSubmission, versionBlockers, versionFlags } from './version-review.ts';

/** Compares a student's lab with those of the class. The first call reads all results of the lab. */
export interface LabReview {
  readonly blockersOf: (standing: Standing, one: CountedLab) => string[];
  readonly flagsOf: (standing: Standing, one: CountedLab) => Flag[];
}

export function reviewOf(book: Book, lab: string): LabReview {
  const usual = once(() =>
    usualConditions(book.students.flatMap(({ login }) => countedResult(book, login, lab) ?? [])),
  );
  const identical = once(() => byOwner(identicalFlags(book, lab)));
  const flag = (kind: Flag['kind']) => (text: string) => ({ kind, text, summary: text });
  const anomalies = ({ login }: Standing, one: CountedLab, isBlocking: boolean): string[] =>
    book
      .anomaliesOf(login, one.standing)
      .filter((found) => found.isBlocking === isBlocking)
      .map(({ text }) => text);
  const submissionBlockers = ({ login }: Standing, one: CountedLab): string[] => {
    const doubtsAbout = (graded: Graded | undefined) =>
      findBlockers({ ...one, graded }, usual(), book.course);
    return [
      ...doubtsAbout(one.graded),
      ...versionBlockers(book.course, one.standing, one.work),
      ...rivalBlockers(book, login, one, doubtsAbout),
    ];
  };
  const notes = (one: CountedLab): string[] => [
    ...versionFlags(book.course, one.standing, one.work),
    ...findFlags(one),
  ];
  return {
    blockersOf: (standing, one) => [
      ...openMisconduct(standing),
      ...anomalies(standing, one, true),
      ...(one.standing.exemption === undefined ? submissionBlockers(standing, one) : []),
    ],
    flagsOf: (standing, one) => {
      const { login } = standing;
      return [
        ...changesSince(releaseFor(book.releases, lab, login), login, one.standing).map(flag('changed')),
        ...(one.standing.exemption === undefined ? notes(one) : []).map(flag('note')),
        ...ignoredPointsNotes(login, one.standing).map(flag('limit')),
        ...anomalies(standing, one, false).map(flag('anomaly')),
        ...identical()(lab, one.work?.owner ?? '').map((found) => found.flag),
        ...flagHarmfulSubmission(book.course, book.recordOf(login), standing, one.standing, one.work),
        ...openRequests(book, one),
      ];
    },
  };
}

/** The part of a student's grade that doesn't depend on the submissions of other labs. */
export interface LabScore {
  readonly login: string;
  readonly score: ReleasedScore;
  readonly graded: Graded | undefined;
  readonly blockers: readonly string[];
  readonly anomalies: readonly Anomaly[];
}

/** The scores of all students in one lab, in the order of the roster. Reads no results of other labs. */
export function scoresOf(book: Book, lab: string): LabScore[] {
  const { blockersOf } = reviewOf(book, lab);
  return book.students.flatMap(({ login }) => {
    const standing = standingForLab(book, login, lab);
    const own = standing.labs.find((one) => one.lab === lab);
    if (own === undefined) return [];
    const one = countedLab(book, login, own);
    return [
      {
        login,
        score: releasedScore(own),
        graded: one.graded,
        blockers: blockersOf(standing, one),
        anomalies: book.anomaliesOf(login, own),
      },
    ];
  });
}

export function countedLab(book: Book, login: string, standing: LabStanding): CountedLab {
  const work = book.workOf(login).find(({ lab }) => lab === standing.lab);
  return { standing, work, graded: work?.resultOf(standing.counted.submission) };
}

/** The result that counts for a student. Finding the last one needs no grades, which are slow to compute. */
function countedResult(book: Book, login: string, lab: string): Graded | undefined {
  if (book.course.counts === 'best') return countedLab(book, login, labStandingOf(book, login, lab)).graded;
  const record = book.recordOf(login, lab);
  const { forgivenDays } = labAdjustment(inForce(record.adjustments), lab);
  const { submissions = [], choice } = record.work.get(lab) ?? {};
  const { cutoff } = dueDatesOf(book.course, lab, record.extensions, forgivenDays);
  const work = book.workOf(login).find((one) => one.lab === lab);
  return work?.resultOf(countedSubmission(submissions, cutoff, choice?.commit).submission);
}

function identicalFlags(book: Book, lab: string): { lab: string; owner: string; flag: Flag }[] {
  const submitted = book.work
    .filter((one) => one.lab === lab)
    .flatMap(({ owner, graded }) => graded.map(({ result }) => ({ lab, owner, name: owner, result })));
  return findIdentical(submitted).flatMap((identical) => {
    const text = formatIdentical(identical);
    const flag: Flag = { kind: 'identical', text, summary: text, owners: identical.names };
    return identical.names.map((owner) => ({ lab, owner, flag }));
  });
}
