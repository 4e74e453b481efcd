/**
 * The process of an interactive run, locked like the judge. It reads requests from standard input and writes answers to descriptor 3, one
 * JSON line each.
 */

import * as author from '../author.ts';
import type { Exploration } from '../checks/exploration.ts';
import type { Body } from '../checks/lab-test.ts';
import { loadChecks } from '../checks/load-checks.ts';
import { type Choice, choicesAlong } from '../explore/choice.ts';
import { startWatchdog } from '../host/node/watchdog.ts';
import { ImpossibleChoice } from '../interactive/interactive-run.ts';
import { type StepAnswer, type StepBegin, StepRequest } from '../interactive/protocol.ts';
import { StepSession } from '../interactive/session.ts';
import { TimedSession } from '../interactive/timed-session.ts';
import { loadFactory, lockRealm } from '../load/realm.ts';
import { forgetLoops } from '../node/counter.ts';
import { markIdle, markProgress, onProgress } from '../node/progress.ts';
import { RunFailed, Subject, type SubjectBody } from '../run/subject.ts';
import { Trace } from '../sim/traces/trace.ts';
import { RECORD_FD, readLines, writeRecord } from '../system/json-lines.ts';

/** As in the judge. */
const STACK_FRAMES = 50;

let session: StepSession | TimedSession | undefined;
let lastAnswer: Promise<void> = Promise.resolve();

Error.stackTraceLimit = STACK_FRAMES;
onProgress(() => writeRecord({ type: 'alive' }));
readLines(process.stdin, (line) => {
  lastAnswer = lastAnswer.then(() => answer(StepRequest.parse(JSON.parse(line))));
});
// The parent process has ended.
process.stdin.on('end', () => process.exit(0));

async function answer(request: StepRequest): Promise<void> {
  const { id } = request;
  forgetLoops();
  markProgress();
  try {
    write({ id, ...(await handle(request)) });
  } catch (error) {
    if (error instanceof RunFailed) write({ id, error: error.message, frames: error.failure.frames });
    else write({ id, error: error instanceof Error ? error.message : String(error) });
  }
  markIdle();
}

async function handle(request: StepRequest): Promise<Omit<StepAnswer, 'id'>> {
  if (request.type === 'begin') return begin(request);
  if (session === undefined) throw new ImpossibleChoice('the first request must be `begin`');
  switch (request.type) {
    case 'choose':
      return { view: await session.view(await session.choose(request.at, request.choice)) };
    case 'view':
      return { view: await session.view(request.at) };
    case 'search': {
      if (session instanceof TimedSession) throw new ImpossibleChoice("a timed run can't be searched");
      const { at, report } = session.search(request.at);
      return { search: report, ...(report.ended === 'found' ? { view: session.view(at) } : {}) };
    }
  }
}

async function begin({ job, check, path, trace, timed }: StepBegin): Promise<Omit<StepAnswer, 'id'>> {
  const { bodies } = loadChecks(job.checks, author);
  if (timed !== undefined) {
    const body = bodies.get(check ?? '');
    if (body === undefined || isExploration(body))
      throw new ImpossibleChoice(`${check} is not a check with a timed run`);
    await startWatchdog({ fd: RECORD_FD, maxCpuMs: job.limitMs });
    const { replay, after } = timed;
    const run: SubjectBody =
      typeof body === 'object' ? (student) => body.run(student, ...replay.values) : body;
    session = await TimedSession.open(run, loadSubject(job), replay);
    const { at, stopped } = await session.walk(path ?? [], after);
    return { view: await session.view(at), stopped, check };
  }
  const explorations = new Map(
    [...bodies].flatMap(([id, body]) => (isExploration(body) ? [[id, body]] : [])),
  );
  const ids = [...explorations.keys()];
  const wanted = check === undefined ? ids.toReversed() : ids.filter((id) => id === check);
  if (wanted.length === 0)
    throw new ImpossibleChoice(`${check} is not an exploration. Choose one of: ${ids.join(', ')}`);
  await startWatchdog({ fd: RECORD_FD, maxCpuMs: job.limitMs });
  const subject = loadSubject(job);
  let failure: RunFailed | undefined;
  for (const id of wanted) {
    try {
      session = await StepSession.open(explorations.get(id) as Exploration<unknown>, subject);
      const { at, stopped } = session.walk(path ?? choicesOf(trace));
      return {
        view: session.view(at),
        ...(stopped === undefined ? {} : { stopped }),
        ...(failure && { error: `Skipped ${wanted[0]}: ${failure.message}`, frames: failure.failure.frames }),
        explorations: ids,
        check: id,
      };
    } catch (error) {
      // A later part of the lab may not be implemented yet.
      if (!(error instanceof RunFailed)) throw error;
      failure ??= error;
    }
  }
  throw failure;
}

function choicesOf(trace: unknown): readonly Choice[] {
  return trace === undefined ? [] : choicesAlong(Trace.parse(trace));
}

function isExploration(body: Body<unknown>): body is Exploration<unknown> {
  return typeof body === 'object' && body.kind === 'exploration';
}

function loadSubject(job: StepBegin['job']): Subject {
  const realm = { locked: job.locked, promises: false };
  if (job.locked) lockRealm(realm);
  return new Subject(loadFactory(job.submission, job.exports, realm), job.exports, 'simulated');
}

function write(answer: StepAnswer): void {
  writeRecord(answer);
}
