import { join } from 'node:path';
import type { Plugin } from 'esbuild';
import { type BuiltFile, bundle, COMMON_JS, ROOT } from './bundle.ts';

/** The files of dist/ that students get unchanged. */
const SHARED = [
  'cluster.mjs',
  'code-cache.cjs',
  'describe-checks.cjs',
  'judge-program.cjs',
  'judge.cjs',
  'picture.html',
  'runner.cjs',
  'stepper.html',
  'stepper.mjs',
  'student.js',
];

/** The commands of cli.ts that students have, by folder. */
const FOR_STUDENTS = /^\.\/(feedback|lab)\.ts$/;
const STAFF_ONLY = 'This command is for staff: it is not in this repository.';

/** Replaces the staff commands of cli.ts with an error message. */
const withoutStaffCommands: Plugin = {
  name: 'without-staff-commands',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\.?\// }, ({ kind, path, importer }) =>
      kind === 'dynamic-import' && importer.endsWith('cli.ts') && !FOR_STUDENTS.test(path)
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

/** The command line of students, and the list of the files and packages that `handout` gives them. */
export async function buildForStudents(programs: readonly BuiltFile[]): Promise<BuiltFile[]> {
  const cli = await bundle('student-cli.cjs', 'grader/src/cli/cli.ts', {
    ...COMMON_JS,
    sourcemap: false,
    plugins: [withoutStaffCommands],
  });
  const theirs = [...cli, ...programs.filter(([name]) => SHARED.includes(name))];
  const list = {
    files: { 'cli.cjs': 'student-cli.cjs', ...Object.fromEntries(SHARED.map((name) => [name, name])) },
    packages: [...new Set(theirs.flatMap(([, , packages = []]) => packages))].sort(),
  };
  return [...cli, ['students.json', JSON.stringify(list)]];
}
