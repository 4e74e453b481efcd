/** One lecturer follows the pages about her own course, each of which starts where the one before it ends. */
import { existsSync, readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { FakeGitHub } from '../github/server.ts';
import { newLecturer, PRIVATE } from './lecturer.ts';
import { readPages } from './pages.ts';
import { blocksIn, followPage } from './shown-output.ts';

const CHECK = 'labs/lab2-networking/checks/udp.check.ts';

it('a lecturer creates a course, hands out two labs, changes the course and updates it', async () => {
  const github = new FakeGitHub(['ada', 'bob']);
  await github.start();
  onTestFinished(() => github.stop());
  const { save, path, ...terminal } = newLecturer(github.variables);
  const read = (name) => readFileSync(path(name), 'utf8');
  // The starter code fails its checks.
  const run = (command) => terminal.run(command, command.endsWith('--check') ? 1 : 0);

  await followPage('docs/for-teachers/setting-up.md', { run, save });
  for (const lab of ['lab2-networking', 'lab3-failure-detector'])
    expect.soft(existsSync(path(`../labs-template/labs/${lab}/README.md`)), lab).toBe(true);
  expect([...github.repository('lab3-north').members].sort()).toEqual(['ada', 'bob']);

  const snippets = blocksIn(readPages('docs/for-teachers/changing-a-lab.md')[0].text);
  const snippet = (language) => snippets.find((one) => one.language === language && !one.file).code.trim();
  async function runWithExtraPoint(command) {
    const original = read(CHECK);
    save(CHECK, original.replace(snippet('ts'), snippet('ts').replace('points: 1', 'points: 2')));
    const printed = await terminal.run(command, 2);
    save(CHECK, original);
    return printed;
  }
  await followPage('docs/for-teachers/changing-a-lab.md', {
    run: (command) => (command.includes('../preview') ? runWithExtraPoint(command) : run(command)),
    save,
  });
  const course = JSON.parse(read('labs/course.json'));
  save(
    'labs/course.json',
    JSON.stringify({ ...course, labs: [...course.labs, JSON.parse(snippet('json'))] }),
  );
  expect(await run('npm run rules')).toContain('6. Raft');
  await run('npm run report');
  expect.soft(read(`${PRIVATE}/report/csv/grades.csv`)).toMatch(/^ada,.*,85\.00,82\.00,/m);

  await run('git commit -am "Change the course"');
  await run('cd ../distributed-systems-labs');
  await followPage('docs/upgrading.md', {
    run: (command) => run(command.replace('ds-labs update', '$& --yes')),
    save,
  });
  expect(read('labs/course.json')).toContain('Raft');
});
