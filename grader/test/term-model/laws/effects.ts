/** Part of law 6: what a decision prints is what the next report shows, for each student of the class. */
import { parse } from 'csv-parse/sync';
import { expect } from 'vitest';
import { plainTime } from '../../../src/course/policy/dates.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { readPolicy } from '../../../src/term/gradebook/facts/rules/policy.ts';
import { csvFiles } from '../../../src/term/report/tables.ts';
import { DAY, DUE, localTime } from '../world.ts';
import type { Ran, Row } from './office.ts';
import type { Play } from './play.ts';
import type { Reach } from './reach.ts';

export const DECISIONS = ['adjust', 'resit', 'oral', 'enter', 'confirm', 'complete'];

const GRADE_COLUMNS = {
  'lab grade': 'labGrade',
  'lab part': 'labPart',
  'final grade': 'finalGrade',
  letter: 'letter',
  course: 'all',
};

/** The values of the report's tables, by keys such as `ada lab3 deadline`. */
function reported({ office: { folder } }: Play): Row {
  const term = termOf(readBook(folder, readPolicy(folder).course));
  const files = csvFiles(term);
  const rowsOf = (name: string) => parse<Row>(files.get(name), { bom: true, columns: true });
  return Object.fromEntries([
    ...rowsOf('labs.csv').flatMap(({ login, lab, due, score, charged }) => [
      [`${login} ${lab} deadline`, plainTime(due)],
      [`${login} ${lab} score`, score === 'EX' ? score : `${score}/${charged}`],
    ]),
    ...rowsOf('grades.csv').flatMap((row) =>
      Object.entries(GRADE_COLUMNS).map(([name, column]) => [`${row.login} ${name}`, row[column] || 'none']),
    ),
  ]);
}

function asInReport(name: string, text: string): string {
  if (name !== 'score') return text === 'not final' ? 'open' : text;
  if (text === 'exempt') return 'EX';
  const points = text.startsWith('no points') ? '' : Number.parseFloat(text).toFixed(2);
  return `${points}/${/(\d+) late days?/.exec(text)?.[1] ?? 0}`;
}

const NAMES = `deadline|score|${Object.keys(GRADE_COLUMNS).join('|')}`;
const CHANGE = new RegExp(`^([\\w, ]+): (${NAMES}) (.*) → (.*)$`, 'gm');
const NO_CHANGE = /^([\w, ]+): no effect on the (deadline|score), which stays (.*?), because ./gm;

/** Each value that the output names, before and after. */
function printedValues(printed: string): Map<string, string[]> {
  // A student's grades share a line.
  const single = printed.replace(
    /^([\w, ]+): (.* → .*)$/gm,
    (_, about, all) => `${about}: ${all.replaceAll('; ', `\n${about}: `)}`,
  );
  const lines = [...single.matchAll(CHANGE), ...printed.matchAll(NO_CHANGE)];
  return new Map(
    lines.flatMap(([, about, name, before, after = before]) => {
      const words = about.split(', ');
      const lab = /^lab\d$/.test(words.at(-1)) ? [words.pop()] : [];
      const values = [before, after].map((text) => asInReport(name, text));
      return words.map((login) => [[login, ...lab, name].join(' '), values]);
    }),
  );
}

export async function withTrueEffects(play: Play, run: () => Promise<Ran>, reach: Reach): Promise<Ran> {
  const before = reported(play);
  const ran = await run();
  if (ran.exitCode === 2) return ran;
  const after = reported(play);
  const printed = printedValues(ran.printed);
  const changed = Object.keys(after).filter((key) => before[key] !== after[key]);
  for (const key of new Set([...changed, ...printed.keys()]))
    expect(printed.get(key), `${key} after ${ran.args.join(' ')}:\n${ran.printed}`).toEqual([
      before[key],
      after[key],
    ]);
  expect(ran.printed, 'an effect, or why there is none').toMatch(
    / → |no effect.*because|not graded yet|Nothing was changed: /,
  );
  for (const key of changed) reach(`printed ${key.replace(/^\S+ (lab\d )?/, '')}`);
  if (/no effect on the/.test(ran.printed)) reach('printed why not');
  return ran;
}

/** Decisions that the generated terms type into tables, or don't make. */
export async function tryDecisions(play: Play, reach: Reach) {
  const lab = play.term.labs.at(-1);
  const until = (days: number) => localTime(DUE[lab] + days * DAY);
  const commands = [
    ['enter', 'extension', '--until', until(9)],
    ['enter', 'extension', '--until', until(2)],
    ['enter', 'extension', '--until', until(9), '--remove'],
    ['enter', 'exemption'],
    ['enter', 'exemption', '--remove'],
    ['adjust', '--kind', 'carried-over', '--value', '70'],
    ['adjust', '--points', '+10'],
  ];
  await play.office.tryOut(async () => {
    for (const words of commands) {
      const args = [...words, '--student', 'cyd', '--lab', lab.slice(3), '--reason', 'Agreed', '--by', 'ta'];
      const ran = await withTrueEffects(play, () => play.office.run(...args), reach);
      expect(ran.exitCode, ran.printed).toBe(0);
    }
  });
}
