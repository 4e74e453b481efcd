/** A student's first command works, or says what to install. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { vitestArguments } from '../../src/feedback/own-tests/run-vitest.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { cloneOf, command, commandWith, root, writeAssignment } from './handout.ts';

const LAB = 'lab3-failure-detector';
const PLAIN = "import { it } from 'vitest';\r\nit('runs', () => {});\r\n";
const SCENARIO = `import { scenario } from '../../labs/${LAB}/testing.ts';\r\nscenario('blåbær', () => {});\r\n`;
const OLD_NODE = { exitCode: 2, stderr: expect.stringMatching(/^The labs need Node.*nodejs\.org.*npm ci$/s) };

async function studentClone(): Promise<string> {
  const home = scratchFolder();
  await writeAssignment(join(home, 'origin'), [3]);
  return cloneOf(join(home, 'origin'), join(home, 'clone'));
}

function runAsNode(version: string, folder: string, program: string) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const path = join(folder, 'grader', 'bin', `${program}.mjs`);
  return execa(process.execPath, ['--import', pretend, path, '--help'], { reject: false });
}

it('accepts exactly the versions of Node in package.json', async () => {
  const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(engines.node).toBe('^20.19.0 || ^22.12.0 || >=24');
  for (const version of ['20.19.0', '22.12.0', '24.0.0', '27.1.0'])
    expect((await runAsNode(version, root, 'node-version')).exitCode, version).toBe(0);
  for (const version of ['18.20.8', '20.18.3', '21.7.3', '22.11.0', '23.11.0'])
    expect(await runAsNode(version, root, 'node-version'), version).toMatchObject(OLD_NODE);
});

it.each(['run', 'ds-labs', 'prepare', 'setup', 'generate', 'test'])(
  'stops %s.mjs on an old Node',
  async (name) => {
    expect(await runAsNode('18.20.8', root, name)).toMatchObject(OLD_NODE);
  },
);

it.each(['.npmrc', 'grader/course-template/.npmrc.template'])(
  'makes npm refuse an old Node in %s',
  (path) => {
    expect(readFileSync(join(root, path), 'utf8')).toMatch(/^engine-strict=true$/m);
  },
);

it('tells a student what to run or install next', async () => {
  const clone = await studentClone();
  expect((await execa('npm', ['test'], { cwd: clone })).stdout).toContain('npm run lab3 -- --check');

  writeFileSync(join(clone, 'skeletons', LAB, 'plain.test.ts'), PLAIN);
  const withoutBinding = { NAPI_RS_NATIVE_LIBRARY_PATH: join(clone, 'missing.node') };
  expect(await commandWith(withoutBinding, clone, 'lab3', '--test')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/^Vitest can't start.*npm ci$/s),
  });

  rmSync(join(clone, 'node_modules'));
  expect(readFileSync(join(clone, '.npmrc'), 'utf8')).toMatch(/^engine-strict=true$/m);
  for (const name of ['run', 'editor'])
    expect(await runAsNode('18.20.8', clone, name)).toMatchObject(OLD_NODE);
});

it('runs tests in UTF-16 or with a byte order mark, also in the editor', async () => {
  const clone = await studentClone();
  const encodings = Object.entries({
    marked: (text: string) => Buffer.from(text),
    little: (text: string) => Buffer.from(text, 'utf16le'),
    big: (text: string) => Buffer.from(text, 'utf16le').swap16(),
  });
  for (const [name, encode] of encodings) {
    const start = join(clone, 'skeletons', LAB, `saved-${name}`);
    writeFileSync(`${start}-plain.test.ts`, encode(`\uFEFF${PLAIN}`));
    writeFileSync(`${start}.test.ts`, encode(`\uFEFF${SCENARIO.replace('blåbær', `blåbær ${name}`)}`));
  }
  const { stdout } = await command(clone, 'lab3', '--test');
  expect(stdout).toMatch(/Tests .*3 passed/);
  for (const [name] of encodings) expect(stdout).toContain(`✓ blåbær ${name}`);

  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const inEditor = await execa(process.execPath, [vitest, 'run', 'saved-little'], { cwd: clone });
  expect(inEditor.stdout).toMatch(/Tests .*2 passed/);
});

it('gives Vitest one spelling of a drive', () => {
  const args = vitestArguments('c:\\a\\vitest.mjs', 'c:\\a\\config.mjs', 'd:\\b', []);
  expect(args.filter((one) => one.includes(':'))).toEqual([
    'C:\\a\\vitest.mjs',
    'C:\\a\\config.mjs',
    'D:\\b',
  ]);
});
