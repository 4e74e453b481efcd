import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import picomatch from 'picomatch';
import { expect, it, vi } from 'vitest';
import { hashOutputs, isUpToDate, readStamps, STAMPS } from '../../build/generate/stamps.ts';
import { stepsOf } from '../../build/generate/steps.ts';
import { git } from '../../src/git.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { OUTDATED } from './advice.ts';

/** With a repository of its own, since this copy of the files may have none. */
function readSteps() {
  const folder = scratchFolder();
  git(folder, ['init', '--quiet']);
  vi.stubEnv('GIT_DIR', join(folder, '.git'));
  vi.stubEnv('GIT_WORK_TREE', toolRoot());
  return stepsOf(toolRoot());
}

it('writes each kind of file that .gitattributes says it does', () => {
  const text = readFileSync(join(toolRoot(), '.gitattributes'), 'utf8');
  const section = text.split('\n\n').find((one) => one.includes('npm run generate'));
  const written = [STAMPS, ...readSteps().flatMap(({ outputs }) => outputs)].map((glob) =>
    glob.replace(/lab\d+-\*/, '*'),
  );
  expect(written).toEqual(expect.arrayContaining(section.match(/(?<=^\/)\S+/gm)));
});

// Comparing these files takes minutes, so slower tiers do that. Most changes to their inputs leave them as they are.
it('has written the transcripts that are here, and names those whose inputs have changed since', () => {
  const root = toolRoot();
  const steps = readSteps().filter(({ inputs, args }) => inputs && args.includes('--update'));
  const titlesOf = (isChosen) => steps.filter(isChosen).map(({ title }) => title);
  expect(
    titlesOf((step) => readStamps(root)[step.title]?.outputs !== hashOutputs(root, step)),
    OUTDATED,
  ).toEqual([]);
  const doubtful = titlesOf((step) => !isUpToDate(root, step));
  if (doubtful.length > 0)
    console.warn(['These may be out of date. Run `npm run generate`:', ...doubtful].join('\n  '));
});

it('counts the tool, the labs and its own tests as inputs of a step, but no output of a later step', () => {
  const steps = readSteps();
  for (const [i, { title, args, inputs }] of steps.entries()) {
    if (inputs === undefined) continue;
    const paths = inputs();
    const lab = `lab${/Lab (\d+)/.exec(title)?.[1] ?? 4}-[^/]+`;
    const isLater = picomatch(steps.slice(i + 1).flatMap(({ outputs }) => outputs));
    expect(
      paths.filter((path) => isLater(path) || path === STAMPS || path.startsWith('docs/')),
      title,
    ).toEqual([]);
    expect(paths, title).toEqual(
      expect.arrayContaining([
        'harness/src/runtime.ts',
        'grader/src/judging/job.ts',
        expect.stringContaining('grader/src/authoring/'),
        expect.stringMatching(`^labs/${lab}/README.md`),
        expect.stringMatching(`^solutions-private/${lab}/solution/`),
      ]),
    );
    expect(
      paths.some((path) => /^grader\/test\/.*\.test\.ts$/.test(path)),
      title,
    ).toBe(args.includes('--update'));
  }
});
