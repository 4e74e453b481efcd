/** Law 13. Laws 11 and 14 check that her pages are true, so a change of a result there is news. */
import { expect } from 'vitest';
import type { Play } from '../../laws/play.ts';
import type { Reach } from '../../laws/reach.ts';
import { type Login, STUDENTS } from '../../laws/terms.ts';
import { DAY } from '../../world.ts';
import type { Assistant } from '../assistant.ts';
import { canPublish, labPage, mentionsOf, personalPage, verdictOf } from '../pages.ts';
import { chancesIn, endsSoon } from './chances.ts';

/** What she must hear of when it is new. Each begins with its kind. */
function factsOf({ play, term }: Assistant, who: Login): string[] {
  return term.labs.flatMap((lab) => {
    const facts = {
      verdict: verdictOf(play, who, lab),
      score: new RegExp(`^\\| Lab ${lab.slice(3)} \\| ([\\d.]+)`, 'm').exec(personalPage(play, who))?.[1],
      deadline: play.due[lab],
      hold: (Date.now() > play.due[lab] && play.hasUnmergedWork(who, lab)) || undefined,
    };
    return Object.entries(facts).flatMap(([kind, value]) =>
      value === undefined ? [] : `${kind} ${lab} ${value}`,
    );
  });
}

/** What she may hear of: her resits, and the bold lines, scores and deadlines on her pages. */
function headlinesOf(play: Play, who: Login): string {
  const pages = [personalPage(play, who), ...play.term.labs.map((lab) => labPage(play, who, lab))];
  const resits = play.recorded.filter((one) => one.kind === 'resit' && one.who === who);
  return (
    resits.length +
    String(
      pages
        .join('\n')
        .match(
          /^(\*\*.*?\*\*|[|-] Lab \d.*|Due .*|## Lab grade.*|The work for .*|.*submission for Lab .*)/gm,
        ),
    )
  );
}

function canNotify(play: Play, who: Login): boolean {
  const repositories = play.term.labs.map((lab) => play.repositoryOf({ who, lab }));
  return canPublish(play, who) && repositories.every((one) => !one.hasIssuesDisabled && !one.isUnreachable);
}

/** Returns the check for each morning of one term. */
export function hearsOfNews(reach: Reach): (assistant: Assistant) => void {
  const known = new Map<Login, { at: number; facts: string[]; headlines: string; grade?: string }>();
  return (assistant) => {
    const { play, taken } = assistant;
    for (const who of STUDENTS.filter((one) => canNotify(play, one))) {
      const old = known.get(who);
      const [facts, headlines] = [factsOf(assistant, who), headlinesOf(play, who)];
      const grade = /^## Lab grade.*: (.*)/m.exec(personalPage(play, who))?.[1];
      known.set(who, { at: Date.now(), facts, headlines, grade });
      if (old === undefined) continue;
      const mentions = mentionsOf(play, who, old.at).map(({ text }) => text);
      for (const cost of personalPage(play, who).match(/submission for Lab .* uses \d+ late/g) ?? [])
        expect(
          mentionsOf(play, who, 0)
            .map(({ text }) => text)
            .join(),
          `what ${who} has heard of late days`,
        ).toContain(cost);
      const news = facts
        .filter((one) => !old.facts.includes(one))
        // These terms don't run `repositories create`, so the tool knows no repository before the first deadline.
        .filter((one) => old.at > play.due.lab3 || !one.startsWith('deadline'));
      if (news.length > 0) expect(mentions, `what ${who} hears of: ${news}`).not.toEqual([]);
      else if (headlines === old.headlines && taken.every(({ at }) => at < old.at))
        expect(
          mentions.filter((text) => !REMINDER.test(text)),
          `what ${who} hears without news`,
        ).toEqual([]);
      for (const [, lab, passes] of news
        .map((one) => one.split(' '))
        .filter(([kind]) => kind === 'verdict')) {
        const line = mentions
          .join('\n')
          .split('\n')
          .findLast((one) => one.startsWith(`- Lab ${lab.slice(3)}:`));
        if (passes === 'false') expect(line, `what ${who} hears of failing ${lab}`).toContain('Please act');
        else expect(line ?? '', `what ${who} hears of passing ${lab}`).not.toContain('needs a repair');
      }
      if (grade !== undefined && old.grade !== undefined && grade !== old.grade)
        expect(mentions.join(), `what ${who} hears of the lab grade ${grade}`).toContain('lab grade');
      for (const one of news) reach(`heard of a ${one.split(' ')[0]}`);
    }
  };
}

const REMINDER = /last chance/i;

export function checkReminders(assistant: Assistant, reach: Reach): void {
  const { play } = assistant;
  for (const { who, lab, last } of chancesIn(assistant).filter(endsSoon)) {
    if (!canNotify(play, who)) continue;
    const reminders = mentionsOf(play, who, last - 3 * DAY).filter(({ text }) => REMINDER.test(text));
    expect(reminders.length, `reminders of ${who}'s last chance in ${lab}`).toBeGreaterThan(0);
    reach('heard of a last chance');
  }
}

export function checkPosts({ play: { world } }: Assistant): void {
  for (const repository of world.repositories) {
    const posts = world.posts.filter((one) => one.repository === repository);
    const place = `the posts in ${repository.name}`;
    expect(new Set(posts.map(({ issue }) => issue)).size, `the issues with ${place}`).toBeLessThan(2);
    const texts = posts.map(({ text }) => text);
    // A score that changes back is news again. The first post also has an introduction.
    const repeated = texts.filter((text, i) => texts[i - 1]?.startsWith(text));
    expect(repeated, `repetitions in ${place}`).toEqual([]);
    for (const text of texts) {
      expect(text, place).toMatch(/https:\/\/github\.example\/course\/\S+\.md/);
      expect(text, place).not.toMatch(/\d points|passes|passed|(n't|not) pass|fail/);
      if (repository.readers.size > 1)
        expect(text, place).not.toMatch(/extension|slip|\d late day|last chance|costs/i);
    }
  }
}
