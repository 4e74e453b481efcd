/** Law 1. It doesn't compute grades: it only asks what became of each piece of work and each row. */
import { expect } from 'vitest';
import { DAY, DUE, LAST_DAY, type LabId, localTime, POINTS } from '../world.ts';
import { isLate, placeOf } from './downloads.ts';
import { allGrades, type Play, played } from './play.ts';
import type { Reach } from './reach.ts';
import { endOf, type Login, ownerOf, STUDENTS, type Term, timeOf, type Work } from './terms.ts';

export const nothingVanishes = (term: Term, reach: Reach) =>
  played(term, (play) => {
    allGrades(play);
    for (const { decision, ran } of play.refused) {
      const isFirstAttempt =
        decision.kind === 'resit' && timeOf(decision) < dueOf(term, decision.who, decision.lab);
      expect(isFirstAttempt, `a decision can't be entered: ${ran.printed}`).toBe(true);
    }
    for (const who of STUDENTS) {
      for (const lab of term.labs) {
        const { open } = play.lab(who, lab);
        if (open !== '') {
          expect(isPlain(term, who, lab), `${who} is held back without a cause: ${open}`).toBe(false);
          reach('held back');
        } else {
          checkWork(play, who, lab, reach);
          checkRows(play, who, lab);
        }
      }
      checkExams(play, who, reach);
    }
  });

/** One punctual submission, and no decision. Without this, a tool that holds everyone back would keep the law. */
function isPlain({ events, platform, times }: Term, who: Login, lab: LabId): boolean {
  const [only, other] = events
    .flatMap((one) => (one.kind === 'merge' ? one.decisions : 'who' in one ? one : []))
    .filter((one) => one.lab === lab && ownerOf(one.who, lab) === ownerOf(who, lab));
  if (only?.kind !== 'work' || other !== undefined || isLate(only)) return false;
  return hasCode(only) && !(platform === 'moodle' && times === 'none');
}

const hasCode = ({ form }: Work) => form !== 'pdf' && form !== 'broken zip';

function dueOf({ events }: Term, who: Login, lab: LabId): number {
  const own = events.flatMap((one) =>
    one.kind === 'extension' && one.who === who && one.lab === lab ? endOf(one) : [],
  );
  return Math.max(DUE[lab], ...own);
}

function checkWork(play: Play, who: Login, lab: LabId, reach: Reach) {
  const { term } = play;
  const { platform, rules, times } = term;
  const row = play.lab(who, lab);
  const all = term.events.filter(
    (one): one is Work =>
      one.kind === 'work' && one.lab === lab && ownerOf(one.who, lab) === ownerOf(who, lab),
  );
  const seen = all.filter((one) => play.seen.has(one));
  const pointsOf = (one: Work) => (platform === 'github' || hasCode(one) ? POINTS[one.code] : 0);
  const hasTime = (one: Work) => platform !== 'canvas' || (times === 'late' ? isLate(one) : times !== 'none');
  const due = dueOf(term, who, lab);
  const cutoff = Math.min(Math.max(LAST_DAY, due), due + (rules.slipDays.maxLateDays ?? 366) * DAY);
  const resits = play.recorded.flatMap((one) =>
    one.kind === 'resit' && one.who === who && one.lab === lab ? one : [],
  );
  const resitsWith = (work: Work) =>
    resits.filter((one) => timeOf(one) < timeOf(work) && timeOf(work) <= endOf(one));

  if (row.points !== '') {
    const same = all.filter((one) => pointsOf(one) === Number(row.points));
    expect(same, `${who} gets points for work that isn't theirs`).not.toEqual([]);
    const at = Date.parse(row.submittedAt);
    const isTrue = same.some(
      (one) =>
        (play.seen.has(one) && at === timeOf(one)) ||
        (platform === 'canvas' && !isLate(one) && play.seen.has(one) && row.daysLate === '0'),
    );
    expect(isTrue, `${who}'s work counts with a time that isn't its own`).toBe(true);
  }

  for (const work of seen) {
    const at = timeOf(work);
    /** Without both times, no one knows which partner's upload is the later one. */
    const isReplacedBy = (other: Work) =>
      timeOf(other) > at &&
      (timeOf(other) <= cutoff || resits.some((one) => timeOf(other) <= endOf(one))) &&
      (platform === 'github' ||
        placeOf(term, other) === placeOf(term, work) ||
        hasTime(other) ||
        isLate(other));
    /** Code that is submitted again keeps its first time, and so its attempt. */
    const isRepeated = seen.some((one) => one.code === work.code && timeOf(one) < at);
    const caps = resitsWith(work).map(({ cap }) => cap ?? 100);
    const worth = Math.min(pointsOf(work), ...(at <= due ? [] : caps));
    const isAtLeast = Math.max(Number(row.points), Number(row.score)) >= worth;
    const isCostly = at > due && caps.length === 0;
    const fates = {
      counts: row.points !== '' && Number(row.points) === pointsOf(work),
      'too late': at > cutoff && (caps.length === 0 || isRepeated),
      'replaced by later work': rules.counts !== 'best' && seen.some(isReplacedBy),
      'replaced by better work':
        (rules.counts === 'best' || resits.length > 0 || due > DUE[lab]) &&
        row.points !== '' &&
        (isAtLeast || isCostly || (isRepeated && at > due)),
    };
    const fate = Object.keys(fates).find((name) => fates[name]);
    expect(fate, `${who} isn't held back, but work with ${pointsOf(work)} points has vanished`).toBeDefined();
    reach(String(fate));
    if (fate === 'counts' && caps.length > 0) reach('counts in a resit');
  }
}

function checkRows(play: Play, who: Login, lab: LabId) {
  const row = play.lab(who, lab);
  const own = play.recorded.filter((one) => one.who === who && one.lab === lab);
  if (own.some(({ kind }) => kind === 'resit')) return;
  expect(row.due, `${who}'s latest extension`).toBe(localTime(dueOf(play.term, who, lab)));
  if (row.points === '' || row.daysLate !== '0') return;
  const sum = own.reduce(
    (total, one) => total + (one.kind === 'points' ? one.points : 0),
    Number(row.points),
  );
  expect(Number(row.released), `${who}'s added points`).toBe(Math.max(0, Math.min(100, sum)));
}

function checkExams(play: Play, who: Login, reach: Reach) {
  const { exam, labPart } = play.grade(who);
  const marks = Object.values(play.marks[who]).filter((mark) => /\d/.test(mark));
  expect(exam, `${who}'s better mark`).toBe(
    marks.length === 0 ? '' : Math.max(...marks.map(Number)).toFixed(2),
  );
  const orals = play.recorded.flatMap((one) => (one.kind === 'oral' && one.who === who ? one : []));
  const isReplaced = (failed: (typeof orals)[number]) =>
    orals.some((one) => one.outcome === 'passed' && timeOf(one) > timeOf(failed));
  if (!orals.some((one) => one.outcome === 'failed' && !isReplaced(one))) return;
  expect(labPart, `${who}'s failed oral exam has vanished`).not.toBe('passed');
  reach('failed oral exam');
}
