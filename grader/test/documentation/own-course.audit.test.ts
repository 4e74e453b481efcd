/** One lecturer follows the pages about her own course, each of which starts where the one before it ends. */
import { chmodSync, cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { zipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { FakeGitHub } from '../github/server.ts';
import { newLecturer, PRIVATE } from './lecturer.ts';
import { readPages } from './pages.ts';
import { blocksIn, followPage } from './shown-output.ts';

const START = 'docs/for-teachers/running-a-term.md';
const CHANGING = 'docs/for-teachers/changing-a-lab.md';
const STUDENTS = ['ada', 'bob', 'eve', 'kim'];
const LAB_1 = 'solutions-private/lab1-getting-started';
const LAB_3 = 'solutions-private/lab3-failure-detector';

const github = new FakeGitHub(STUDENTS);

/** The work of the example's class. Kim's Lab 1 differs from Ada's in one declaration. */
function submit({ path, save }) {
  const work = {
    'lab1/ada': `${LAB_1}/solution`,
    'lab1/eve': `${LAB_1}/variants/tickets`,
    'lab1/kim': `${LAB_1}/solution`,
    'lab3/north': `${LAB_3}/solution`,
    'lab3/south': `${LAB_3}/variants/round-numbers`,
  };
  for (const [name, source] of Object.entries(work))
    cpSync(path(source), path(`../${name}`), { recursive: true });
  const edited = '../lab1/kim/rot13.ts';
  save(edited, `${readFileSync(path(edited), 'utf8')}export const SHIFT_OF_KIM = 13;\n`);
  const zipped = path(`${LAB_1}/variants/promise-chains`);
  const files = readdirSync(zipped, { recursive: true }).filter((name) => /\.\w+$/.test(name));
  save(
    '../lab1/bob.zip',
    zipSync(Object.fromEntries(files.map((name) => [name, readFileSync(`${zipped}/${name}`)]))),
  );
}

/** Stands in for the exam room, which needs a browser. */
async function examine({ path, save, run }) {
  await run('npm run oral');
  const sheet = parse(readFileSync(path(`${PRIVATE}/oral/marking.csv`)), { bom: true, columns: true });
  const rows = sheet.map(({ packet }) => `${packet},passed,Good,Tove,2026-12-03\n`);
  save('../exams.csv', `packet,outcome,reason,by,at\n${rows.join('')}`);
  await run('npm run oral -- import ../exams.csv');
}

it('a lecturer runs a term, hands out a lab on GitHub, changes the course and updates it', async () => {
  await github.start();
  onTestFinished(() => github.stop());
  const lecturer = newLecturer(github.variables);
  const { save, path } = lecturer;
  // The jail runs as another user.
  chmodSync(path('..'), 0o755);
  const read = (name) => readFileSync(path(name), 'utf8');
  async function run(command) {
    if (command.includes('--from ../lab1')) submit(lecturer);
    if (command === 'npm run deadline') await examine(lecturer);
    // The starter code fails its checks.
    return lecturer.run(command, command.endsWith('--check') ? 1 : 0);
  }

  await followPage(START, { run, save });
  for (const lab of ['lab1-getting-started', 'lab3-failure-detector'])
    expect.soft(existsSync(path(`../labs-template/labs/${lab}/README.md`)), lab).toBe(true);
  const grades = parse(read(`${PRIVATE}/report/csv/grades.csv`), { bom: true, columns: true });
  expect.soft(grades.map(({ login, finalGrade }) => [login, finalGrade])).toEqual([
    ['ada', '100.00'],
    ['bob', '98.50'],
    ['eve', '100.00'],
    ['kim', '100.00'],
  ]);

  // The next term has the same class.
  const tables = ['roster.csv', 'groups.csv'].map((name) => [name, read(`${PRIVATE}/${name}`)]);
  rmSync(path(PRIVATE), { recursive: true });
  for (const [name, text] of tables) save(`${PRIVATE}/${name}`, text);
  await followPage('docs/for-teachers/github.md', { run, save }, (heading) => heading === 'Hand out a lab');
  expect([...github.repository('lab3-north').members].sort()).toEqual(['ada', 'bob']);

  const course = JSON.parse(read('labs/course.json'));
  const entries = blocksIn(readPages(CHANGING)[0].text).filter(({ language }) => language === 'json');
  const labs = [...course.labs, ...entries.map(({ code }) => JSON.parse(code))];
  save('labs/course.json', JSON.stringify({ ...course, labs, lastDay: '2027-04-30 23:59' }));
  await followPage(CHANGING, { run, save });
  expect(await run('npm run rules')).toContain('6. Raft');

  await run('git init -q && git add -A && git commit -m "Create the course"');
  await run('cd ../distributed-systems-labs');
  await followPage('docs/upgrading.md', {
    run: (command) => run(command.replace('ds-labs update', '$& --yes')),
    save,
  });
  expect(read('labs/course.json')).toContain('Raft');
});
