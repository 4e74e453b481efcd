/** The tutorial's checks are the visitor's own scenarios. This runs them as `--test` does. */
import { type SourceFile, SourceMap } from 'harness/core';
import { bundleTestFile, declaredIn } from 'harness/page';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import {
  CONSOLE,
  errorInTest,
  loadScenarios,
  type ScenarioFile,
  withScenarios,
} from '../../feedback/own-tests/scenarios.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import type { TypeCheck } from '../../judging/load/warnings.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { isTestFile } from '../../submissions/file-rules.ts';
import { UsageError } from '../../usage-error.ts';
import type { Checked, CheckerEvent } from './checked.ts';
import { LabChecks } from './lab-checks.ts';
import type { CheckOrder } from './messages.ts';

/** The lab with the scenarios of one check. */
interface Prepared {
  readonly tests: readonly ScenarioFile[];
  readonly checks: LabChecks;
  /** Without the tests. */
  readonly order: CheckOrder;
  /** The scenarios that threw an error of their own. Their runs say nothing about the node. */
  readonly broken: Set<string>;
}

export class ScenarioChecks {
  readonly #lab: Lab;
  readonly #course: Course;
  readonly #findTypeErrors: TypeCheck;
  #last: Prepared | undefined;

  constructor(lab: Lab, course: Course, findTypeErrors: TypeCheck) {
    this.#lab = lab;
    this.#course = course;
    this.#findTypeErrors = findTypeErrors;
  }

  /** Throws `UsageError` if a test can't be loaded. */
  async check(
    order: CheckOrder,
    onEvent: (event: CheckerEvent) => void,
    signal: AbortSignal,
  ): Promise<Checked> {
    const prepared = await this.#prepare(order);
    const report = (event: CheckerEvent): void =>
      onEvent(
        event.type === 'explained' ? { ...event, checked: this.#shown(event.checked, prepared) } : event,
      );
    return this.#shown(await prepared.checks.check(prepared.order, report, signal), prepared);
  }

  /** See `Checking.runOf`. */
  async runOf(
    order: CheckOrder,
    name: string | undefined,
    signal: AbortSignal,
  ): Promise<PageData | undefined> {
    const prepared = await this.#prepare(order);
    return this.#shownPage(await prepared.checks.runOf(prepared.order, name, signal), prepared);
  }

  async #prepare(order: CheckOrder): Promise<Prepared> {
    if (this.#last?.order.serial === order.serial) return this.#last;
    const { files } = order;
    const tests = await Promise.all(
      files.filter(({ path }) => isTestFile(path)).map(({ path }) => readTest(files, path)),
    );
    const ids = tests.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
    const purpose = { type: 'own-tests', ids, seed: undefined, showsPrints: true } as const;
    this.#last = {
      tests,
      checks: new LabChecks(withScenarios(this.#lab, tests), this.#course, this.#findTypeErrors, purpose),
      order: { ...order, files: files.filter(({ path }) => !isTestFile(path)) },
      broken: new Set(),
    };
    return this.#last;
  }

  #shown({ result, passedBefore, page }: Checked, prepared: Prepared): Checked {
    const checks = result.checks.map((check): CheckResult => {
      const message = errorInTest(check, prepared.tests);
      if (message === undefined || check.failure === undefined) return check;
      prepared.broken.add(check.id);
      return { ...check, failure: { ...check.failure, message } };
    });
    return { result: { ...result, checks }, passedBefore, page: this.#shownPage(page, prepared) };
  }

  /** The practice lab has only borrowed its number. */
  #shownPage(page: PageData | undefined, { broken }: Prepared): PageData | undefined {
    return page === undefined || broken.has(page.check)
      ? undefined
      : { ...page, lab: this.#lab.manifest.title };
  }
}

async function readTest(files: readonly SourceFile[], name: string): Promise<ScenarioFile> {
  const bundled = await bundleTestFile(files, name, CONSOLE);
  if (!('code' in bundled)) {
    const lines = bundled.slice(0, 1).map(({ path, line, message }) => `${path}:${line}: ${message}`);
    throw new UsageError(plainText(lines.join()));
  }
  const map = new SourceMap(bundled.map);
  const lineAt = (line: number, column: number): number | undefined => {
    const place = map.place([{ fn: '', line, column }]);
    return place?.path === name ? place.line : undefined;
  };
  return loadScenarios({ name, code: bundled.code, lineAt }, declaredIn);
}
