import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { enterCourse, toolRoot } from 'harness/runtime';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { audit } from '../../../src/authoring/audit/audit.ts';
import { readMutants } from '../../../src/authoring/lab/mutants.ts';
import { createLab } from '../../../src/authoring/lab/new-lab.ts';
import { execute } from '../../../src/cli/cli.ts';
import { readLab } from '../../../src/course/catalogue.ts';
import { readCourse } from '../../../src/course/policy/course.ts';
import { UsageError } from '../../../src/usage-error.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const NAME = 'lab12-broadcast';
const STAFF = `solutions-private/${NAME}`;
const EXAMPLE = `${STAFF}/example/example.check.ts`;
const BUGS = `${STAFF}/mutants/bugs.json`;
const read = (...path) => fs.readFileSync(join(...path), 'utf8');
const original = read(toolRoot(), 'labs/course.json');

function newCourse(text = original) {
  const folder = scratchFolder();
  fs.mkdirSync(join(folder, 'labs'));
  fs.writeFileSync(join(folder, 'labs/course.json'), text);
  return folder;
}

describe('creating a lab', () => {
  it.each([
    '',
    'lab12',
    'lab0-a',
    'lab012-a',
    'lab1000-a',
    'lab12-A',
    'lab12-a-',
    'lab12-a/../b',
    'lab3-listed',
    'lab7-taken',
    'lab8-unwritable',
  ])('refuses "%s" and changes nothing', (name) => {
    const folder = newCourse();
    fs.mkdirSync(join(folder, 'labs/lab7-other'));
    fs.symlinkSync('missing', join(folder, 'solutions-private'));
    const before = [fs.readdirSync(folder), fs.readdirSync(join(folder, 'labs'))];
    expect(() => createLab(folder, name)).toThrow(name === 'lab8-unwritable' ? 'EEXIST' : UsageError);
    expect([fs.readdirSync(folder), fs.readdirSync(join(folder, 'labs'))]).toEqual(before);
    expect(read(folder, 'labs/course.json')).toBe(original);
  });

  it('adds a practice lab, and moves no date of a long term', () => {
    const { labs, ...rest } = JSON.parse(original);
    const text = JSON.stringify({
      ...rest,
      year: 2027,
      labs: labs.slice(1),
      lastDay: 'week 40, Monday 12:00',
    });
    const folder = newCourse(text);
    createLab(folder, 'lab1-first');
    const course = readCourse(read(folder, 'labs/course.json'), '');
    expect(course.labs.pop()).toMatchObject({ id: 'lab1', title: 'First', grading: 'practice' });
    expect(course).toEqual(readCourse(text, ''));
  });
});

describe('a new lab, next to one without a private part', { timeout: 180_000 }, () => {
  const root = newCourse();
  createLab(root, NAME);
  createLab(root, 'lab13-public');
  fs.rmSync(join(root, 'solutions-private/lab13-public'), { recursive: true });
  enterCourse(root);
  const printed = [];
  for (const method of ['log', 'error'])
    vi.spyOn(console, method).mockImplementation((text) => printed.push(text));
  afterAll(() => vi.restoreAllMocks());

  async function run(command) {
    printed.length = 0;
    expect(await execute(command.split(' ')), printed.join('\n')).toBe(0);
    return printed.join('\n');
  }
  /** Replaces or removes a file or folder until the test ends. */
  function put(path, text) {
    const [target, saved] = [join(root, path), join(scratchFolder(), 'saved')];
    if (fs.existsSync(target)) fs.renameSync(target, saved);
    fs.mkdirSync(dirname(target), { recursive: true });
    if (text !== undefined) fs.writeFileSync(target, text);
    onTestFinished(() => {
      fs.rmSync(target, { force: true });
      if (fs.existsSync(saved)) fs.renameSync(saved, target);
    });
  }
  const edit = (path, from, to) => put(path, read(root, path).replace(from, to));

  it('passes its audit, also with stray files', async () => {
    for (const path of [
      'variants/.gitkeep',
      'variants/README.md',
      'variants/later/.gitkeep',
      'mutants/._bugs.json',
    ])
      put(`${STAFF}/${path}`, 'stray');
    expect(await run('audit lab12')).toContain('5 of 5 mutants caught, 5 of them by public');
  });

  it('fails its audit with a type error in a check', async () => {
    put(`labs/${NAME}/checks/wrong.ts`, "export const count: number = 'one';");
    expect(await execute('audit lab12 --only reference'.split(' '))).toBe(1);
    expect(printed.at(-1)).toContain('checks/wrong.ts(1,14): error TS2322');
  });

  it('remembers the check for each bug in a quick audit, and tries it first', async () => {
    const file = `${STAFF}/shown-by.json`;
    put(file, '{ "mutant/deleted": "gone" }');
    expect(await run('audit lab12 --quick')).toContain('Updated');
    const saved = JSON.parse(read(root, file));
    const lab = readLab(12);
    const keys = readMutants(lab).map(({ name }) => `mutant/${name}`);
    expect(Object.keys(saved).filter((key) => key.startsWith('mutant/'))).toEqual(keys.sort());

    const name = keys[0].replace('mutant/', '');
    expect(await run(`audit lab12 --quick --only ${name}`)).not.toContain('Updated');
    const other = lab.expected.findLast(({ id }) => id !== saved[keys[0]]).id;
    fs.writeFileSync(join(root, file), JSON.stringify({ [keys[0]]: other }));
    const [bug] = await audit(lab, 60, { isQuick: true, includes: (one) => one.name === name });
    expect([[...bug.outcomes.keys()][0], bug.points < 100]).toEqual([other, true]);
    await expect(execute('audit lab12 --quick --exact'.split(' '))).rejects.toThrow(UsageError);
  });

  it('has current starter code, and the record of an example that passes', () => run('skeletons --check'));

  it('records the same example if it fails on purpose', async () => {
    edit(EXAMPLE, /\}\);\n$/, "run.expectNow('The end', () => 'here'); });");
    await run('skeletons --check');
  });

  it.each([
    ['no example', 'skeletons', () => put(`${STAFF}/example`), 'example.check.ts'],
    ['a misnamed example', 'skeletons', () => edit(EXAMPLE, "'example'", "'other'"), 'example.check.ts'],
    ['no solution', 'skeletons', () => put(`${STAFF}/solution`), `${STAFF}/solution`],
    [
      'an invalid solution',
      'skeletons',
      () => put(`${STAFF}/solution/broadcast-node.ts`, 'class {'),
      'broadcast-node.ts:1',
    ],
    ['no private part', 'audit lab13', () => {}, 'solutions-private/lab13-public'],
    ['no starter code', 'audit lab12', () => put(`skeletons/${NAME}`), 'npx ds-labs skeletons'],
    ['invalid JSON', 'audit lab12', () => put(BUGS, '[,]'), `${BUGS}, line 1`],
    [
      'text that is not found',
      'audit lab12',
      () => edit(BUGS, 'peer !==', 'absent'),
      `${BUGS}: skips-higher-peers`,
    ],
    ['an invalid mutant', 'audit lab12', () => edit(BUGS, 'peer <', '(('), `${BUGS}: skips-higher-peers`],
    ['an unknown requirement', 'audit lab12', () => edit(BUGS, '12.1', '12.9'), '"12.9"'],
    ['a repeated name', 'audit lab12', () => edit(BUGS, 'never-relays', 'broadcasts-only-once'), BUGS],
    [
      'an unknown base',
      'audit lab12',
      () => edit(`${STAFF}/designs/stages.json`, '{', '{"base":"x",'),
      'stages.json',
    ],
    [
      'an empty shortcut',
      'audit lab12',
      () => put(`${STAFF}/trivial/index.json`, '[{"name":"a","title":"b"}]'),
      'index.json',
    ],
    ['missing points', 'audit lab12', () => put(`${STAFF}/hidden`), 'add up to 80'],
    [
      'too many hidden points',
      'audit lab12',
      () => {
        edit(`labs/${NAME}/checks/broadcast.check.ts`, 'points: 20', 'points: 5');
        edit(`${STAFF}/hidden/relays.check.ts`, 'points: 20', 'points: 35');
      },
      'more than 30',
    ],
    ['missing points in grading', 'grade . --lab 12', () => put(`${STAFF}/hidden`), 'add up to 80'],
  ])('names the place of %s', async (_slip, command, change, place) => {
    change();
    const error = await execute(command.split(' ')).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(UsageError);
    expect(error.message).toContain(place);
  });

  it('warns in --check of a point too many', async () => {
    edit(`labs/${NAME}/checks/broadcast.check.ts`, 'points: 20', 'points: 21');
    expect(await run('lab12 --check --solution')).toMatch(/Warning: .* add up to 101/);
  });

  it('audits a lab without hidden checks', async () => {
    put(`${STAFF}/hidden`);
    edit(`labs/${NAME}/checks/broadcast.check.ts`, 'points: 20', 'points: 40');
    expect(await run('audit lab12 --only never-relays')).toContain('1 of them by public');
  });

  it('counts a public catch after a hidden one', async () => {
    edit(`labs/${NAME}/checks/broadcast.check.ts`, "['12.5']", '[]');
    const output = await run('audit lab12 --only never-relays');
    expect(output).toContain('lone-witness');
    expect(output).toContain('1 of them by public');
  });
});
