/** The progress of `npm run test:full`, which `--continue` picks up. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Reporter, TestCase, TestModule, TestSpecification } from 'vitest/node';

const REMINDER_MS = 60_000;

/** Prints how far the run is, and saves which files have passed. The first line of its log is a hash of the repository. */
export class Progress implements Reporter {
  /** The test files that passed in the run that this one continues. */
  readonly passed: readonly string[];
  readonly #root: string;
  readonly #log: string;
  readonly #hash: string;
  readonly #isContinued: boolean;
  readonly #running = new Set<string>();
  #doneCount = 0;
  #total = 0;

  constructor(root: string, isContinued: boolean) {
    this.#root = root;
    this.#log = join(root, '.lab', 'passed-tests.log');
    this.#hash = hashOf(root);
    this.#isContinued = isContinued;
    const [hash, ...paths] =
      isContinued && existsSync(this.#log) ? readFileSync(this.#log, 'utf8').split('\n') : [];
    this.passed = hash === this.#hash ? paths.filter(Boolean) : [];
  }

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = files.length;
    if (this.passed.length > 0) console.log(`Continuing: ${this.passed.length} test files have passed.`);
    else {
      if (this.#isContinued) console.log('No test file has passed since the last change: starting over.');
      mkdirSync(dirname(this.#log), { recursive: true });
      writeFileSync(this.#log, `${this.#hash}\n`);
    }
    setInterval(() => this.#print(`running ${[...this.#running].join(', ')}`), REMINDER_MS).unref();
  }

  onTestModuleStart({ moduleId }: TestModule): void {
    this.#running.add(relative(this.#root, moduleId));
  }

  /** Vitest prints the reason only at the end of the run. */
  onTestCaseResult(test: TestCase): void {
    for (const { message, diff = '' } of test.result().errors ?? [])
      console.log(`${test.fullName}: ${message}\n${diff}`);
  }

  onTestModuleEnd(file: TestModule): void {
    const path = relative(this.#root, file.moduleId);
    this.#running.delete(path);
    this.#doneCount++;
    // After Ctrl+C, Vitest skips the remaining tests of a file, and calls it passed.
    const isWhole = [...file.children.allTests()].every((test) => test.result().state === 'passed');
    if (file.state() === 'passed' && isWhole) appendFileSync(this.#log, `${path}\n`);
  }

  #print(text: string): void {
    const minutes = Math.round(process.uptime() / 60);
    console.log(`— ${this.#doneCount} of ${this.#total} files after ${minutes} min; ${text}`);
  }
}

function hashOf(root: string): string {
  const paths = execFileSync('git', ['ls-files', '-coz', '--exclude-standard'], {
    cwd: root,
    encoding: 'utf8',
  });
  const hash = createHash('sha256');
  for (const path of paths.split('\0').filter(Boolean).sort())
    if (existsSync(join(root, path))) hash.update(`${path}\0`).update(readFileSync(join(root, path)));
  return hash.digest('hex');
}
