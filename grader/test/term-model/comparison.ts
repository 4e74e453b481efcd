import { equal, ok } from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { withoutEachSetting } from '../course/policy/policies.ts';
import { isWaiting } from './laws/screen.ts';
import {
  cutoffOf,
  gradesOf,
  hasAnomaly,
  hasHiddenViolation,
  hasStrayWork,
  isPassFail,
  lastPushOf,
  limitOf,
  type Score,
  scoreOf,
  submissionOf,
} from './model.ts';
import { readOutputs, scoreInLedger } from './outputs.ts';
import type { Staff } from './staff.ts';
import {
  LABS,
  type LabId,
  MINUTE,
  type Repository,
  type Rules,
  type Student,
  secretOf,
  type World,
} from './world.ts';

/** Situations that the terms must reach. */
export const SITUATIONS = [
  'held back',
  'settled',
  'final',
  'not final',
  'limited',
  'lifted',
  'hidden violation',
  'changed score',
  'extra days in lab-grade',
  'extra days in lab-score',
  'late push without cost',
  'worse late version',
  'different scores in a group',
  'posted answer',
  'published personal text',
  'lab grade in Canvas',
  'approved',
  'waiting',
  'rejected',
  'changed verdict',
  ...withoutEachSetting().keys(),
];
type Reach = (situation: string) => void;
type Run = ReturnType<typeof readOutputs> & Awaited<ReturnType<Staff['deadline']>>;

function same(actual: unknown, expected: unknown, what: string) {
  equal(actual, expected, `${what}: ${actual}, but the model has ${expected}`);
}

/** Runs `deadline`, and compares its outputs with the model. */
export function comparisonOf(world: World, staff: Staff, reach: Reach) {
  const { rules } = world;
  const released = { lab3: new Map<Student, Score>(), lab4: new Map<Student, Score>() };
  /** Staff were told to send these students their personal page. */
  const withFile = new Set<Student>();
  const collectedAt = { lab3: 0, lab4: 0 };
  const repositoriesOf = (labs: readonly LabId[]) =>
    world.repositories.filter(
      (one) => labs.includes(one.lab) && !one.isLost && world.membersOf(one).length > 0,
    );

  /** Returns the students who are held back. */
  async function deadline(wanted: readonly LabId[]) {
    // The tool refuses to release a lab without any submission.
    const labs = wanted.filter((lab) =>
      repositoriesOf([lab]).some((one) =>
        world
          .membersOf(one)
          .some((member) =>
            one.pushes.some(({ code, at }) => code !== 0 && at <= cutoffOf(rules, member, lab)),
          ),
      ),
    );
    if (labs.length === 0) return [];
    world.now += MINUTE;
    for (const lab of labs) collectedAt[lab] = world.now;
    for (const one of world.repositories.filter(({ lab }) => labs.includes(lab)))
      for (const request of one.requests) request.isCollected = repositoriesOf(labs).includes(one);
    for (const one of repositoriesOf(labs)) {
      one.collected = [...one.pushes];
      if (one.pushes.some(({ code }) => code !== 0))
        for (const member of world.membersOf(one)) member.seenWorkingIn.add(one);
    }
    for (const one of world.students) {
      one.isKnown ||= one.login === one.githubLogin;
      one.isRenamePending = false;
    }
    const run = { ...(await staff.deadline(labs)), ...readOutputs(staff.folder) };
    const all = labs.flatMap((lab) =>
      world.students.map((student) => ({ student, lab, reason: run.of(student, lab).holdReason })),
    );
    try {
      for (const { student, lab, reason } of all) (reason ? checkHeld : checkReleased)(run, student, lab);
      for (const student of world.students) checkAllLabs(run, student);
      for (const one of repositoriesOf(labs)) checkRepository(run, one);
      checkPrivacy();
      ok(!run.canvasColumns.includes('Quiz (6)'), 'Canvas gets the column of another assignment');
    } catch (error) {
      if (error instanceof Error) error.message += `\n\ndeadline printed:${run.printed}`;
      throw error;
    }
    return all.filter(({ reason }) => reason);
  }

  function checkHeld(run: Run, student: Student, lab: LabId) {
    const { holdReason, canvas } = run.of(student, lab);
    const who = `${student.login}, ${lab}`;
    reach('held back');
    ok(hasAnomaly(rules, student, lab, world.now), `${who} is held back without an anomaly: ${holdReason}`);
    if (!holdReason.split('; ').every(isWaiting)) same(run.exitCode, 1, `${who} is held back; exit code`);
    same(canvas, undefined, `${who} is held back; Canvas`);
  }

  function checkReleased(run: Run, student: Student, lab: LabId) {
    const shown = run.of(student, lab);
    const who = `${student.login}, ${lab}`;
    const score = scoreOf(rules, student, lab);
    const before = released[lab].get(student);
    released[lab].set(student, score);
    if (hasStrayWork(student, lab) && !student.confirmed.has(lab))
      ok(before !== undefined && shown.flags !== '', `${who} has work elsewhere, but is released`);
    same(shown.status, 'released', `${who}, status`);
    // A released score stays, but is open until staff decide about points for another result.
    if (shown.hasOutdatedPoints) ok(before !== undefined && shown.isOpen, `${who} has outdated points`);
    else same(shown.isPassed, score.isPassed, `${who}, passed`);
    same(shown.daysLate, score.daysLate, `${who}, days late`);
    for (const [name, points] of Object.entries(shown.current)) same(points, score.points, `${who}, ${name}`);
    const isAllOrNothing = isPassFail(rules, lab) && score.points !== undefined;
    const allOrNothing =
      score.isEnough && score.approval === 'waiting' ? undefined : Number(score.isPassed) * 100;
    same(shown.canvas, isAllOrNothing ? allOrNothing : score.points, `${who}, Canvas`);
    const own = student.repository.lab3;
    if (
      own.collected.length === 0 &&
      own.name !== `lab3-${student.login}` &&
      shown.scoresPage !== score.points
    ) {
      if (new RegExp(`scores\\.md.*\\b${student.login}\\b`).test(run.printed)) withFile.add(student);
      ok(withFile.has(student), `${who}: staff are not told of a missing page`);
      same(shown.personalFile, score.points, `${who}, the file that replaces scores.md`);
    } else same(shown.scoresPage, score.points, `${who}, scores.md`);

    const submission = submissionOf(rules, student, lab);
    if (submission?.isWorse) {
      reach('worse late version');
      ok(
        student.confirmed.has(lab) || (before !== undefined && shown.flags !== ''),
        `${who} is released with a worse late version`,
      );
    }
    const limit = limitOf(rules, student, lab, submission?.code);
    if (limit) reach(limit);
    same(/limited|lifted/.exec(shown.limit)?.[0], limit, `${who}, limit`);
    student.liftable[lab] = limit === 'limited' ? submission?.code : undefined;
    if (hasHiddenViolation(rules, student, lab)) {
      reach('hidden violation');
      ok(
        student.confirmed.has(lab) || (before !== undefined && shown.flags !== ''),
        `${who} is released with a violation that staff haven't seen`,
      );
    }
    if (submission?.isLateForFree) reach('late push without cost');
    if (score.extraDays > 0) reach(`extra days in ${rules.slipDays.mode ?? 'lab-score'}`);
    if (score.isEnough && score.approval) reach(score.approval);
    if (before && before.points === score.points && before.isPassed !== score.isPassed)
      reach('changed verdict');
    if (before !== undefined && before.points !== score.points) reach('changed score');
  }

  /** Earlier releases stay, also for students who are held back now. */
  function checkAllLabs(run: Run, student: Student) {
    for (const lab of LABS)
      for (const [name, points] of Object.entries(run.of(student, lab).released))
        same(points, released[lab].get(student)?.points, `${student.login}, ${lab}, released in ${name}`);
    const { labGrade, canvasLabGrade, labPart, final, letter, isFinal } = run.of(student, 'lab3');
    const expected = gradesOf(rules, student);
    if (
      LABS.map((lab) => run.of(student, lab)).every(
        (one) => one.status === 'released' && !one.holdReason && !one.hasOutdatedPoints,
      )
    ) {
      same(labGrade, expected.labGrade, `${student.login}, lab grade`);
      const isSeen = LABS.every((lab) => collectedAt[lab] > lastPushOf(rules, student, lab));
      const isSettled =
        isSeen && LABS.every((lab) => run.of(student, lab).isLabFinal || !run.of(student, lab).flags);
      ok(isSeen || !isFinal, `${student.login} is final, although more work may come`);
      if (isSettled && expected.labPart !== undefined) same(isFinal, true, `${student.login}, final`);
      // Further work can turn a failure into a pass.
      if (isSettled || labPart !== undefined || expected.labPart)
        same(labPart, expected.labPart, `${student.login}, lab part`);
      same(final || undefined, isFinal ? expected.final : undefined, `${student.login}, final grade`);
      same(letter || undefined, isFinal ? expected.letter : undefined, `${student.login}, letter`);
      reach(isFinal ? 'final' : 'not final');
      const under = (some: Rules) => [
        gradesOf(some, student),
        LABS.map((lab) => scoreOf(some, student, lab)),
      ];
      for (const [name, without] of withoutEachSetting())
        if (isSettled && !isDeepStrictEqual(under({ ...rules, ...without(rules) }), under(rules)))
          reach(name);
    }
    if (canvasLabGrade === undefined) return;
    reach('lab grade in Canvas');
    same(canvasLabGrade, expected.labGrade, `${student.login}, lab grade in Canvas`);
  }

  function checkRepository(run: Run, repository: Repository) {
    const { lab, name, requests } = repository;
    const members = world.membersOf(repository);
    const isHeld = members.some((one) => run.of(one, lab).holdReason);
    const scores = new Set(members.map((one) => released[lab].get(one)?.points));
    const verdicts = new Set(members.map((one) => released[lab].get(one)?.verdict));
    const haveAllPassed = members.every((one) => released[lab].get(one)?.isPassed);
    for (const member of isHeld ? [] : members) {
      const { hasLabPage, labPage, isPassedOnPage } = run.of(member, lab);
      ok(hasLabPage, `${name} has no page`);
      // A score or verdict that only one member has is personal.
      same(labPage, scores.size === 1 && verdicts.size === 1 ? [...scores][0] : undefined, `${name}, page`);
      same(isPassedOnPage, scores.size === 1 && haveAllPassed, `${name}, passed on the page`);
      if (scores.size > 1) reach('different scores in a group');
    }
    for (const { number, isOpen, comments, answers, unnamed } of requests.filter((one) => !one.isWithdrawn)) {
      const reasons = [...answers, ...unnamed];
      const isDecided = members.some(({ adjustments }) =>
        adjustments.some(({ reason }) => answers.includes(reason)),
      );
      if (isOpen) ok(isHeld || !isDecided, `${name} #${number} is answered, but stays open`);
      else ok(comments.length > 0 && reasons.length > 0, `${name} #${number} is closed without an answer`);
      for (const reason of comments.join().match(/\w+ at \d+/g) ?? []) {
        reach('posted answer');
        ok(reasons.includes(reason), `${name} #${number} has the answer to another request`);
        same(
          requests.filter((one) => one.comments.join().includes(reason)).length,
          1,
          `${name}, issues with one answer`,
        );
      }
    }
  }

  function checkPrivacy() {
    for (const { text, place, readers } of world.written.splice(0))
      for (const student of world.accounts.filter((one) => text.includes(secretOf(one)))) {
        reach('published personal text');
        ok(
          readers.every((one) => one === student),
          `${place} shows personal text of ${student.login} to others`,
        );
      }
  }

  /** Staff name the repositories that weren't found, and confirm all other grades. No one may be held back after that. */
  async function deadlineWithRemedies(labs: readonly LabId[]) {
    let held = await deadline(labs);
    if (held.length === 0) return;
    const lost = held.filter(({ student, lab }) => student.repository[lab].isLost);
    for (const { student, lab } of lost) {
      const one = student.repository[lab];
      if (one.isLost)
        staff.addRow('repositories.csv', { lab, owner: one.group ?? student.login, repository: one.name });
      one.isLost = false;
      one.isAssigned = true;
    }
    if (lost.length > 0) held = await deadline(labs);
    for (const { student, lab } of held) {
      staff.confirm([student.login], lab);
      student.confirmed.add(lab);
    }
    if (held.length > 0) held = await deadline(labs);
    same(held[0]?.reason, undefined, 'held back after the remedy');
    reach('settled');
  }

  function checkTerminal() {
    for (const student of world.students) {
      const text = staff.slip(student.login);
      for (const lab of LABS)
        same(scoreInLedger(text, lab), released[lab].get(student)?.points, `${student.login}, ${lab}, slip`);
    }
  }

  return { deadline, deadlineWithRemedies, checkTerminal };
}
