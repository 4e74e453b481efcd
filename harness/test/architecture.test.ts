import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ts } from 'ts-morph';
import { describe, expect, it } from 'vitest';
import { ALLOWED_MODULES } from '../src/load/allowed-modules.ts';

const root = join(import.meta.dirname, '..', '..');

interface SourceFile {
  readonly path: string;
  /** What it imports, as written: also types, and modules that are loaded later. */
  readonly imports: readonly string[];
}

interface ImportRule {
  readonly files: RegExp;
  /** What the files may import by name. */
  readonly names: readonly string[];
  /** They may also import any package except the harness and the grader. */
  readonly packages?: true;
  /** Where their relative imports may lead, given the match of `files`. */
  readonly relative: (match: RegExpExecArray) => RegExp;
}

/** Folders in `labs/` that several labs use. */
const SHARED = '(?!lab\\d)[^/]+';

/** The first rule that matches a file's path applies. */
const RULES: readonly ImportRule[] = [
  // Sample tests.
  {
    files: /^skeletons\/([^/]+)\/.*\.test\.ts$/,
    names: [],
    relative: (match) => new RegExp(`^labs/${match[1]}/testing.ts$`),
  },
  // The proofs of blind bugs and of solutions are such tests too.
  {
    files: /^solutions-private\/([^/]+)\/(?:blind|proofs)\/.*\.proof\.ts$/,
    names: [],
    relative: (match) => new RegExp(`^labs/${match[1]}/testing.ts$`),
  },
  // Student code with sockets.
  {
    files:
      /^(skeletons\/lab2-[^/]+|solutions-private\/lab2-[^/]+\/(?:solution|(?:variants|mutants|trivial)\/[^/]+))\/.*\.ts$/,
    names: ['harness/student', ...ALLOWED_MODULES],
    relative: (match) => new RegExp(`^${match[1]}/`),
  },
  // Other student code.
  {
    files:
      /^(skeletons\/[^/]+|solutions-private\/[^/]+\/(?:solution|(?:variants|mutants|alternatives|trivial)\/[^/]+))\/.*\.ts$/,
    names: ['harness/student'],
    relative: (match) => new RegExp(`^${match[1]}/`),
  },
  {
    files: /^labs\/([^/]+)\/.*\.ts$/,
    names: ['harness/author'],
    relative: (match) => new RegExp(`^(labs/(${match[1]}|${SHARED})|skeletons/${match[1]})/`),
  },
  {
    files: /^solutions-private\/([^/]+)\/(?:hidden|oral|example)\/.*\.ts$/,
    names: ['harness/author'],
    relative: (match) =>
      new RegExp(`^(labs/(${match[1]}|${SHARED})|solutions-private/${match[1]}/(hidden|oral|example))/`),
  },
  // Code with sockets has no simulator, so its tests run the solution directly.
  {
    files: /^(solutions-private\/lab2-[^/]+)\/test\/.*\.ts$/,
    names: ['vitest', 'node:net'],
    relative: (match) => new RegExp(`^${match[1]}/solution/`),
  },
  {
    files: /^solutions-private\/([^/]+)\/test\/.*\.ts$/,
    names: ['harness/author', 'vitest', 'fast-check'],
    relative: (match) => new RegExp(`^labs/(${match[1]}|${SHARED})/`),
  },
  {
    files: /^grader\/lab-template\/.*\.ts$/,
    names: ['harness/author', 'harness/student'],
    relative: () => /^grader\/lab-template\/lab\//,
  },
  { files: /^harness\/.*\.ts$/, names: [], packages: true, relative: () => /^harness\// },
  {
    files: /^grader\/.*\.(tsx?|mjs)$/,
    names: ['harness/core', 'harness/files', 'harness/page', 'harness/runtime', 'harness/trace'],
    packages: true,
    relative: () => /^grader\//,
  },
  { files: /^labs\/vitest\.config\.ts$/, names: [], packages: true, relative: () => /^$/ },
  { files: /^vitest\.config\.ts$/, names: [], packages: true, relative: () => /^grader\/test\// },
];

/** Imports that break a rule, as `path imports name`. */
function forbiddenImports({ path, imports }: SourceFile): readonly string[] {
  const rule = RULES.find(({ files }) => files.test(path));
  const match = rule?.files.exec(path);
  if (rule === undefined || !match) return /\.tsx?$/.test(path) ? [`no rule matches ${path}`] : [];
  const isAllowed = (name: string) => {
    if (name.startsWith('.')) return rule.relative(match).test(resolveImport(path, name));
    return rule.names.includes(name) || (rule.packages === true && !/^(harness|grader)(\/|$)/.test(name));
  };
  return imports.filter((name) => !isAllowed(name)).map((name) => `${path} imports ${name}`);
}

function importsOf(text: string): readonly string[] {
  return ts.preProcessFile(text).importedFiles.map(({ fileName }) => fileName);
}

function resolveImport(path: string, name: string): string {
  return posix.join(posix.dirname(path), name);
}

/** For each file or folder, those that it imports. */
type ImportGraph = ReadonlyMap<string, ReadonlySet<string>>;

/** The imports among the files of `folder`. `groupOf` maps a file to a node of the graph. */
function importGraph(folder: string, groupOf: (path: string) => string): ImportGraph {
  const graph = new Map<string, Set<string>>();
  for (const { path, imports } of sources.filter((file) => file.path.startsWith(`${folder}/`))) {
    const group = groupOf(path);
    const imported = graph.get(group) ?? new Set();
    graph.set(group, imported);
    for (const name of imports.filter((one) => one.startsWith('.'))) {
      const target = groupOf(resolveImport(path, name));
      if (target !== group) imported.add(target);
    }
  }
  return graph;
}

/** The first cycle in a graph, as `a → b → a`. */
function findCycle(graph: ImportGraph): string | undefined {
  const finished = new Set<string>();
  const visit = (node: string, path: readonly string[]): string | undefined => {
    if (path.includes(node)) return [...path.slice(path.indexOf(node)), node].join(' → ');
    if (finished.has(node)) return undefined;
    for (const next of graph.get(node) ?? []) {
      const cycle = visit(next, [...path, node]);
      if (cycle !== undefined) return cycle;
    }
    finished.add(node);
    return undefined;
  };
  for (const node of graph.keys()) {
    const cycle = visit(node, []);
    if (cycle !== undefined) return cycle;
  }
  return undefined;
}

const IGNORED_FOLDERS = new Set(['node_modules', 'dist', '.git', '.lab']);

function listFiles(folder = ''): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (!entry.isDirectory()) return [path];
    return IGNORED_FOLDERS.has(entry.name) ? [] : listFiles(path);
  });
}

const paths = listFiles();
const sources: readonly SourceFile[] = paths
  .filter((path) => /\.(tsx?|mjs)$/.test(path))
  // Their imports are written for their copies in skeletons/.
  .filter((path) => !/^solutions-private\/[^/]+\/starter\//.test(path))
  .map((path) => ({ path, imports: importsOf(readFileSync(join(root, path), 'utf8')) }));

describe('the repository', () => {
  it('imports only through the public entry points', () => {
    expect(sources.length).toBeGreaterThan(50);
    expect(sources.flatMap(forbiddenImports)).toEqual([]);
  });

  it('has a fixed set of top-level files and folders', () => {
    const names = new Set(paths.map((path) => path.split('/')[0] ?? ''));
    expect([...names].filter((name) => !/^\.|\.log$/.test(name)).sort()).toEqual([
      'CHANGELOG.md',
      'LICENSE',
      'README.md',
      'docs',
      'grader',
      'harness',
      'labs',
      'package-lock.json',
      'package.json',
      'skeletons',
      'solutions-private',
      'tsconfig.json',
      'vitest.config.ts',
    ]);
  });

  it('has the same layout in the checks of each lab', () => {
    const usual = /^([a-z-]+\.check\.ts|interface\.ts|runs\.ts|rules\.ts|(rules|support)\/.*)$/;
    const inChecks = (path) => /^labs\/lab[^/]+\/checks\/(.*)$/.exec(path)?.[1];
    // Released versions of the authors' guide name this path.
    expect(paths.filter((path) => !usual.test(inChecks(path) ?? 'rules.ts'))).toEqual([
      'labs/lab6-raft/checks/timed-replica.ts',
    ]);
  });

  it('has no files named utils, helpers or common', () => {
    const vague = /(^|\/)(utils?|helpers?|common|misc|manager)(\.|\/)/i;
    expect(paths.filter((path) => vague.test(path))).toEqual([]);
  });

  it('has no download address in the lock file', () => {
    expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).not.toMatch(/"resolved": "https?:/);
  });
});

it('finds imports of types, and of modules that are loaded later', () => {
  const text = "import type { A } from './a.ts';\nexport * from './b.ts';\nconst c = await import('./c.ts');";
  expect(importsOf(text)).toEqual(['./a.ts', './b.ts', './c.ts']);
});

describe('import cycles', () => {
  const fileIn = (folder: string) => (path: string) => posix.relative(folder, path);
  /** A file directly in `src` is an entry point and counts as a folder of its own. */
  const folderIn = (folder: string) => (path: string) => {
    const file = fileIn(folder)(path);
    return file.includes('/') ? posix.dirname(file) : file;
  };

  it('are found through several imports', () => {
    const graph = new Map([
      ['a', new Set(['b'])],
      ['b', new Set(['c', 'd'])],
      ['c', new Set<string>()],
      ['d', new Set(['b'])],
    ]);
    expect(findCycle(graph)).toBe('b → d → b');
  });

  it.each([
    ['files', 'harness', fileIn],
    ['folders', 'harness', folderIn],
    ['files', 'grader', fileIn],
    ['folders', 'grader', folderIn],
  ] as const)('do not exist among the %s of the %s', (_kind, project, groupIn) => {
    const folder = `${project}/src`;
    expect(findCycle(importGraph(folder, groupIn(folder)))).toBeUndefined();
  });
});

/** In each of these folders, a subfolder imports only from those after it. */
const LAYERS = {
  'grader/src': 'cli platforms authoring term playground feedback judging host submissions jail course files',
  'grader/src/judging': 'explain remember score judge load plan hints points result',
  'grader/src/term': 'report pages status exam grade-report similarity grading gradebook',
  'grader/src/term/gradebook': 'personal-data decisions release cases grades facts folder',
  'grader/src/term/gradebook/facts': 'store rules book tables records people upgrade results',
  'harness/src':
    'programs judge diagnose cluster interactive run guarantees checks explore evidence sim sockets linearizability host load node system',
};

it.each(Object.entries(LAYERS))('the folders of %s import only downwards', (folder, layers) => {
  const order = layers.split(' ');
  const isFolder = (name) => !name.includes('.');
  const graph = [...importGraph(folder, (path) => posix.relative(folder, path).split('/')[0])].filter(
    ([name]) => isFolder(name),
  );
  expect(graph.map(([name]) => name).sort()).toEqual(order.toSorted());
  const upwards = graph.flatMap(([from, imported]) =>
    [...imported]
      .filter((to) => isFolder(to) && order.indexOf(to) < order.indexOf(from))
      .map((to) => `${from} → ${to}`),
  );
  expect(upwards).toEqual([]);
});

describe('the gradebook', () => {
  const GRADEBOOK = 'grader/src/term/gradebook/';

  it('has a folder for each step in design.md', () => {
    const design = readFileSync(join(root, 'docs', 'design.md'), 'utf8');
    const folders = [...design.matchAll(/^\| \w+ \| `([\w-]+)\/` \|/gm)].map(([, name]) => name);
    expect(folders.reverse()).toEqual(LAYERS['grader/src/term/gradebook'].split(' '));
  });

  it('is entered only through gradebook.ts', () => {
    const entered = sources
      .filter(({ path }) => path.startsWith('grader/') && !path.startsWith(GRADEBOOK))
      .filter(({ path }) => !path.startsWith('grader/test/'))
      .flatMap(({ path, imports }) => imports.map((name) => resolveImport(path, name)))
      .filter((path) => path.startsWith(GRADEBOOK));
    expect([...new Set(entered)]).toEqual([`${GRADEBOOK}gradebook.ts`]);
  });

  it('has no rule about one platform', () => {
    const platform = /\b(Canvas|Moodle|GitHub|readUploads|lastSearch)\b/;
    const rules = sources
      .map(({ path }) => path)
      .filter((path) => /\/cases\/.*\.ts$/.test(path) && !path.endsWith('/kinds.ts'))
      .filter((path) =>
        platform.test(readFileSync(join(root, path), 'utf8').replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, '')),
      );
    expect(rules).not.toEqual([]);
    expect(rules.filter((path) => !path.startsWith('grader/src/platforms/'))).toEqual([]);
  });
});

it('judging/ prints nothing, and only its plan knows the purpose of a check', () => {
  const inJudging = sources.filter(({ path }) => path.startsWith('grader/src/judging/'));
  const matching = (pattern: RegExp) =>
    inJudging.map(({ path }) => path).filter((path) => pattern.test(readFileSync(join(root, path), 'utf8')));
  expect(matching(/^\s*(console\.\w+|process\.std(out|err)\.write)\(/m)).toEqual([]);
  expect(matching(/\bpurpose\.(type|of)\b/)).toEqual(['grader/src/judging/plan/plan-check.ts']);
});

it("the students' commands import no code for staff, not even through other files", () => {
  const graph = importGraph('grader/src', (path) => posix.relative('grader/src', path));
  const reached = new Set([...graph.keys()].filter((path) => path.startsWith('cli/student/')));
  for (const path of reached) for (const next of graph.get(path) ?? []) reached.add(next);
  expect(reached).toContain('judging/points/score.ts');
  expect([...reached].filter((path) => /^(term|authoring|platforms|cli\/staff)\//.test(path))).toEqual([]);
});

it("code about a term reads each lab with the term's rules", () => {
  const ofTerm = sources.filter(({ path }) => /^grader\/src\/(term|platforms|cli\/staff\/term)\//.test(path));
  const matching = (call: RegExp) =>
    ofTerm.map(({ path }) => path).filter((path) => call.test(readFileSync(join(root, path), 'utf8')));
  expect(matching(/\breadLabOf\(/)).not.toEqual([]);
  expect(matching(/\breadLab\b|\breadLabOf\(undefined/)).toEqual([]);
});

describe('the import rules reject', () => {
  it.each([
    ['starter code that imports harness/author', 'skeletons/lab3-x/a.ts', 'harness/author'],
    [
      'starter code that imports a solution',
      'skeletons/lab3-x/a.ts',
      '../../solutions-private/lab3-x/solution/a.ts',
    ],
    ['a variant that imports a package', 'solutions-private/lab3-x/variants/v/a.ts', 'node:fs'],
    [
      'a socket solution that starts programs',
      'solutions-private/lab2-x/solution/a.ts',
      'node:child_process',
    ],
    ['a check that imports harness/student', 'labs/lab3-x/checks/a.check.ts', 'harness/student'],
    [
      'a check that imports a file of the harness',
      'labs/lab3-x/checks/a.check.ts',
      '../../../harness/src/run/subject.ts',
    ],
    [
      'a public check that imports a hidden one',
      'labs/lab3-x/checks/a.check.ts',
      '../../../solutions-private/lab3-x/hidden/b.ts',
    ],
    [
      'a hidden check that imports another lab',
      'solutions-private/lab3-x/hidden/a.check.ts',
      '../../../labs/lab4-y/checks/interface.ts',
    ],
    ['a harness that imports the grader', 'harness/src/a.ts', '../../grader/src/judging/points/score.ts'],
    ['a harness that imports its own entry point', 'harness/src/a.ts', 'harness/author'],
    ['a grader that imports a file of the harness', 'grader/src/a.ts', '../../harness/src/run/subject.ts'],
    ['a grader that imports harness/author', 'grader/src/a.ts', 'harness/author'],
    ['a lab that imports the grader', 'labs/lab3-x/lab.ts', 'grader'],
  ])('%s', (_what, path, name) => {
    expect(forbiddenImports({ path, imports: [name] })).toEqual([`${path} imports ${name}`]);
  });

  it('no allowed import', () => {
    const allowed = [
      ['skeletons/lab3-x/a.ts', 'harness/student'],
      ['skeletons/lab3-x/a.ts', './b.ts'],
      ['solutions-private/lab3-x/hidden/a.check.ts', '../../../labs/lab3-x/checks/interface.ts'],
      ['grader/src/a.ts', 'zod'],
      ['grader/src/a.ts', 'harness/runtime'],
    ] as const;
    expect(allowed.flatMap(([path, name]) => forbiddenImports({ path, imports: [name] }))).toEqual([]);
  });
});
