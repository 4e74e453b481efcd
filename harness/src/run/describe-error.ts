import { AssertionError } from 'chai';
import { types } from '#host/values';
import type { CallLog } from '../checks/call-log.ts';
import { failedExpectation } from '../checks/expect.ts';
import { MissingExport } from '../checks/exports.ts';
import { formatValue } from '../checks/format-value.ts';
import { requirementOf } from '../checks/requirement.ts';
import { LinearizabilityUnknown, NotLinearizable } from '../linearizability/history-report.ts';
import { type Frame, submissionFrames, wholeStack } from '../load/stack.ts';
import { EndlessLoop } from '../node/counter.ts';
import { EnvError, TooManyEffects } from '../node/env-error.ts';
import { broken } from '../node/guarantee.ts';
import { UnknownOption } from '../node/known-options.ts';
import { MessageError } from '../node/message.ts';
import { HandlerError, PropertyViolation, TooManySteps, WrongCount } from '../sim/engine/errors.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { Topic, Waiting } from '../sim/engine/topic.ts';
import {
  ConnectionClosed,
  InvalidPort,
  ProcessDied,
  ProcessStalled,
  StudentError,
  WaitTimeout,
} from '../sockets/errors.ts';
import type { RemoteError } from '../sockets/protocol.ts';
import { differenceOf, formatBoth } from './difference.ts';
import { claimsAbout, type Failure } from './failure.ts';
import { withMismatch } from './with-mismatch.ts';

/** Error names and messages can be of any length. */
const MAX_TEXT = 10_000;
/** In the words of V8, and then of Firefox. */
const FROZEN =
  /object is not extensible|^Cannot (assign to read only|delete) property|: \w+ is not extensible$| is read-only$|with non-writable length$|can't be deleted$/;
const FROZEN_ADVICE =
  '. Messages, stored values and env.nodes are frozen: change a copy, such as [...list] or { ...object }';
const UNREADABLE = 'threw an error that throws when it is read';

/**
 * Describes an error that a run threw. It may call getters of the submission. Never throws.
 */
export function describeFailure(error: unknown, log: CallLog): Failure {
  const { guarantee: claimed, ...description } = withConflict(describeSafely(error, log), error, log);
  const guarantee = log.isForged ? undefined : claimed;
  // A rule or a guarantee can end a run at any time, whatever the check was looking at.
  const isInterrupted =
    guarantee?.kind === 'safety' || (error instanceof PropertyViolation && error.mistake === '');
  const requirement = isInterrupted ? undefined : requirementOf(error);
  const isLoop = description.isLoop === true;
  const hasThrown = isLoop || description.frames.length > 0;
  const ending = { guarantee, isLoop, hasThrown, topic: topicOf(error, description, log) };
  const run = log.report(ending);
  // A handler can throw, and a run can stall, before it gets to what the check is about.
  const isUnrelated =
    run !== undefined &&
    (description.kind === 'thrown' || (description.liveness && requirement === undefined));
  const failure: Failure = {
    ...description,
    ...(guarantee === undefined ? {} : { guarantee }),
    ...(requirement === undefined ? {} : { requirement }),
    ...(isUnrelated && { quotes: null }),
    ...claimsAbout(log.reported?.findings.causeOf(ending)),
    ...(log.reported?.simulation.isLossy && { isLossy: true }),
    counterexample: [...log.lines(ending)],
    ...(log.lastCall === undefined ? {} : { call: log.lastCall }),
    ...(run === undefined ? {} : { run }),
  };
  return withMismatch(failure, log.mismatches);
}

type Description = Omit<Failure, 'counterexample' | 'call' | 'run'>;

/** Finding the answers that contradict each other is slow, so only a run that is shown does it. The message is the same in all runs. */
function withConflict(description: Description, error: unknown, log: CallLog): Description {
  const { guarantee, history } = description;
  const simulation = log.reported?.simulation;
  if (simulation !== undefined && simulation.details === undefined) return description;
  if (history !== undefined && error instanceof NotLinearizable)
    return { ...description, history: { ...history, conflict: error.conflict().text } };
  const text = guarantee && simulation?.monitors.explanation(guarantee.id);
  return guarantee && text ? { ...description, guarantee: { ...guarantee, text } } : description;
}

/** What a failure is about, so that its report can choose the steps that show it. Shrinking seldom needs what the getters find. */
function topicOf(error: unknown, { history, liveness, kind, isLoop }: Description, log: CallLog): Topic {
  const simulation = log.reported?.simulation;
  if (history !== undefined && error instanceof NotLinearizable) {
    return {
      type: 'history',
      get operations() {
        return error.conflict().operations;
      },
    };
  }
  if (isLoop && error instanceof TooManySteps) return { type: 'thrown', loop: error.link };
  if (kind === 'thrown' || kind === 'not-implemented') return { type: 'thrown' };
  if (error instanceof WrongCount) return { type: 'count', counted: error.counted };
  const claim = error instanceof PropertyViolation ? error.claim : '';
  if (typeof claim === 'object' && claim.kind === 'safety') {
    return {
      type: 'conflict',
      get events() {
        return simulation?.trace ? simulation.monitors.witnesses(claim.id) : [];
      },
    };
  }
  return liveness || typeof claim === 'object'
    ? { type: 'stall', waiting: simulation && waitingIn(simulation, error) }
    : { type: 'other' };
}

/** The client that the failed expectation names, as `finished` does. Others may rightly have no answer. */
function waitingIn(simulation: Simulation, error: unknown): Waiting | undefined {
  const name = error instanceof PropertyViolation ? /\bclient (\d+)/i.exec(error.mistake) : null;
  const id = name === null ? undefined : Number(name[1]);
  const group = simulation.groupOf(id);
  return group?.openRequests.find(({ client }) => client === id) ?? group?.firstWaiting;
}

function describeSafely(error: unknown, log: CallLog): Description {
  try {
    // If an async function has no body yet, nothing that a check expects of it is of interest.
    return describe(
      log.rejections.find(isNotImplemented) ?? error,
      log.rejections.includes(error) ? 'rejected with' : 'threw',
    );
  } catch {
    return { kind: 'thrown', message: UNREADABLE, frames: [] };
  }
}

function describe(error: unknown, verb: 'threw' | 'rejected with' = 'threw'): Description {
  // Our own classes. A submission can't reach them, but it could copy a name.
  if (error instanceof PropertyViolation) {
    const { message, property, liveness, claim, outcome } = error;
    return {
      kind: 'property',
      message,
      property,
      frames: [],
      ...(liveness ? { liveness } : {}),
      ...broken(claim, outcome),
    };
  }
  if (error instanceof WrongCount) {
    const { message, expected, received } = error;
    return {
      kind: 'expectation',
      message,
      property: message,
      expected,
      received: String(received),
      frames: [],
    };
  }
  if (error instanceof NotLinearizable) {
    const { message, property, report, claim } = error;
    return {
      kind: 'property',
      message,
      property,
      frames: [],
      history: report,
      ...broken(claim, "no order of the clients' operations explains their answers"),
    };
  }
  if (error instanceof UnknownOption) {
    return { kind: 'check', message: error.message, frames: [], isMistakeOfLab: true };
  }
  if (error instanceof LinearizabilityUnknown) {
    return { kind: 'property', message: error.message, frames: [], undecided: true };
  }
  if (error instanceof TooManySteps) {
    return { kind: 'thrown', message: error.message, frames: [], ...(error.isLoop && { isLoop: true }) };
  }
  if (error instanceof HandlerError) {
    const cause = describe(error.cause);
    const message = `node ${error.node}, in ${error.call}: ${cause.message}`;
    return cause.kind === 'thrown' ? { ...cause, message } : cause;
  }
  if (error instanceof EndlessLoop || error instanceof TooManyEffects) {
    const frames = submissionFrames(readText(error, 'stack'));
    return { kind: 'thrown', message: readText(error, 'message'), cause: 'loop', frames };
  }
  if (error instanceof ProcessStalled) {
    return { kind: 'thrown', message: error.message, cause: 'loop', frames: error.frames };
  }
  if (error instanceof EnvError || error instanceof MessageError) {
    const frames = submissionFrames(readText(error, 'stack'));
    return {
      kind: 'thrown',
      message: error.message,
      frames,
      ...(frames.length === 0 && { stack: wholeStack(error).slice(0, MAX_TEXT) }),
    };
  }
  if (error instanceof InvalidPort) return { kind: 'thrown', message: error.message, frames: [] };
  if (error instanceof WaitTimeout || error instanceof ConnectionClosed) {
    return { kind: 'expectation', message: error.message, frames: [] };
  }
  if (error instanceof StudentError) return describeRemote(error.remote, `threw ${error.message}`);
  if (error instanceof ProcessDied) {
    const { crash, message } = error;
    return crash === undefined ? { kind: 'thrown', message, frames: [] } : describeRemote(crash, message);
  }
  if (error instanceof MissingExport) {
    return { kind: 'missing-export', message: error.message, missing: error.missing, frames: [] };
  }
  if (error instanceof AssertionError) return describeExpectation(error);
  // The harness throws only instances of Error.
  if (!types.isNativeError(error)) {
    return { kind: 'thrown', message: `${verb} ${formatValue(error)}, which is not an Error`, frames: [] };
  }
  const frames = throwingFrames(error);
  const name = readText(error, 'name');
  const message = readText(error, 'message');
  if (isNotImplemented(error)) return { kind: 'not-implemented', message, frames };
  const advice = name === 'TypeError' && FROZEN.test(message) ? FROZEN_ADVICE : '';
  if (frames.length > 0)
    return { kind: 'thrown', message: `${verb} ${name}${message && `: ${message}`}${advice}`, frames };
  return {
    kind: 'check',
    message: formatErrorInCheck(name, message),
    frames,
    stack: withHeader(wholeStack(error), `${name}: ${message}`).slice(0, MAX_TEXT),
  };
}

/** In Firefox and Safari, a stack begins with its first frame, such as `run@file:3:7`. */
function withHeader(stack: string, header: string): string {
  return /^[^:\n]*@/.test(stack) ? `${header}\n${stack}` : stack;
}

function formatErrorInCheck(name: string, message: string): string {
  const advice = name === 'TypeError' ? '. Compare your methods and their results with the starter code' : '';
  return `the check could not go on: ${name}: ${message}${advice}`;
}

/** Whether starter code threw this. */
function isNotImplemented(error: unknown): boolean {
  return types.isNativeError(error) && readText(error, 'name') === 'NotImplemented';
}

/** Describes an error of a student's process. */
function describeRemote({ name, message, stack, missing }: RemoteError, thrown: string): Description {
  if (missing !== undefined) return { kind: 'missing-export', message, missing, frames: [] };
  const frames = submissionFrames(stack);
  if (name === 'TypeError' && frames.length === 0 && stack.includes('check.js:'))
    return { kind: 'thrown', message: formatErrorInCheck(name, message), frames, stack };
  return name === 'NotImplemented'
    ? { kind: 'not-implemented', message, frames }
    : { kind: 'thrown', message: thrown, frames };
}

/** The frames of an error without those of its constructors. */
function throwingFrames(error: Error): Frame[] {
  const frames = submissionFrames(readText(error, 'stack'));
  const className: unknown = Reflect.get(Object(Reflect.get(error, 'constructor')), 'name');
  const first = frames.findIndex(({ fn }) => fn !== className && fn !== '<instance_members_initializer>');
  return first < 0 ? frames : frames.slice(first);
}

function describeExpectation(error: Error): Description {
  const failed = failedExpectation(error);
  if (failed === undefined) return { kind: 'expectation', message: error.message, frames: [] };
  const { note, relation, isEquality, expected, received } = failed;
  const common: Description = { kind: 'expectation', message: note, property: note, frames: [] };
  if (!isEquality)
    return { ...common, expected: relation + formatValue(expected), received: formatValue(received) };
  const difference = differenceOf(expected, received);
  return { ...common, ...formatBoth(expected, received, difference), difference };
}

function readText(error: Error, field: 'name' | 'message' | 'stack'): string {
  const value: unknown = error[field];
  return typeof value === 'string' ? value.slice(0, MAX_TEXT) : '';
}
