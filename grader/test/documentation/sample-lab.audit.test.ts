/** The pages whose examples use the sample lab of `new-lab`. All graded code is our own, so it needs no jail. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newLecturer, PRIVATE } from './lecturer.ts';
import { readPages, root } from './pages.ts';
import { followPage } from './shown-output.ts';

const deadline = '2026-05-08T23:59';
const COURSE = {
  title: 'Distributed systems',
  timeZone: 'Europe/Berlin',
  year: 2026,
  passAbove: 60,
  searchFactor: 1,
  labs: [
    {
      id: 'lab12',
      title: 'Broadcast',
      work: 'individual',
      grading: 'points',
      weight: 1,
      hours: [2, 4],
      deadline,
    },
  ],
  lastDay: deadline,
  slipDays: { free: 0, maxLateDays: 0 },
};

const { save, path, ...terminal } = newLecturer();
const read = (name) => readFileSync(path(name), 'utf8');

function run(command) {
  return terminal.run(
    command
      .replace(/run oral$/, '$& -- --seed 1')
      .replace(/run (grade|oral|similarity) -- (?!seeds|merge|import).*/, '$& --sandbox=none'),
  );
}

/** Ada submits the sample solution, and Bob a copy in which a variable is renamed. */
async function createTerm() {
  await run('cd ../my-course');
  cpSync(join(root, 'labs/course.json'), path('labs/course.json'));
  const scripts = ['grade', 'oral', 'similarity', 'approve', 'adjust'].map((name) => [
    name,
    `ds-labs ${name}`,
  ]);
  save('package.json', JSON.stringify({ type: 'module', scripts: Object.fromEntries(scripts) }));
  await run('npx ds-labs new-lab lab12-broadcast');
  save('labs/course.json', JSON.stringify(COURSE));
  for (const folder of [`${PRIVATE}/ada`, `${PRIVATE}/bob`, '../clones/ada', '../earlier/2026/p1'])
    cpSync(path('solutions-private/lab12-broadcast/solution'), path(folder), { recursive: true });
  const copy = `${PRIVATE}/bob/broadcast-node.ts`;
  save(copy, read(copy).replaceAll('unacked', 'waiting'));
  save(`${PRIVATE}/seeds.json`, JSON.stringify({ lab12: [740432944] }));
  save(`${PRIVATE}/roster.csv`, 'name,studentId,login,email\nAda Example,1,ada,\nBob Example,2,bob,\n');
  const rows = ['ada', 'bob'].map((login) => `lab12,${login},${login},,2026-05-07T12:00:00Z,staff,0\n`);
  save(
    `${PRIVATE}/submissions.csv`,
    `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${rows.join('')}`,
  );
}

it('a lecturer grades the sample lab, gets the oral question that the manual quotes, and finds a copy', async () => {
  await createTerm();
  await run('npm run grade -- batch');
  save('labs/course.json', JSON.stringify({ ...COURSE, approval: { attempts: 2 } }));
  await followPage('docs/for-teachers/oral-exams.md', { run, save });

  const [{ text }] = readPages('docs/for-teachers/oral-exams.md');
  const quoted = [...text.matchAll(/^> (?:- )?(.+)/gm)].map(([, line]) => line);
  const { questions } = JSON.parse(read(`${PRIVATE}/oral/lab12/ada/ada.json`));
  const starts = questions.map(({ question, given, good }) =>
    [question, ...given, ...good].slice(0, quoted.length),
  );
  expect(starts).toContainEqual(quoted);

  save('labs/course.json', JSON.stringify(COURSE));
  const isAboutCode = (heading) => heading === 'Looking at the code';
  await followPage('docs/for-teachers/common-tasks.md', { run, save }, isAboutCode);
});
