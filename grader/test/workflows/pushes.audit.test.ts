/** What a student sees after each of a series of pushes. `npm run generate` rewrites the transcript. */
import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { expectGenerated, withoutHandoutLines } from '../generate/advice.ts';
import { cloneOf, git, root, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

const PRIVATE = join(root, 'solutions-private/lab4-paxos');

it('marks each commit by its code', async () => {
  const space = scratchFolder();
  const work = join(space, 'work');
  await writeAssignment(work, [3, 4]);
  const read = (...path) => readFileSync(join(...path), 'utf8');
  const { steps } = parse(read(work, '.github/workflows/classroom.yml')).jobs['run-autograding-tests'];
  const cached = (action) => steps.find(({ uses }) => uses?.startsWith(`actions/cache/${action}@`)).with.path;
  const lab = join(work, 'skeletons/lab4-paxos');
  const solve = (name = '') => cpSync(join(PRIVATE, 'solution', name), join(lab, name), { recursive: true });
  const pushes = {
    'starter code': () => {},
    'half a lab': () => ['acceptor.ts', 'learner.ts'].map(solve),
    'an unsafe Paxos': () => {
      solve();
      writeFileSync(
        join(lab, 'proposer.ts'),
        read(lab, 'proposer.ts').replace('vrnd <= vrnd', 'vrnd >= vrnd'),
      );
    },
    'only the README': () => appendFileSync(join(work, 'README.md'), 'Our notes\n'),
    'the fix': solve,
  };

  const [exitCodes, transcript] = [[], []];
  let cache = '';
  for (const [name, edit] of Object.entries(pushes)) {
    edit();
    await git(work, 'commit', '--allow-empty', '-qam', name);
    const cwd = await cloneOf(work, join(space, name));
    if (existsSync(cache)) cpSync(cache, join(cwd, cached('restore')), { recursive: true });
    const summary = join(space, `${name}.md`);
    const env = { PATH: process.env.PATH, HOME: space, CI: 'true', LABS: '', GITHUB_STEP_SUMMARY: summary };
    const { run } = steps.find(({ id }) => id === 'check');
    const { exitCode, all } = await execa('bash', ['-ec', run], {
      cwd,
      env,
      extendEnv: false,
      reject: false,
      all: true,
    });
    cache = join(cwd, cached('save'));
    exitCodes.push(exitCode);
    // An annotation's further lines repeat the summary.
    transcript.push(
      `===== ${name}: exit code ${exitCode}`,
      all.replace(/%0A.*/g, ' …'),
      '----- summary',
      read(summary),
    );
    const file = join(cwd, '.lab/feedback/lab4/classroom50.json');
    const result = existsSync(file) && JSON.parse(read(file));
    if (result) transcript.push(`----- Classroom 50: ${result.score}/${result['max-score']}\n`);
  }
  expect(exitCodes).toEqual([0, 1, 1, 1, 0]);
  expect(transcript.join('\n')).not.toContain(space);
  await expectGenerated(join(PRIVATE, 'test/pushes.txt'), withoutHandoutLines(transcript.join('\n')));
});
