import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import type { Prepared } from '../src/authoring/handout/tool-files.ts';
import { NOTICES } from '../src/course/tool.ts';
import { type BuiltFile, bundle, COMMON_JS, contentsOf, ROOT } from './bundle.ts';
import { declarationsOf } from './declarations.ts';
import { noticesOf } from './notices.ts';
import { studentStarters } from './student-starters.ts';

/** The files of dist/ that students get unchanged. */
const SHARED = [
  'code-cache.cjs',
  'for-vitest.cjs',
  'page-server.cjs',
  'picture.html',
  'runner.cjs',
  'stepper.html',
  'student.js',
];

const LINK_TO_MAP = /\/\/# sourceMappingURL=\S+\n$/;

const STAFF_ONLY = 'This command is for staff: it is not in this repository.';

/** Replaces the staff commands with an error message. */
const withoutStaffCommands: Plugin = {
  name: 'without-staff-commands',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\.?\// }, ({ kind, path, importer }) =>
      kind === 'dynamic-import' &&
      /cli[\\/](cli|commands)\.ts$/.test(importer) &&
      !path.startsWith('./student/')
        ? { path, namespace: 'staff' }
        : undefined,
    );
    onLoad({ filter: /.*/, namespace: 'staff' }, () => ({
      contents: `import { UsageError } from './usage-error.ts'; throw new UsageError(${JSON.stringify(STAFF_ONLY)});`,
      loader: 'ts',
      resolveDir: join(ROOT, 'grader', 'src'),
    }));
  },
};

/**
 * Everything for an assignment repository that an installed tool couldn't make. It is one file, because npm drops some names from a package.
 * Staff also get the students' command line, for the commands of labs.
 */
export async function buildForStudents(built: readonly BuiltFile[]): Promise<BuiltFile[]> {
  const options = { ...COMMON_JS, sourcemap: false };
  const [cli, harness, starters] = await Promise.all([
    bundle('cli.cjs', 'grader/src/cli/cli.ts', { ...options, plugins: [withoutStaffCommands] }),
    bundle('harness.cjs', 'harness/src/programs/for-students.ts', options),
    studentStarters(),
  ]);
  const programs = [...cli, ...harness, ...built.filter(([name]) => SHARED.includes(name))];
  const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
  const exports = {
    './student': './src/student.ts',
    './author': { types: './src/author.d.ts', default: './author.mjs' },
  };
  const prepared: Prepared = {
    files: {
      ...Object.fromEntries(programs.map(([name, text]) => [`dist/${name}`, text.replace(LINK_TO_MAP, '')])),
      [`dist/${NOTICES}`]: noticesOf(programs),
      ...starters,
      'harness/package.json': `${JSON.stringify({ ...JSON.parse(read('harness/package.json')), imports: undefined, exports }, null, 2)}\n`,
      '.editorconfig': read('.editorconfig'),
      '.gitignore': read('grader/handout/tree/.gitignore'),
      '.npmrc': read('.npmrc'),
    },
    types: declarationsOf('harness/src/author.ts'),
    packages: [...new Set(programs.flatMap(([, , packages = []]) => packages))].sort(),
    versions: { manifest: read('package.json'), lock: read('package-lock.json') },
  };
  return [
    ['students.json', JSON.stringify(prepared)],
    ['student-cli.cjs', contentsOf(cli, 'cli.cjs')],
  ];
}
