import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { beforeAll, describe, expect, it } from 'vitest';
import { feedbackPages } from '../../src/platforms/github/feedback-pages.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { APPROVAL } from './approval.ts';
import { AUTUMN } from './autumn.ts';
import { LABS, privateFolderOf } from './folder.ts';
import { POINTS } from './points.ts';

const table = (...path: string[]) =>
  parse<Record<string, string>>(readFileSync(join(...path)), { bom: true, columns: true });

/** A lab grade that would pass in each of these terms, although the lab part isn't passed. */
const hidesFailure = ({ labGrade, labPart = 'passed' }) => labPart !== 'passed' && Number(labGrade) > 60;

describe.each([POINTS, APPROVAL, AUTUMN])('a term under the policy $policy', (term) => {
  const students = Object.entries(term.students);
  const labs = students.flatMap(([login, { scores, failed, waiting }]) =>
    LABS.map((lab) => {
      const score = scores[lab - 1];
      const verdict = failed?.includes(lab) ? 'not passed' : waiting?.includes(lab) ? 'open' : 'passed';
      const isAllOrNothing = term.passFailLabs.includes(lab) && typeof score === 'number';
      return {
        ...{ login, lab, score, verdict },
        cell: typeof score === 'number' ? score.toFixed(2) : (score ?? ''),
        exported: isAllOrNothing ? { passed: 100, 'not passed': 0, open: undefined }[verdict] : score,
      };
    }),
  );
  const exported = [
    ...labs.flatMap(({ login, lab, exported }) =>
      exported === undefined ? [] : `id-${login}, Lab ${lab}: ${exported}`,
    ),
    ...students.flatMap(([login, { grades }]) =>
      grades.labGrade && !hidesFailure(grades) ? `id-${login}, Lab grade: ${Number(grades.labGrade)}` : [],
    ),
  ].sort();
  const cellsOf = (rows: Record<string, string>[], id: string) =>
    rows
      .filter((row) => row[id])
      .flatMap((row) =>
        Object.entries(row)
          .filter(([title]) => title.startsWith('Lab '))
          .map(
            ([title, cell]) =>
              `${row[id]}, ${title.replace(/ \(\d\)/, '')}: ${/^\d/.test(cell) ? Number(cell) : cell}`,
          ),
      )
      .sort();

  let folder: string;
  async function run(args: string[], expected = 0) {
    const { exitCode, stdout, stderr } = await runCommand(process.cwd(), ...args, '--private', folder);
    expect(exitCode, `${args.join(' ')}\n${stdout}\n${stderr}`).toBe(expected);
  }

  beforeAll(async () => {
    folder = privateFolderOf(term);
    for (const [login, { commands = [], refused = [] }] of students)
      for (const [index, command] of [...commands, ...refused].entries())
        await run(
          [...command.split(' '), '--student', login, '--reason', `Reason ${index}`, '--by', 'ta'],
          index < commands.length ? 0 : 2,
        );
    for (const lab of LABS) await run(['release', '--lab', String(lab), '--by', 'ta']);
    await run(['report']);
  });

  it('has the expected grades in grades.csv', () => {
    const rows = table(folder, 'report/csv/grades.csv');
    expect(rows).toMatchObject(students.map(([login, { grades }]) => ({ login, ...grades })));
    for (const { login, lab, cell } of labs)
      expect(rows.find((row) => row.login === login)).toMatchObject({
        [`lab${lab}`]: cell,
        [`lab${lab}Released`]: cell,
      });
  });

  it('has the final points of those who failed in report.json', () => {
    const report = JSON.parse(readFileSync(join(folder, 'report/report.json'), 'utf8'));
    expect(report.students).toMatchObject(
      students.map(([login, { failedWith }]) => ({
        login,
        ...(failedWith && { final: { shown: failedWith } }),
      })),
    );
  });

  it('has the expected scores and verdicts in labs.csv', () => {
    expect(table(folder, 'report/csv/labs.csv')).toMatchObject(
      labs.map(({ login, lab, cell, verdict }) => ({
        login,
        lab: `lab${lab}`,
        score: cell,
        released: cell,
        passed: verdict,
        status: 'released',
      })),
    );
  });

  it('gives Canvas the same scores', async () => {
    const out = join(scratchFolder(), 'filled.csv');
    await run(['canvas', join(folder, 'export.csv'), '--out', out]);
    expect(cellsOf(table(out), 'SIS User ID').filter((cell) => !cell.endsWith(': '))).toEqual(exported);
  });

  it('gives Moodle the same scores, without EX or empty cells', async () => {
    const out = scratchFolder();
    await run(['moodle', '--out', join(out, 'moodle.csv')]);
    const rows = readdirSync(out)
      .filter((file) => file.endsWith('.csv'))
      .flatMap((file) => table(out, file));
    expect(cellsOf(rows, 'idnumber')).toEqual(exported.filter((cell) => !cell.endsWith('EX')));
  });

  it("has the same scores and verdicts on the students' pages", () => {
    const read = termOf(readBook(folder, readPolicy(folder).course));
    for (const { login, lab, score, verdict } of labs) {
      const who = `${login}, Lab ${lab}`;
      const pages = feedbackPages(read, ['lab1', `lab${lab}`], login, 'https://github.example/course/work');
      const scores = pages.get('scores.md') ?? '';
      const [row = '', points] = new RegExp(`^\\| Lab ${lab} \\| ([\\d.]*).*`, 'm').exec(scores) ?? [];
      expect(points, who).toBe(typeof score === 'number' ? String(score) : '');
      expect(new RegExp(`^Not passed:.*Lab ${lab}`, 'm').test(scores), who).toBe(verdict === 'not passed');
      if (verdict === 'open') expect(row, who).toContain('needs approval');
      const isInGroup = term.files['groups.csv']?.includes(`lab${lab},north,${login}`);
      if (isInGroup || typeof score !== 'number') continue;
      const page = pages.get(`lab${lab}.md`) ?? '';
      expect(page, who).toContain(`**${score} of 100 points`);
      expect(page.includes('points: passed'), who).toBe(verdict === 'passed');
      for (const mark of page.match(/(more than|at least) \d+/g) ?? []) expect(mark, who).toBe(term.markText);
    }
  });
});
