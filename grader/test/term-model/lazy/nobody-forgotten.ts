/** Law 12. */
import { expect } from 'vitest';
import type { Reach } from '../laws/reach.ts';
import { nextIn, withoutFindings } from '../laws/screen.ts';
import { timeOf } from '../laws/terms.ts';
import { DAY, DUE } from '../world.ts';
import type { Assistant } from './assistant.ts';
import { waitingForApproval } from './chores.ts';
import { takenFor } from './truth.ts';

/** Looks at the last command. */
export function checkNobodyIsForgotten(assistant: Assistant, reach: Reach): void {
  const { args, printed } = assistant.play.commands.at(-1);
  const isWholeRun = args[0] === 'deadline' && !args.includes('--lab');
  if (isWholeRun) checkReminders(assistant, withoutFindings(printed), reach);
  if (!nextIn(printed).isDone) return;
  checkRoster(assistant, reach);
  checkSuspicions(assistant, reach);
  // No other command looks at all repositories.
  if (isWholeRun)
    for (const { isOpen, comments } of assistant.play.world.repositories.flatMap((one) => one.requests)) {
      expect(!isOpen && comments.length > 0, 'each request has an answer').toBe(true);
      reach('answered request');
    }
}

function checkReminders(assistant: Assistant, screen: string, reach: Reach): void {
  const { play, term } = assistant;
  // An approval can't help a student who has failed the labs.
  if (waitingForApproval(assistant).some(({ who }) => play.grade(who).labPart === 'open')) {
    expect(screen, 'the screen while an approval is missing').toMatch(/approval/);
    reach('missing approval');
  }
  if (term.platform === 'github' && play.ownerOf('Bob', 'lab4') === 'team-b' && Date.now() > DUE.lab4) {
    expect(screen, "the screen while Bob can read his old group's work").toMatch(/Bob.*lab4-team-a/i);
    reach('access to the old group');
  }
}

function checkRoster(assistant: Assistant, reach: Reach): void {
  const { play, term } = assistant;
  const grades = play.office.table('report/csv/grades.csv');
  for (const { name, studentId, email } of play.office.table('roster.csv')) {
    const hasLeft = play.commands.some(
      ({ args }) => args[1] === 'left' && [name, studentId, email].some((one) => args.includes(one)),
    );
    const { all = '', exam } = grades.find((one) => one.studentId === studentId) ?? {};
    if (hasLeft) reach('left without a login');
    else expect(all, `the outcome of ${name}`).toMatch(/^(not )?passed$/);
    if (exam === 'absent') reach('absent from the exam');
  }
  if (play.commands.some(({ args }) => args.includes('oral-absent'))) reach('absent from the oral exam');
  for (const work of play.works.filter(({ who }) => who === 'eve')) {
    const createdAt = timeOf(term.events.find(({ kind }) => kind === 'enrolment'));
    if (Number(play.lab('eve', work.lab).charged) <= Math.ceil((timeOf(work) - createdAt) / DAY)) continue;
    expect(takenFor(assistant, 'eve', work.lab), 'decisions on days without a repository').not.toEqual([]);
    reach('days without a repository');
  }
}

function checkSuspicions({ play, term, taken }: Assistant, reach: Reach): void {
  for (const lab of term.labs) {
    const [first, second] = ['ann', 'cyd'].map((who) =>
      play.works.find((one) => one.lab === lab && timeOf(one) === Date.parse(play.lab(who, lab).submittedAt)),
    );
    if (!first || !second || ['revision', 'code', 'otherFile'].some((key) => first[key] !== second[key]))
      continue;
    // The last comments are graded. A copy with other comments isn't identical, and only `similarity` finds it.
    const commentOf = (work: typeof first) =>
      play.works.findLast(
        (one) =>
          !one.isOnBranch &&
          play.ownerOf(one.who, lab) === play.ownerOf(work.who, lab) &&
          ['lab', 'revision', 'code', 'otherFile'].every((key) => one[key] === work[key]),
      )?.comment;
    if (commentOf(first) !== commentOf(second)) continue;
    expect(
      taken.flatMap(({ args }) => args),
      'decisions on identical code',
    ).toContain('--dismiss');
    reach('decided suspicion');
  }
}
