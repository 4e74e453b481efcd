import { mkdtemp, realpath, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { execa } from 'execa';
import { deleteFolder } from '../system/locked-files.ts';
import { STUDENT_COMPILER_OPTIONS } from './compiler-options.ts';
import { NotExamined, type Problem } from './problem.ts';
import { toolRoot } from './source/installation.ts';
import { packageFolder } from './source/packages.ts';
import { isCode, type Submission } from './source/submission.ts';
import { describeTypeError, withoutConsequences } from './type-advice.ts';

/** Stops a type check that would never end, in ms. The reference takes less than a second. */
const GUARD_MS = 60_000;

export interface TypeCheckOptions {
  /** Whether the files run in Node, with its globals and modules. */
  readonly node?: boolean;
  readonly guardMs?: number;
  readonly signal?: AbortSignal;
  /** Checks only these files and their imports. */
  readonly only?: ReadonlySet<string>;
}

/**
 * Checks the types of a submission with the native `tsc` and the students' settings. Returns the errors in the student's files.
 * Throws `NotExamined` if `tsc` is stopped or fails.
 */
export async function checkTypes(
  submission: Submission,
  options: TypeCheckOptions = {},
): Promise<readonly Problem[]> {
  const scratch = await mkdtemp(join(tmpdir(), 'lab-types-'));
  try {
    // tsc prints paths relative to the real folder.
    const real = { ...submission, folder: await realpath(submission.folder) };
    const config = join(scratch, 'tsconfig.json');
    await writeFile(config, JSON.stringify(createConfig(real, options)));
    return await runTsc(config, real, options);
  } finally {
    deleteFolder(scratch);
  }
}

function createConfig({ folder, files }: Submission, { node = false, only }: TypeCheckOptions): object {
  const root = toolRoot();
  const checked = files.filter((file) => isCode(file) && (only === undefined || only.has(file.path)));
  return {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: {
      ...STUDENT_COMPILER_OPTIONS,
      types: node ? ['node'] : [],
      typeRoots: node ? [dirname(packageFolder('@types/node'))] : [],
      noEmit: true,
      paths: {
        'harness/student': [join(root, 'harness/src/student.ts')],
      },
    },
    include: [],
    files: [
      ...(node ? [] : [join(root, 'harness/src/student-globals.d.ts')]),
      ...checked.map(({ path }) => resolve(folder, path)),
    ],
  };
}

async function runTsc(
  config: string,
  submission: Submission,
  { guardMs = GUARD_MS, signal }: TypeCheckOptions,
): Promise<readonly Problem[]> {
  const { stdout, exitCode, failed, timedOut, isCanceled, shortMessage } = await execa(
    findCompiler(),
    ['-p', config, '--pretty', 'false'],
    {
      cwd: submission.folder,
      reject: false,
      timeout: guardMs,
      ...(signal === undefined ? {} : { cancelSignal: signal }),
    },
  );
  if (isCanceled) throw new NotExamined('The type check was stopped.');
  if (timedOut) {
    throw new NotExamined(
      `The type check took longer than ${guardMs / 1000} s: the machine is busy, or a type is too complex.`,
    );
  }
  const problems = parseErrors(stdout, submission);
  if (failed && problems.length === 0) {
    throw new NotExamined(
      `The type checker failed (${exitCode ?? shortMessage}) without an error in your files: ${stdout}`,
    );
  }
  return withoutConsequences(problems);
}

/** The path of the native compiler. Killing the script that normally starts it would leave the compiler running. */
function findCompiler(): string {
  const folder = packageFolder('typescript');
  const require = createRequire(join(folder, 'package.json'));
  const { default: getExePath }: { readonly default: () => string } = require(
    join(folder, 'lib/getExePath.js'),
  );
  return getExePath();
}

const ERROR_LINE = /^(.+?)\((\d+),(\d+)\): error TS(\d+): (.*)$/;

function parseErrors(stdout: string, { folder, files }: Submission): readonly Problem[] {
  const problems: Problem[] = [];
  const paths = new Set(files.map((file) => file.path));
  for (const text of stdout.split(/\r?\n/)) {
    const match = ERROR_LINE.exec(text);
    if (match === null) {
      // Indented lines are details of the previous error.
      const last = problems.pop();
      if (last !== undefined) {
        problems.push(/^\s+\S/.test(text) ? { ...last, message: `${last.message}\n${text}` } : last);
      }
      continue;
    }
    const [, file = '', line, column, code, message = ''] = match;
    const path = relative(folder, resolve(folder, file)).split(sep).join('/');
    if (!paths.has(path)) continue;
    problems.push({
      kind: 'types',
      path,
      line: Number(line),
      column: Number(column),
      ...describeTypeError(Number(code), message),
      code: Number(code),
    });
  }
  return problems;
}
