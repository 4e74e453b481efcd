/** Puts the fakes in place. Import it before any code of the tool. */
import { vi } from 'vitest';
import type { Lab } from '../../src/course/catalogue.ts';

vi.mock('../../src/platforms/github/client.ts', async (original) => {
  const { github } = await import('./fakes.ts');
  class GitHub {}
  Object.assign(GitHub.prototype, github);
  return { ...(await original<object>()), GitHub };
});
vi.mock('../../src/platforms/github/clone.ts', async () => ({
  Clone: (await import('./fakes.ts')).FakeClone,
}));
vi.mock('../../src/platforms/github/feedback-branch.ts', async (original) => ({
  ...(await original<object>()),
  pushPages: (await import('./fakes.ts')).pushPages,
}));
vi.mock('../../src/platforms/github/git-access.ts', async (original) => ({
  ...(await original<object>()),
  requireRecentGit() {},
}));
// The fakes import this module, so `showWorld` fills it in.
vi.mock('../../src/git.ts', async (original) => ({ ...(await original<object>()), gitForEach: vi.fn() }));
vi.mock('../../src/jail/open.ts', () => ({
  withSandbox: (kind: string, use: (sandbox: object) => unknown) => use({ kind }),
}));
vi.mock('../../src/jail/permissions.ts', () => ({ checkPermissions() {} }));
vi.mock('../../src/submissions/read-repository.ts', async (original) => ({
  ...(await original<object>()),
  readRepository: (await import('./fakes.ts')).readRepository,
}));
vi.mock('../../src/term/grading/judge-in-sandbox.ts', async () => ({
  judgeInSandbox: (await import('./fakes.ts')).judge,
}));
vi.mock(import('node:fs'), async (original) => {
  const real = await original();
  const { changedStarterFiles, editions, starterSuffix } = await import('./editions.ts');
  const readFileSync = (path, options) => {
    const [content, lab] = [real.readFileSync(path, options), changedStarterFiles.get(path)];
    if (lab === undefined) return content;
    const text = content + starterSuffix(editions.starter[lab]);
    return typeof content === 'string' ? text : Buffer.from(text);
  };
  // No term has a power failure, so none waits for the disk.
  const writeFileSync: typeof real.writeFileSync = (path, content, options) =>
    real.writeFileSync(path, content, typeof options === 'object' ? { ...options, flush: false } : options);
  return { ...real, writeFileSync, readFileSync: readFileSync as typeof real.readFileSync };
});
// The checkout is that of the term. With later dates, its checks would be those of the next one.
vi.mock(import('../../src/course/course-here.ts'), async (original) => {
  const real = await original();
  const { DUE, localTime } = await import('./world.ts');
  const course = real.readCourseHere();
  const labs = course.labs.map((lab) => (lab.id in DUE ? { ...lab, deadline: localTime(DUE[lab.id]) } : lab));
  const { editions } = await import('./editions.ts');
  const { readCourse } = await import('../../src/course/policy/course.ts');
  return {
    ...real,
    textHere: () => editions.course ?? real.textHere(),
    readCourseHere: () => (editions.course ? readCourse(editions.course, real.FILE) : { ...course, labs }),
  };
});
// An assistant at a terminal agrees to everything, and anyone who has downloaded the whole class knows who has no work.
vi.mock(import('../../src/cli/staff/ask.ts'), async (original) => {
  const real = await original();
  const { editions } = await import('./editions.ts');
  const askInTerminal: typeof real.askInTerminal = async (question, option) =>
    question.includes('submitted nothing')
      ? editions.isDownloadWhole
      : process.stdin.isTTY || real.askInTerminal(question, option);
  return { askInTerminal, askLine: async () => undefined };
});
// The model changes the starter code in skeletons/, and has no solutions to generate it from.
vi.mock(import('../../src/course/starter-code.ts'), async (original) => {
  const real = await original();
  const { join } = await import('node:path');
  return {
    ...real,
    starterCodeOf: ({ manifest }) =>
      real.skeletonFiles(join(import.meta.dirname, '../../../skeletons', manifest.folder)),
  };
});

// For speed, the tool isn't hashed, labs have three checks, each file is parsed once, and HTML that no test reads isn't rendered.
vi.mock('../../src/term/grading/tool-hash.ts', async () => {
  const { editions } = await import('./editions.ts');
  return {
    toolHash: () => String(editions.tool).padEnd(64, 'a'),
  };
});
vi.mock(import('../../src/course/checks-hash.ts'), async (original) => {
  const { editions } = await import('./editions.ts');
  const real = await original();
  return {
    ...real,
    checksHash: ({ manifest, courseStages }) =>
      String(editions.checks[manifest.id] ?? 0).padEnd(64, courseStages ? real.hashJson(courseStages) : 'b'),
  };
});
vi.mock(import('../../src/course/catalogue.ts'), async (original) => {
  const real = await original();
  const shorten = (lab: Lab): Lab => ({
    ...lab,
    hiddenPoints: 0,
    manifest: { ...lab.manifest, guarantees: [{ id: 'agreement', title: 'Agreement', kind: 'safety' }] },
    expected: lab.expected
      .slice(0, 3)
      .map((check, i) => ({ ...check, hidden: false, isBasic: false, points: i === 0 ? 60 : 20 })),
  });
  const { editions } = await import('./editions.ts');
  // The tool remembers the starter code of a lab object, so each edition has its own.
  const labs = new Map<string, Lab>();
  const readLabOf: typeof real.readLabOf = (course, number) => {
    const stages = course?.labs.find(({ id }) => id === `lab${number}`)?.stages;
    const key = JSON.stringify([number, editions.starter[`lab${number}`], stages]);
    const lab = labs.get(key) ?? { ...shorten(real.readLabOf(course, number)), courseStages: stages };
    labs.set(key, lab);
    return lab;
  };
  const readLab = (number: number) => readLabOf(editions.course && JSON.parse(editions.course), number);
  return { ...real, readLab, readLabOf };
});

vi.mock(import('../../src/term/grading/syntax-hash.ts'), async (original) => {
  const real = await original();
  const known = new Map<string, string>();
  const hashSyntax: typeof real.hashSyntax = (file) => {
    const hash = known.get(file.path + file.text) ?? real.hashSyntax(file);
    known.set(file.path + file.text, hash);
    return hash;
  };
  return { ...real, hashSyntax };
});
vi.mock(import('../../src/term/pages/site.ts'), async (original) => {
  const real = await original();
  const { reading } = await import('./editions.ts');
  const siteOf: typeof real.siteOf = (term, policy, options) => {
    const overview = real.siteOf(term, policy, options).get('index.html');
    return new Map([['index.html', options?.isServed || reading.overview ? overview : () => '']]);
  };
  return { ...real, siteOf };
});
vi.mock(import('../../src/files/json.ts'), async (original) => {
  const real = await original();
  const known = new Map<string, { text: string; schema: unknown; value: unknown }>();
  const parseJson: typeof real.parseJson = (text, file, schema, options) => {
    if (!file.includes('results/')) return real.parseJson(text, file, schema, options);
    if (known.size > 200) known.clear();
    if (known.get(file)?.text !== text || known.get(file).schema !== schema)
      known.set(file, { text, schema, value: real.parseJson(text, file, schema, options) });
    return known.get(file).value as never;
  };
  return { ...real, parseJson };
});
vi.mock('micromark', () => ({ micromark: (text: string) => text }));
