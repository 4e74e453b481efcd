import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const copy = scratchFolder();
const run = (line, ...more) =>
  execa(process.execPath, ['grader/bin/run.mjs', ...line.split(' '), ...more], { cwd: copy, reject: false });
const part = (id, points) =>
  `id: 'all', checks: [{ id: '${id}', title: 'Worth ${points}', points: ${points}, hint: 'Look at ${points}' }]`;
const check = (id, n) => `import { expect, labTest, tell } from 'harness/author';
labTest('${id}', (student) => { tell('asks for ${n}'); expect(student.scale(${n})).toBe(${2 * n}); });`;
const code = (body) =>
  `import { FACTOR } from './factor.ts';\nexport function scale(n: number): number { return ${body}; }\n`;

// A lab as release 1 wrote it: checks in the manifests, no numbered requirements, and no given.json.
beforeAll(() => {
  const skipped = /^(\.git|\.lab|node_modules|skeletons|solutions-private|labs.lab\d.*|\w+.test)$/;
  cpSync(root, copy, { recursive: true, filter: (path) => !skipped.test(path.slice(root.length + 1)) });
  // The copied sources are newer than the build, but the same.
  appendFileSync(join(copy, 'dist/stamp.json'), '\n');
  mkdirSync(join(copy, 'solutions-private/lab1-old/variants'), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  writeInto(copy, {
    'labs/lab1-old/README.md': '# Scale\n',
    'labs/lab1-old/lab.ts': `import { defineLab } from 'harness/author';
export default defineLab({ id: 'lab1', title: 'Old', folder: 'lab1-old', files: ['*.ts'], given: ['factor.ts'],
  exports: { scale: 'scale.ts' }, seed: 1, parts: [{ title: 'All', ${part('scales-two', 70)} }] });`,
    'labs/lab1-old/checks/a.check.ts': check('scales-two', 2),
    'skeletons/lab1-old/factor.ts': 'export const FACTOR = 9;\n',
    'skeletons/lab1-old/scale.ts': code('n + FACTOR'),
    'solutions-private/lab1-old/hidden/lab.ts': `import { defineHidden } from 'harness/author';
export default defineHidden({ id: 'lab1', parts: [{ ${part('scales-seven', 30)} }] });`,
    'solutions-private/lab1-old/hidden/a.check.ts': check('scales-seven', 7),
    'solutions-private/lab1-old/solution/factor.ts': 'export const FACTOR = 2;\n',
    'solutions-private/lab1-old/solution/scale.ts': code('n * FACTOR'),
    'solutions-private/lab1-old/mutants/a.json': JSON.stringify([
      {
        name: 'divides-by-factor',
        title: 'Divides by the factor',
        file: 'scale.ts',
        handler: 'scale',
        edits: [{ find: 'n * ', replace: 'n / ' }],
      },
    ]),
  });
});

it('scores it with the original given file, and writes all feedback files', async () => {
  const { stderr } = await run('feedback --labs 1');
  expect(stderr).toBe('--labs is deprecated: use --lab.');
  const folder = join(copy, '.lab/feedback/lab1');
  expect(readdirSync(folder).sort()).toEqual([
    'classroom50.json',
    'gradescope.json',
    'junit.xml',
    'result.json',
  ]);
  expect(JSON.parse(readFileSync(join(folder, 'result.json'), 'utf8')).checks).toMatchObject([
    { id: 'scales-two', earned: 70, hidden: false },
    {
      id: 'scales-seven',
      earned: 0,
      hidden: true,
      failure: { story: expect.arrayContaining(['asks for 7']) },
    },
  ]);
});

it("hides hidden checks with --audience student, and grades by the term's rules", async () => {
  const term = folderWith({ 'course.json': JSON.stringify({ ...JSON.parse(POLICY_2020), passAbove: 75 }) });
  const out = scratchFolder();
  const { stdout } = await run(
    'grade skeletons/lab1-old --sandbox none --audience student --json --out',
    out,
    '--private',
    term,
  );
  expect(JSON.parse(stdout)).toMatchObject({ points: 70, passAbove: 75 });
  expect(stdout).not.toMatch(/scales-seven|asks for 7/);
  const folder = join(out, 'lab1/lab1-old');
  const names = readdirSync(folder);
  expect(names).toEqual([expect.stringMatching(/\.for-student$/)]);
  expect(readFileSync(join(folder, names[0]), 'utf8')).toBe(`${stdout}\n`);
});

it('runs all checks on a seeded bug with audit --full', async () => {
  const { stdout, stderr } = await run('audit lab1 --full');
  expect(stdout, stderr).toMatch(/divides-by-factor +xx/);
});

it('hands it out with the originals, in a commit with the date of --date', async () => {
  const out = scratchFolder();
  // The upgrade step for starter code that was written by hand.
  cpSync(join(copy, 'skeletons/lab1-old'), join(copy, 'solutions-private/lab1-old/starter'), {
    recursive: true,
  });
  const { exitCode, stderr } = await run('handout --labs 1 --date 2027-08-15 --out', out);
  expect(exitCode, stderr).toBe(0);
  expect((await execa('git', ['log', '--format=%cs'], { cwd: out })).stdout).toBe('2027-08-15');
  expect(readFileSync(join(out, 'labs/lab1-old/given.json'), 'utf8')).toContain('FACTOR = 2');
});
