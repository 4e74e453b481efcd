/** Law 16. That a fault stops nothing else follows from laws 11 and 13, which allow only for an expired token and a public repository. */
import { expect } from 'vitest';
import type { Reach } from '../../laws/reach.ts';
import { nextIn } from '../../laws/screen.ts';
import { STUDENTS, timeOf } from '../../laws/terms.ts';
import { DAY, localTime } from '../../world.ts';
import type { Assistant } from '../assistant.ts';

const WEEK = 7 * DAY;

export function checkRun({ cron, play }: Assistant, reach: Reach): void {
  const { exitCode, errors } = cron.runs.at(-1);
  expect(exitCode === 2, `the run fails: ${errors}`).toBe(play.world.isTokenExpired);
  if (cron.killCount > 0) reach('repeated after a kill');
  if (exitCode !== 2) return;
  expect(errors, 'the mail of a failed run').toContain('token');
  const overview = play.office.read('report/index.html').replace(/<(script|style).*?<\/\1>|<[^>]*>/gs, ' ');
  expect(overview, 'the overview after a failed run').toMatch(/failed.*token/s);
  reach('failed run');
}

export function checkLog({ cron }: Assistant): void {
  const { printed, at } = cron.runs.at(-1);
  const day = localTime(at).slice(0, 10);
  expect(printed.trim().split('\n')[0], 'the start of the log').toMatch(
    new RegExp(`${day}|\\b${Number(day.slice(8))} February 2020`),
  );
}

export function checkMail({ cron, play, taken }: Assistant, reach: Reach): void {
  const { errors, printed, at } = cron.runs.at(-1);
  for (const fault of play.faults) {
    const mails = cron.mailsAbout(fault);
    // Disabled issues matter only with news, and the tool first looks for a repository when its lab is due.
    if (fault.kind === 'disabled issues' && mails.length === 0) continue;
    if (fault.kind === 'public repository' && at < play.due[fault.lab]) continue;
    expect(mails.filter((one) => one.at > at - WEEK).length, `this week's mails about: ${fault.kind}`).toBe(
      1,
    );
    if (mails.length > 1) reach('weekly reminder');
  }
  const week = cron.mailsSince(at - WEEK);
  const { isDone, isWaiting, text } = nextIn(printed.replace(errors, ''));
  if (!isDone && !isWaiting) expect(week.length, `this week's mails, with "${text}"`).toBeGreaterThan(0);
  if (errors === '') return;
  // A need is new if it ended and came back. It ends with a remedy, or with decisions about all students whom it names.
  const named = STUDENTS.filter((who) => new RegExp(`\\b${who}\\b`).test(errors));
  const lastDecisions = named.map((who) =>
    Math.max(...[...play.recorded, ...play.extensions].filter((one) => one.who === who).map(timeOf)),
  );
  const decidedAt = Math.max(
    ...taken.map((one) => one.at),
    named.length > 0 ? Math.min(...lastDecisions) : 0,
    // A decision about any student can reopen the term, which then ends again.
    ...(/grades are final/.test(errors) ? [...play.recorded, ...play.extensions].map(timeOf) : []),
  );
  const copies = week.filter((one) => one.errors === errors && decidedAt < one.at);
  expect(copies.length, `copies of the mail "${errors}"`).toBe(1);
  expect(errors, 'a mail').not.toMatch(/^(Warning|Note|Telling|Nothing new|Next, )|repositor\w+ updated/m);
}
