/** What a judge does with its job. */
import { nextTurn } from '#host/turns';
import { CallLog } from '../checks/call-log.ts';
import type { Body } from '../checks/lab-test.ts';
import { loadChecks } from '../checks/load-checks.ts';
import type { Load } from '../diagnose/trials.ts';
import { LinearizabilityUnknown } from '../linearizability/history-report.ts';
import { loadFactory, lockRealm, type RealmOptions } from '../load/realm.ts';
import { type Counter, counter, forgetLoops } from '../node/counter.ts';
import { UnknownOption } from '../node/known-options.ts';
import { markIdle, onProgress } from '../node/progress.ts';
import { describeFailure } from '../run/describe-error.ts';
import type { Failure } from '../run/failure.ts';
import { RunFailed, Subject } from '../run/subject.ts';
import type { JudgeHost } from './judge-host.ts';
import { narrowCalls } from './narrow-calls.ts';
import { recordFirstRun } from './record-first-run.ts';
import { withPrints } from './record-prints.ts';
import type { CheckJob, Job, JobCode, Outcome } from './records.ts';
import { runBody } from './run-body.ts';
import { Inconclusive } from './run-exploration.ts';
import type { PutOffRuns } from './run-property.ts';
import type { Usage } from './runs.ts';
import { isSettled, type Task, taskOf } from './tasks.ts';
import { traceRun } from './trace-run.ts';

/** V8 keeps 10 frames by default, and each level of a rejected message has 5 frames of the harness. */
const STACK_FRAMES = 50;

type JobOf<Kind extends Job['kind']> = Extract<Job, { kind: Kind }>;
type Bodies = ReadonlyMap<string, Body<unknown>>;

/** What all jobs of a process share. */
interface Shared {
  readonly bodies: Bodies;
  /** The loaded submissions, by name. */
  readonly subjects: Map<string, Subject | Failure>;
  readonly putOff: PutOffRuns | undefined;
}

/** Does a job and writes its records. `author` is the module `harness/author` for check files. */
export async function judge(job: Job, author: object, host: JudgeHost): Promise<void> {
  onProgress(() => host.write({ type: 'alive' }));
  Error.stackTraceLimit = STACK_FRAMES;
  const { bodies, declared } = loadChecks(job.checks, author);
  host.write({ type: 'declared', checks: declared });
  if (job.kind === 'diagnose') {
    await diagnoseFailure(job, bodies, host);
  } else if (job.kind === 'mutate') {
    await listMutations(job, bodies, host);
  } else if (job.kind === 'plant') {
    await plantBugs(job, bodies, author, host);
  } else if (job.mode === 'processes') {
    await host.judgeProcesses(job, bodies);
  } else {
    if (job.locked) await host.watch(job.limitMs, job.locate);
    if (job.locked) lockRealm(realmOptions(job));
    const keepsRuns = job.isKept === true && job.others === undefined;
    const shared: Shared = { bodies, subjects: new Map(), putOff: keepsRuns ? new Map() : undefined };
    await judgeChecks(job, shared, host);
    if (job.isKept) await judgeLaterJobs(declared, shared, host);
  }
}

async function diagnoseFailure(job: JobOf<'diagnose'>, bodies: Bodies, host: JudgeHost): Promise<void> {
  const { diagnose } = await import('../diagnose/excerpt/diagnose.ts');
  await host.watch(job.limitMs);
  const diagnosis = await host.runRecording(() =>
    diagnose(job.request, job.submission, bodies, job.seed, loaderFor(job)),
  );
  if (diagnosis !== undefined) host.write({ type: 'diagnosed', diagnosis });
}

async function listMutations(job: JobOf<'mutate'>, bodies: Bodies, host: JudgeHost): Promise<void> {
  const { mutations } = await import('../diagnose/mutations.ts');
  for (const mutation of await mutations(job.request, job.submission, bodies, job.seed, loaderFor(job)))
    host.write({ type: 'mutation', mutation });
}

async function plantBugs(
  job: JobOf<'plant'>,
  bodies: Bodies,
  author: object,
  host: JudgeHost,
): Promise<void> {
  const { plant } = await import('../diagnose/questions/plant.ts');
  const { pursuitWith } = await import('./pursuit.ts');
  const { handoutTest } = await import('./handout-messages.ts');
  const { request, submission, seed } = job;
  const isInHandout = handoutTest(request.labels, author);
  Error.stackTraceLimit = 0;
  await host.watch(job.limitMs);
  const planting = await plant(
    request,
    submission,
    bodies,
    seed,
    loaderFor(job),
    pursuitWith(seed),
    isInHandout,
  );
  host.write({ type: 'planted', planting });
}

function loaderFor(job: JobCode): Load {
  return (code, counter) => {
    const factory = loadFactory(code, job.exports, realmOptions(job), counter);
    return () => new Subject(factory, job.exports, job.mode, false, job.returns);
  };
}

function realmOptions({ locked, mode }: JobCode): RealmOptions {
  return { locked, promises: mode !== 'simulated' };
}

async function judgeLaterJobs(declared: readonly string[], shared: Shared, host: JudgeHost): Promise<void> {
  for (;;) {
    host.write({ type: 'waiting' });
    const job = await host.nextJob();
    if (job === undefined) return;
    // Loops that an earlier job stopped get their full budget again, as in a new process.
    forgetLoops();
    host.write({ type: 'declared', checks: declared });
    await judgeChecks(job, shared, host);
  }
}

async function judgeChecks(
  job: CheckJob,
  { bodies, subjects, putOff }: Shared,
  host: JudgeHost,
): Promise<void> {
  const stopped = new Set<string>();
  const ids = [...job.ids];
  for (
    let id = ids.shift() ?? (await host.nextId());
    id !== undefined;
    id = ids.shift() ?? (await host.nextId())
  ) {
    const task = taskOf(id, job);
    if (task === undefined) continue;
    const { check, name, code } = task;
    const body = bodies.get(check);
    if (body === undefined || stopped.has(name)) continue;
    const calls = job.listsCalls === true ? new Set<number>() : undefined;
    // The top level of a file may run only once for all checks, so a list of calls needs its own submission.
    const subject = subjects.get(name) ?? loadSubmission(code, job, calls && listingCounter(calls));
    if (calls === undefined) subjects.set(name, subject);
    host.write({ type: 'start', id });
    const outcome: Outcome =
      subject instanceof Subject
        ? await withPrints(await runCheck(task, body, job, subject, putOff), body, subject, job)
        : { id, verdict: 'fail', runs: 0, ms: 0, output: '', failure: subject };
    if (isSettled(outcome, job)) stopped.add(name);
    // Callbacks that the body left behind run now, before its verdict is written.
    await nextTurn();
    markIdle();
    host.write({ type: 'end', outcome: { ...outcome, ...(calls && { calls: [...calls] }) } });
  }
}

function listingCounter(calls: Set<number>): Counter {
  return Object.freeze({
    ...counter,
    call(site: number): void {
      calls.add(site);
      counter.call(site);
    },
  });
}

/** Loads a submission, or returns why that fails. Its files run later. */
function loadSubmission(code: string, job: CheckJob, counter?: Counter): Subject | Failure {
  try {
    const factory = loadFactory(code, job.exports, realmOptions(job), counter);
    return new Subject(factory, job.exports, job.mode, job.countsSituations, job.returns);
  } catch (error) {
    return { ...describeFailure(error, new CallLog()), kind: 'thrown' };
  }
}

async function runCheck(
  { id, check }: Task,
  body: Body<unknown>,
  job: CheckJob,
  subject: Subject,
  putOff: PutOffRuns | undefined,
): Promise<Outcome> {
  const startedAt = performance.now();
  const usage: Usage = { runs: 0, steps: 0, worlds: 0 };
  const end = (
    outcome: Pick<Outcome, 'verdict' | 'failure' | 'cause' | 'reason' | 'note' | 'wrongSteps' | 'trace'>,
  ): Outcome => {
    const { text, printed, isTruncated } = subject.console.take();
    return {
      id,
      runs: usage.runs,
      ...(usage.steps === 0 ? {} : { steps: usage.steps }),
      ...(usage.newSteps ? { newSteps: usage.newSteps } : {}),
      ...(usage.worlds === 0 ? {} : { worlds: usage.worlds }),
      ...(usage.isOutdated && { isOutdated: true }),
      ...(usage.needsSearch !== undefined && { needsSearch: usage.needsSearch }),
      ...(usage.endangered && { endangered: usage.endangered }),
      ...(usage.failsWithoutPart && { failsWithoutPart: true }),
      ...(usage.reigns && { reigns: usage.reigns }),
      ...(usage.situations && { situations: usage.situations }),
      ...(isTruncated ? { printed } : {}),
      ms: Math.round(performance.now() - startedAt),
      output: text,
      ...outcome,
    };
  };
  try {
    const [seeds, replays] = [job.seedsOf?.[check] ?? job.seeds, job.replays?.[id] ?? job.replays?.[check]];
    const maxSteps = job.maxStepsOf?.[check];
    const wrongSteps = await runBody(body, subject, { ...job, seeds, replays, maxSteps, putOff }, usage);
    const traced = job.tracesReplays === true ? replays?.at(-1) : undefined;
    const trace = traced && (await traceRun(body, subject, traced));
    const first = { seed: seeds[0] ?? 0, values: usage.isOutdated ? undefined : replays?.[0]?.values };
    const recorded = job.recordsFirstRun === true ? await recordFirstRun(body, subject, first) : undefined;
    const { note } = usage;
    return end({
      verdict: 'pass',
      ...(note === undefined ? {} : { note }),
      ...(wrongSteps.length > 0 && { wrongSteps }),
      ...(trace && { trace }),
      ...recorded,
    });
  } catch (error) {
    const seed = usage.seed === undefined ? {} : { seed: usage.seed };
    if (error instanceof RunFailed) {
      const failure = job.skipsExplaining ? error.failure : await narrowCalls(error.failure, body, subject);
      return end({ verdict: 'fail', failure: { ...failure, ...seed } });
    }
    if (error instanceof Inconclusive || error instanceof LinearizabilityUnknown) {
      return end({ verdict: 'inconclusive', cause: 'search', reason: error.message });
    }
    if (error instanceof UnknownOption) {
      return end({ verdict: 'inconclusive', cause: 'not-run', reason: error.message });
    }
    // Errors of a submission are caught within a run, so this one is a bug of the check or the judge.
    return end({ verdict: 'fail', failure: describeFailure(error, new CallLog()) });
  }
}
