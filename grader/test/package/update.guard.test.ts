import {
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { execaSync } from 'execa';
import fc from 'fast-check';
import { unzipSync } from 'fflate';
import { toolRoot } from 'harness/runtime';
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { readAll, TARBALL } from '../../src/authoring/course/course-files.ts';
import { createCourse } from '../../src/authoring/course/create-course.ts';
import { requireNamedTool } from '../../src/authoring/course/installed-tool.ts';
import { COPIES, ORIGIN } from '../../src/authoring/course/received.ts';
import { requireOnlyStarterCode } from '../../src/authoring/lab/starter-code.ts';
import { updateCommand } from '../../src/cli/staff/authoring/update.ts';
import { listFiles } from '../../src/files/list.ts';
import { Written } from '../../src/files/written.ts';
import { git } from '../../src/git.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const LAB = 'lab3-failure-detector';
const [HANDOUT, MANIFEST] = [`labs/${LAB}/README.md`, `labs/${LAB}/lab.ts`];
const SOLUTION = `solutions-private/${LAB}/solution/mon-leader-detector.ts`;
const RELEASED = [
  ...[
    'labs/course.json',
    'labs/course.schema.json',
    'labs/vitest.config.ts',
    `labs/${LAB}`,
    'labs/lab6-raft/lab.ts',
  ],
  ...[`skeletons/${LAB}`, `solutions-private/${LAB}/solution`, 'docs/for-students', 'grader/course-template'],
  ...['.github', 'LICENSE', '.editorconfig', 'package.json', 'tsconfig.json'],
];
const read = (root, path) => readFileSync(join(root, path), 'utf8');
const edit = (root, path, from, to) => writeFileSync(join(root, path), read(root, path).replace(from, to));
const HIDDEN = `solutions-private/${LAB}/hidden/a.check.ts`;

function update(course, staff, yes = true) {
  // As if `skeletons` had generated them.
  const written = Written.ofCourse(staff);
  for (const [path, content] of readAll(staff, 'skeletons')) written.add(join(staff, path), content);
  return updateCommand(course, { staff, yes }, tarballOf(staff));
}

/** Makes a course look as version 11 created it. */
function removeCopies(course) {
  const { version, commits } = JSON.parse(read(course, ORIGIN));
  const origin = { schema: 'lab-origin/5', version, commits: commits.map((id) => id.slice(0, 12)) };
  writeInto(course, { [ORIGIN]: JSON.stringify(origin) });
  for (const path of COPIES) rmSync(join(course, path));
}

function commit(folder) {
  git(folder, ['init', '-q']);
  git(folder, ['add', '-A']);
  git(folder, ['-c', 'user.name=n', '-c', 'user.email=e', 'commit', '-qm', 'next']);
}

const released = scratchFolder();
beforeAll(() => {
  for (const path of RELEASED) cpSync(join(toolRoot(), path), join(released, path), { recursive: true });
  writeInto(released, { '.gitignore': '.lab/\n', [HIDDEN]: 'first\n' });
  commit(released);
});

function cloneOf(folder) {
  const clone = scratchFolder();
  git(folder, ['clone', '-q', '.', clone]);
  return clone;
}

/** Our checkout, and a clone of it. */
function checkouts() {
  const ours = cloneOf(released);
  return [ours, cloneOf(ours)];
}

async function courseOf(staff) {
  const course = scratchFolder();
  await createCourse(course, staff, tarballOf(staff));
  return course;
}

/** Packs a checkout as `npm pack` would, but builds nothing. */
const tarballOf = (checkout) => async () => {
  const scratch = scratchFolder();
  symlinkSync(checkout, join(scratch, 'package'), 'junction');
  const paths = readdirSync(checkout)
    .filter((name) => !['.git', 'solutions-private'].includes(name))
    .map((name) => `package/${name}`);
  const { stdout } = execaSync('tar', ['-cf', '-', ...paths], { cwd: scratch, encoding: 'buffer' });
  return gzipSync(stdout, { level: 1 });
};

let printed = () => '';
beforeEach(() => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  printed = () => log.mock.calls.join('\n');
  onTestFinished(() => log.mockRestore());
});

it("merges the tool's changes with those of the course, and refuses to run over its conflicts", async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  edit(course, HANDOUT, '# Lab 3', '# Our lab');
  edit(course, MANIFEST, /seed: \d+/, 'seed: 100');
  edit(course, 'package.json', TARBALL, 'vendor/distributed-systems-labs-0.1.0.tgz');
  rmSync(join(course, 'labs/lab6-raft'), { recursive: true });
  rmSync(join(course, 'package-lock.json'));
  edit(staff, HANDOUT, /$/, 'A new last line.\n');
  edit(staff, MANIFEST, /seed: \d+/, 'seed: 200');
  edit(staff, 'labs/course.json', /"title": "/, '$&Not ours');
  writeInto(staff, { 'labs/lab6-raft/new.md': 'new', [`solutions-private/${LAB}/new.md`]: 'new' });
  rmSync(join(staff, `labs/${LAB}/labels.ts`));
  commit(staff);
  expect(() => requireNamedTool(course)).toThrow(/uses version 0\.1\.0.*\n +npm install \.\/vendor/);

  expect(await update(course, staff, false)).toBe(1);
  expect(printed()).toMatch(
    /deleted: labs\S+labels\.ts.*conflict: labs\S+lab\.ts.*their scores: lab3.*Nothing was written/s,
  );
  expect(read(course, HANDOUT)).not.toContain('A new last line');

  expect(await update(course, staff)).toBe(1);
  expect(read(course, HANDOUT)).toMatch(/^# Our lab.*A new last line/s);
  expect(read(course, MANIFEST)).toMatch(/<<<<<<< course\n +seed: 100,\n=======\n +seed: 200,\n>>>>>>> tool/);
  expect(read(course, 'labs/course.json')).not.toContain('Not ours');
  expect(
    ['labs/lab6-raft', `solutions-private/${LAB}/new.md`].map((path) => existsSync(join(course, path))),
  ).toEqual([false, true]);
  const saved = unzipSync(readFileSync(join(course, 'vendor/before-update-1.zip')));
  expect(Buffer.from(saved[MANIFEST]).toString()).not.toContain('seed: 200');
  requireNamedTool(course);
  expect(read(course, 'package-lock.json')).toContain(`"resolved": "file:${TARBALL}"`);

  edit(staff, MANIFEST, 'title:', '// Later.\n  title:');
  commit(staff);
  await expect(update(course, staff)).rejects.toThrow(/still have conflict markers:\n {2}labs\S+lab\.ts/);
  edit(course, MANIFEST, /<<<<<<< course\n(.*\n)=======\n.*\n>>>>>>> tool\n/, '$1');
  expect(await update(course, staff)).toBe(0);
  expect(read(course, MANIFEST)).toMatch(/Later.*seed: 100/s);

  edit(course, 'package.json', TARBALL, 'vendor/distributed-systems-labs-99.0.0.tgz');
  await expect(update(course, staff)).rejects.toThrow(/99\.0\.0\.tgz$/);
});

it('keeps the edits of the checkout that a course came from, also in a file that we moved', async () => {
  const [ours, theirs] = checkouts();
  edit(theirs, SOLUTION, /$/, '// Committed.\n');
  writeInto(theirs, { 'labs/lab7-own/lab.ts': 'own' });
  commit(theirs);
  edit(theirs, HANDOUT, '# Lab 3', '# Not committed');
  const course = await courseOf(theirs);
  git(ours, ['fetch', '-q', theirs]);
  const moved = SOLUTION.replace('mon-', 'moved-');
  renameSync(join(ours, SOLUTION), join(ours, moved));
  commit(ours);

  expect(await update(course, ours)).toBe(0);
  expect(read(course, moved)).toContain('// Committed.');
  expect(existsSync(join(course, SOLUTION))).toBe(false);
  expect(read(course, HANDOUT)).toContain('# Not committed');
  expect(read(course, 'labs/lab7-own/lab.ts')).toBe('own');
});

it.each(['a branch', 'uncommitted files'])('keeps a change of ours undone, as in %s', async (source) => {
  const staff = cloneOf(released);
  const isBranch = source === 'a branch';
  writeInto(staff, { [HIDDEN]: 'second\n' });
  commit(staff);
  git(staff, ['checkout', '-qb', 'theirs']);
  writeInto(staff, { [HIDDEN]: 'first\n' });
  if (isBranch) {
    rmSync(join(staff, SOLUTION));
    commit(staff);
  }
  const course = await courseOf(staff);
  git(staff, ['checkout', '-qf', '-']);

  expect(await update(course, staff)).toBe(0);
  expect(read(course, HIDDEN)).toBe('first\n');
  expect(printed()).toContain(`  ${HIDDEN}`);
  expect(existsSync(join(course, SOLUTION))).toBe(!isBranch);
});

const OURS = 'lab7-transactions';
const PARENTS = ['labs', 'skeletons', 'solutions-private'];
const labFiles = (folder, text, names = ['lab.ts', 'b.ts']) =>
  Object.fromEntries(
    PARENTS.flatMap((top) =>
      names.map((name) => [`${top}/${folder}/${name}`, `// ${text} ${top} ${name}\n`]),
    ),
  );
const lab7In = (course) =>
  Object.fromEntries(
    PARENTS.flatMap((top) => readAll(course, top))
      .filter(([path]) => path.includes('/lab7-'))
      .map(([path, content]) => [path, String(content)]),
  );

it.each(['lab7-own', OURS])('skips our new lab for as long as the course has its own %s', async (folder) => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  const own = labFiles(folder, 'own');
  writeInto(course, own);
  for (const version of ['first', 'second']) {
    writeInto(staff, labFiles(OURS, version, ['lab.ts', 'b.ts', `${version}.ts`]));
    commit(staff);
    expect(await update(course, staff)).toBe(0);
    expect(lab7In(course)).toEqual(own);
  }
  expect(printed().split(`skipped: our ${OURS}, because the course has its own lab7`)).toHaveLength(3);

  for (const top of PARENTS) rmSync(join(course, top, folder), { recursive: true });
  writeInto(course, labFiles(OURS, 'second', ['lab.ts']));
  expect(await update(course, staff)).toBe(0);
  expect(lab7In(course)).toEqual(lab7In(staff));
  expect(JSON.parse(read(course, 'package.json')).scripts.lab7).toBe('ds-labs lab7');
});

it('gives a course only the own lab of a clone that also has ours', async () => {
  const staff = cloneOf(released);
  writeInto(staff, labFiles(OURS, 'first'));
  commit(staff);
  const own = labFiles('lab7-own', 'own');
  writeInto(staff, own);
  const course = await courseOf(staff);
  git(staff, ['clean', '-qfd']);
  writeInto(staff, labFiles(OURS, 'second', ['new.ts']));
  expect(await update(course, staff)).toBe(0);
  expect(lab7In(course)).toEqual(own);
});

it("brings a rewritten handout with its pictures, and shows the course's edit of the old one as a conflict", async () => {
  const staff = cloneOf(released);
  const pictures = `labs/${LAB}/pictures`;
  writeInto(staff, { [HANDOUT]: '# Lab 3\n\n## The rules by topic\n\nAsk an assistant.\n' });
  rmSync(join(staff, pictures), { recursive: true });
  commit(staff);
  const course = await courseOf(staff);
  edit(course, HANDOUT, 'an assistant', 'Kari in room 12');
  for (const path of [HANDOUT, pictures])
    cpSync(join(toolRoot(), path), join(staff, path), { recursive: true });
  commit(staff);

  expect(await update(course, staff)).toBe(1);
  expect(printed()).toMatch(/conflict: labs\S+README\.md.*their scores: none/s);
  expect(read(course, HANDOUT)).toMatch(/<<<<<<< course.*Kari in room 12.*=======.*>>>>>>> tool/s);
  expect(read(course, HANDOUT)).toContain('## Stage 1');
  expect(read(course, `${pictures}/leader-node.svg`)).toBe(read(staff, `${pictures}/leader-node.svg`));
});

it.each([
  ['a new', 'our commit'],
  ['a new', 'a fork'],
  ['an older', 'our commit'],
  ['an older', 'a fork'],
])('brings later changes to %s course from %s', async (age, source) => {
  const [ours, fork] = checkouts();
  const staff = source === 'a fork' ? fork : ours;
  const [fixed, dropped, added, undone] = ['fixed', 'dropped', 'added', 'undone'].map((name) =>
    [`labs/${LAB}/checks`, `solutions-private/${LAB}/hidden`].map((folder) => `${folder}/${name}.ts`),
  );
  const write = (folder, paths, text) =>
    writeInto(folder, Object.fromEntries(paths.map((path) => [path, text])));
  write(staff, undone, 'earlier');
  commit(staff);
  write(staff, undone, 'later');
  write(staff, fixed, 'faulty');
  write(staff, dropped, 'to be dropped');
  commit(staff);
  const course = await courseOf(staff);
  if (age === 'an older') removeCopies(course);
  write(course, undone, 'earlier');
  write(staff, fixed, 'fixed');
  write(staff, added, 'added');
  for (const path of dropped) rmSync(join(staff, path));
  commit(staff);

  expect(await update(course, staff)).toBe(0);
  for (const [text, paths] of Object.entries({ fixed, added, earlier: undone }))
    expect(paths.map((path) => read(course, path))).toEqual([text, text]);
  expect(dropped.filter((path) => existsSync(join(course, path)))).toEqual([]);
  for (const path of undone) expect(printed()).toContain(`  ${path}`);
});

it('needs no history, and keeps private text only in solutions-private/', async () => {
  const staff = cloneOf(released);
  rmSync(join(staff, '.git'), { recursive: true });
  const course = await courseOf(staff);
  edit(course, SOLUTION, /$/, '// Ours.\n');
  for (const text of ['// First secret.\n', '// Second secret.\n']) {
    edit(staff, SOLUTION, /^/, text);
    expect(await update(course, staff)).toBe(0);
    expect(read(course, SOLUTION)).toBe(`${read(staff, SOLUTION)}// Ours.\n`);
  }
  // Plain text in the archives is also what the scan for secrets needs.
  expect(listFiles(course).filter((path) => read(course, path).includes('First secret'))).toEqual([
    'solutions-private/before-update-2.zip',
    SOLUTION,
    'solutions-private/received.zip',
  ]);

  writeInto(course, { [COPIES[1]]: 'cut off' });
  await expect(update(course, staff)).rejects.toThrow(/received\.zip is damaged/);
});

it('ignores the copies of an update that was undone with git', async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  removeCopies(course);
  commit(course);
  writeInto(staff, { [HIDDEN]: 'second\n' });
  commit(staff);
  await update(course, staff);
  git(course, ['restore', '.']);
  expect(await update(course, staff)).toBe(0);
  expect(read(course, HIDDEN)).toBe('second\n');
});

it('accepts the starter code that a course received, and takes no work from a clone', async () => {
  const staff = cloneOf(released);
  const path = `skeletons/${LAB}/earlier.ts`;
  writeInto(staff, { [path]: '// Of an earlier version.\n' });
  const course = await courseOf(staff);
  requireOnlyStarterCode(course);
  for (const folder of [course, staff]) edit(folder, path, /$/, '// My work.\n');
  expect(() => requireOnlyStarterCode(course)).toThrow(path);
  await expect(updateCommand(course, { staff, yes: true }, tarballOf(staff))).rejects.toThrow(path);
});

it('refuses only the uncommitted edits that it would touch', async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  commit(course);
  edit(staff, HANDOUT, /$/, 'A new last line.\n');
  edit(course, HANDOUT, '# Lab 3', '# Our lab');
  await expect(update(course, staff)).rejects.toThrow(/uncommitted edits:\n {2}labs\S+README\.md\nCommit/);
  commit(course);
  edit(course, MANIFEST, /seed: \d+/, 'seed: 100');
  expect(await update(course, staff)).toBe(0);
  expect(existsSync(join(course, 'vendor/before-update-1.zip'))).toBe(false);
});

it('gives a course an id if it has none, and then keeps it', async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  const path = 'vendor/course-id.json';
  rmSync(join(course, path));
  await update(course, staff);
  const id = read(course, path);
  await update(course, staff);
  expect(read(course, path)).toBe(id);
});

it('saves an uncommitted tarball that it deletes, even if package.json names another', async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  commit(course);
  const fork = 'vendor/distributed-systems-labs-5.0.0.tgz';
  writeInto(course, { [fork]: 'their fork' });
  expect(await update(course, staff)).toBe(0);
  expect(existsSync(join(course, fork))).toBe(false);
  const saved = unzipSync(readFileSync(join(course, 'vendor/before-update-1.zip')));
  expect(Buffer.from(saved[fork]).toString()).toBe('their fork');
});

it('marks each difference as a conflict only where neither the tarball nor the commit has the file', async () => {
  const staff = cloneOf(released);
  const dropped = HIDDEN.replace('a.check', 'dropped.check');
  writeInto(staff, { [HIDDEN]: 'second\n', [dropped]: 'dropped\n', 'solutions-private/lab6-raft/a': 'a' });
  commit(staff);
  const download = cloneOf(staff);
  rmSync(join(download, '.git'), { recursive: true });
  const course = await courseOf(download);
  removeCopies(course);
  // This text is in our history too.
  writeInto(course, { [HIDDEN]: 'first\n' });
  edit(course, HANDOUT, /$/, 'Office hours.\n');
  for (const top of ['labs', 'solutions-private'])
    rmSync(join(course, top, 'lab6-raft'), { recursive: true });
  for (const path of [HANDOUT, 'labs/lab6-raft/lab.ts']) edit(staff, path, /^/, '// New.\n');
  rmSync(join(staff, dropped));
  commit(staff);

  expect(await update(course, staff)).toBe(1);
  expect(printed().match(/(?<=conflict: ).*/g)).toEqual([HIDDEN, dropped]);
  expect(printed()).toContain('each difference in them is a conflict');
  expect(read(course, HIDDEN)).toBe('<<<<<<< course\nfirst\n=======\nsecond\n>>>>>>> tool\n');
  expect(read(course, HANDOUT)).toBe(`${read(staff, HANDOUT)}Office hours.\n`);
  expect(listFiles(course).filter((path) => path.includes('lab6-raft'))).toEqual([]);
  const saved = unzipSync(readFileSync(join(course, 'solutions-private/before-update-1.zip')));
  expect(Object.keys(saved)).toContain(TARBALL);

  rmSync(join(course, ORIGIN));
  await expect(update(course, staff)).rejects.toThrow(/origin\.json is missing/);
});

it.each(['our clone', 'our clone, which has fetched the fork'])(
  'never loses the edits of a fork or a course, in an update from %s',
  async (source) => {
    const file = fc.record({
      folder: fc.constantFrom(`labs/${LAB}`, `skeletons/${LAB}`, `solutions-private/${LAB}`),
      isReleased: fc.boolean(),
      editor: fc.constantFrom('none', 'committed', 'uncommitted', 'course'),
      change: fc.constantFrom('none', 'start', 'end', 'delete', 'move'),
    });
    // Files are independent, so one update tries them all.
    const files = fc.sample(file, { seed: 1, numRuns: 200 }).map((one, i) => {
      const text = [1, 2, 3, 4, 5].map((line) => `line ${line} of ${i}\n`).join('');
      const path = `${one.folder}/${i}.md`;
      const place = one.change === 'move' ? `${one.folder}/moved/${i}.md` : path;
      const next = { start: `new\n${text}`, end: `${text}new\n`, delete: '' }[one.change] ?? text;
      return { ...one, text, path, place, next, own: `own ${i}\n` };
    });
    const [ours, fork] = checkouts();
    for (const { isReleased, path, text } of files) if (isReleased) writeInto(ours, { [path]: text });
    commit(ours);
    git(fork, ['pull', '-q']);
    const editIn = (folder, who) => {
      for (const { editor, path, text, own } of files)
        if (editor === who) writeInto(folder, { [path]: text + own });
    };
    editIn(fork, 'committed');
    commit(fork);
    editIn(fork, 'uncommitted');
    const course = await courseOf(fork);
    editIn(course, 'course');
    const staff = ours;
    if (source.includes('fetched')) git(ours, ['fetch', '-q', fork]);
    for (const { path, place, next } of files) {
      rmSync(join(staff, path), { force: true });
      if (next !== '') writeInto(staff, { [place]: next });
    }
    commit(staff);

    await update(course, staff);
    for (const { editor, path, place, next, own } of files) {
      const text = [...new Set([path, place])]
        .filter((one) => existsSync(join(course, one)))
        .map((one) => read(course, one))
        .join('');
      if (editor === 'none') expect(text, path).toBe(next);
      else expect(text, path).toContain(own);
    }
  },
);

it("doesn't bring back a lab whose number the course has given to one of its own", async () => {
  const staff = cloneOf(released);
  const course = await courseOf(staff);
  rmSync(join(course, 'labs', LAB), { recursive: true });
  writeInto(course, { 'labs/lab3-own/lab.ts': 'own', 'labs/lab3-own/README.md': 'own' });
  edit(staff, HANDOUT, /$/, 'A new last line.\n');
  expect(await update(course, staff)).toBe(0);
  expect(existsSync(join(course, 'labs', LAB))).toBe(false);
});

it('follows a file that we moved and rewrote, and keeps the bytes of those that import it', async () => {
  const staff = cloneOf(released);
  const [before, after, own] = ['old.ts', 'support/old.ts', 'own.ts'].map(
    (name) => `labs/${LAB}/checks/${name}`,
  );
  writeInto(staff, { [before]: 'a\nb\nc\n' });
  commit(staff);
  const course = await courseOf(staff);
  edit(course, before, 'a', 'edited');
  writeFileSync(join(course, own), "import './old.ts'; // blå", 'latin1');
  rmSync(join(staff, before));
  writeInto(staff, { [after]: 'a\nb\nsomething that is much longer\n' });
  commit(staff);

  expect(await update(course, staff)).toBe(0);
  expect(existsSync(join(course, before))).toBe(false);
  expect(read(course, after)).toBe('edited\nb\nsomething that is much longer\n');
  expect(readFileSync(join(course, own), 'latin1')).toBe("import './support/old.ts'; // blå");
});

it("refuses a clone without its history, which would undo a fork's edit", async () => {
  const [ours, fork] = checkouts();
  writeInto(fork, { [HIDDEN]: 'stricter\n' });
  commit(fork);
  const course = await courseOf(fork);
  const shallow = scratchFolder();
  git(ours, ['clone', '-q', '--depth=1', pathToFileURL(ours).href, shallow]);
  await expect(update(course, shallow)).rejects.toThrow('git fetch --unshallow');
  expect(read(course, HIDDEN)).toBe('stricter\n');
});
