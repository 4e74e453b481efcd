/** Parses Jepsen's logs of etcd, for the benchmark of the linearizability checker. */
import type { CasRegisterInput, History, RegisterValue } from 'harness/runtime';
import { LogError } from './log-error.ts';
import { ProcessLog } from './process-log.ts';

/** A line of Jepsen, and the events among them. All other lines are noise. */
const LINE = /^INFO\s+jepsen\.util\s+-\s+(.*)$/;
const EVENT = /^-?\d|^[^:\s]\S*\s+:(?:invoke|ok|fail|info)\b/;
const PROCESS = /^\d+$/;
const INTEGER = /^-?\d+$/;
const PAIR = /^\[\s*(\S+?)[\s,]+(\S+?)\s*\]$/;

/**
 * Parses a history for the model `casRegister` that Jepsen recorded from etcd. Events have the form
 * `INFO  jepsen.util - process type f value`, separated by tabs. Other lines are ignored, including those of Jepsen's own
 * processes, such as `:nemesis`. Ids and times are line numbers.
 *
 * - `:fail` of a `cas` with its pair: the register had another value.
 * - `:fail` of a `read`: a return with an unknown value.
 * - Any other `:fail`: the operation definitely didn't happen and is left out.
 * - `:info`: a timeout.
 *
 * Throws `LogError` for an invalid event, or one that doesn't match its call.
 */
export function parseEtcdLog(text: string): History<CasRegisterInput, RegisterValue> {
  const log = new ProcessLog<CasRegisterInput, RegisterValue>();
  text.split(/\r?\n/).forEach((content, index) => {
    const event = LINE.exec(content.trim())?.[1];
    if (event !== undefined && EVENT.test(event)) readEvent(log, event, index + 1);
  });
  return log.history();
}

function readEvent(log: ProcessLog<CasRegisterInput, RegisterValue>, event: string, line: number): void {
  const [name = '', type = '', f = '', ...rest] = event.split(/\s+/);
  const value = rest.join(' ');
  if (!PROCESS.test(name)) throw new LogError(line, `invalid process number: "${name}"`);
  if (value === '') throw new LogError(line, 'expected a process, a type, a function and a value');
  const process = Number(name);
  if (type === ':invoke') {
    log.call(line, process, inputOf(f, value, line));
    return;
  }
  const input = log.pending(line, process);
  if (f !== `:${input.type}`)
    throw new LogError(line, `${f} returns, but process ${name} called :${input.type}`);
  switch (type) {
    case ':ok':
      log.return(line, process, outputOf(input, f, value, line));
      break;
    case ':fail':
      if (input.type === 'read') log.return(line, process, undefined);
      else if (input.type === 'write' || value === ':timed-out') log.fail(line, process);
      else {
        checkValue(input, f, value, line);
        log.return(line, process, false);
      }
      break;
    case ':info':
      log.timeOut(line, process);
      break;
    default:
      throw new LogError(line, `invalid type "${type}": expected :invoke, :ok, :fail or :info`);
  }
}

function inputOf(f: string, value: string, line: number): CasRegisterInput {
  switch (f) {
    case ':read':
      if (value !== 'nil')
        throw new LogError(line, `invalid value "${value}" for a call of :read: expected nil`);
      return { type: 'read' };
    case ':write':
      return { type: 'write', value: integer(value, line) };
    case ':cas': {
      const [, from, to] = PAIR.exec(value) ?? [];
      if (from === undefined || to === undefined) {
        throw new LogError(line, `invalid value "${value}" for :cas: expected [from to]`);
      }
      return { type: 'cas', from: integer(from, line), to: integer(to, line) };
    }
    default:
      throw new LogError(line, `invalid function "${f}": expected :read, :write or :cas`);
  }
}

function outputOf(
  input: CasRegisterInput,
  f: string,
  value: string,
  line: number,
): RegisterValue | undefined {
  if (input.type === 'read') return value === 'nil' ? null : integer(value, line);
  checkValue(input, f, value, line);
  return input.type === 'cas' ? true : undefined;
}

/** Checks that a write or cas returns with the value of its call. */
function checkValue(input: CasRegisterInput, f: string, value: string, line: number): void {
  if (JSON.stringify(inputOf(f, value, line)) !== JSON.stringify(input)) {
    throw new LogError(line, `${f} returns with ${value}, which differs from its call`);
  }
}

function integer(text: string, line: number): number {
  const value = Number(text);
  if (INTEGER.test(text) && Number.isSafeInteger(value)) return value;
  throw new LogError(line, `invalid value "${text}": expected an integer between -2^53 and 2^53`);
}
