/** Checks a visitor's files with the grader's core, as `--check` and `--replay` do, and makes the pages of their runs. */
import type { SourceFile } from 'harness/core';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { jsonWithin, MAX_PAGE_BYTES } from '../../feedback/viewer/failure-page/fit.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { failuresWithPages, pageOf, passingPageOf } from '../../feedback/viewer/page-of.ts';
import { checkBeforeReview } from '../../judging/check.ts';
import type { Explained } from '../../judging/explain/explain.ts';
import { recordPassingRun } from '../../judging/explain/passing-run.ts';
import type { CheckEvent, Listener } from '../../judging/judge/events.ts';
import type { TypeCheck } from '../../judging/load/warnings.ts';
import { chooseChecks } from '../../judging/plan/choose-checks.ts';
import { planCheck } from '../../judging/plan/plan-check.ts';
import type { Asked, OwnTests } from '../../judging/plan/purpose.ts';
import { nextFailure } from '../../judging/points/next-failure.ts';
import type { Result } from '../../judging/result/schema.ts';
import type { Checked, CheckerEvent } from './checked.ts';
import type { CheckOrder } from './messages.ts';
import { FailuresInMemory, versionsInMemory } from './stores.ts';

export class LabChecks {
  readonly #lab: Lab;
  readonly #course: Course;
  readonly #findTypeErrors: TypeCheck;
  readonly #ownTests: OwnTests | undefined;
  readonly #failures: FailuresInMemory;
  readonly #versions = versionsInMemory();
  #last: { readonly serial: number; readonly explained: Explained } | undefined;

  /** With `ownTests`, each check runs those scenarios of the lab. */
  constructor(lab: Lab, course: Course, findTypeErrors: TypeCheck, ownTests?: OwnTests) {
    this.#ownTests = ownTests;
    this.#lab = lab;
    this.#course = course;
    this.#findTypeErrors = findTypeErrors;
    this.#failures = new FailuresInMemory(lab);
  }

  async check(
    order: CheckOrder,
    onEvent: (event: CheckerEvent) => void,
    signal: AbortSignal,
  ): Promise<Checked> {
    const report = (event: CheckEvent): void => {
      const shown = eventForPage(event);
      if (shown !== undefined) onEvent(shown);
    };
    const { checked, review } = await this.#start(order.files, this.#purposeOf(order), { report, signal });
    const keep = (explained: typeof checked): Checked => {
      this.#last = { serial: order.serial, explained };
      const { result, passedBefore } = explained;
      const name = nextFailure(result)?.name;
      const page = name === undefined ? undefined : this.#failurePage(explained, name, order.files, result);
      return { result, passedBefore, page };
    };
    onEvent({ type: 'explained', checked: keep(checked) });
    return keep(await review());
  }

  /** See `Checking.runOf`. */
  async runOf(
    order: CheckOrder,
    name: string | undefined,
    signal: AbortSignal,
  ): Promise<PageData | undefined> {
    const { files } = order;
    const quiet = { report: () => {}, signal };
    if (this.#last?.serial !== order.serial) {
      const { checked } = await this.#start(files, this.#purposeOf(order), quiet);
      this.#last = { serial: order.serial, explained: checked };
    }
    const { explained } = this.#last;
    const { result } = explained;
    if (name === undefined || !failuresWithPages(result).has(name))
      return this.#passingPage(explained, name, signal);

    // A check shrinks and records only the failure to fix next. A replay does that for any other.
    const failure = name === nextFailure(result)?.name ? undefined : this.#failures.find(name);
    const replayed = failure && (await this.#start(files, { type: 'replay', failure }, quiet)).checked;
    // A wrong step that hides behind another one may not come again, but its run is known.
    const source = replayed && failuresWithPages(replayed.result).has(name) ? replayed : explained;
    return this.#failurePage(source, name, files, result);
  }

  /** Only a single check shows the prints of all its runs. Those of a whole stage would be thousands of lines. */
  #purposeOf({ only }: CheckOrder): Asked | OwnTests {
    if (this.#ownTests !== undefined) return this.#ownTests;
    return {
      type: 'check',
      only,
      showsPrints: chooseChecks(this.#lab, only).length === 1,
      samplesPrints: true,
    };
  }

  #start(
    files: readonly SourceFile[],
    purpose: Asked | OwnTests,
    listener: Listener,
  ): ReturnType<typeof checkBeforeReview> {
    const lab = this.#lab;
    const course = this.#course;
    const submission = {
      folder: `skeletons/${lab.manifest.folder}`,
      files: files.toSorted((a, b) => (a.path < b.path ? -1 : 1)),
      outside: [],
      flags: [],
    };
    const stores = { failures: this.#failures, versions: this.#versions };
    return checkBeforeReview(
      { lab, course, submission, plan: planCheck(lab, course, purpose) },
      { stores, findTypeErrors: this.#findTypeErrors },
      listener,
    );
  }

  #failurePage(
    { result, judged, recording }: Explained,
    name: string,
    files: readonly SourceFile[],
    { hints, warnings }: Pick<Result, 'hints' | 'warnings'>,
  ): PageData | undefined {
    const failed = failuresWithPages(result).get(name);
    if (failed === undefined) return undefined;
    const page = pageOf(this.#lab, failed.id, failed.failure, {
      replay: '',
      code: { files },
      judged,
      hints,
      warnings,
      recording: name === nextFailure(result)?.name ? recording : undefined,
    });
    // A larger run would freeze the page that draws it.
    return JSON.parse(jsonWithin(page, MAX_PAGE_BYTES));
  }

  async #passingPage(
    { result, judged }: Explained,
    id: string | undefined,
    signal: AbortSignal,
  ): Promise<PageData | undefined> {
    const checks = result.checks.filter((check) => id === undefined || check.id === id);
    const run = await recordPassingRun({ result: { ...result, checks }, judged }, undefined, signal);
    return run && passingPageOf(this.#lab, run);
  }
}

/** Without outcomes and code, which are large, or can't be sent. */
function eventForPage(event: CheckEvent): CheckerEvent | undefined {
  switch (event.type) {
    case 'ended':
      return { type: 'ended', check: event.check, verdict: event.outcome.verdict };
    case 'loaded':
    case 'failing':
    case 'repeated':
      return undefined;
    default:
      return event;
  }
}
