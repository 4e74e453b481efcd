/** Parses Porcupine's logs of a key-value store, for the benchmark of the linearizability checker. */
import type { History, KeyValueInput } from 'harness/runtime';
import { LogError } from './log-error.ts';
import { ProcessLog } from './process-log.ts';

type Field = string | number | null;

/** A token of an EDN map: keyword, string, integer, or nil. */
const TOKEN = /[\s,]*(?::([A-Za-z][\w-]*)|("(?:[^"\\]|\\.)*")|(-?\d+)(?![\w"])|(nil)\b)/y;
const CLOSE = /[\s,]*\}\s*$/y;

const ESCAPE = /\\(?:u([0-9a-fA-F]{4})|(.))/gs;
const ESCAPED: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
  '"': '"',
  '\\': '\\',
};

/**
 * Parses a history for the model `keyValue`. Events have the form
 * `{:process 0, :type :invoke, :f :get, :key "k", :value nil}`. Lines that don't start with `{` are ignored. Ids and times are
 * line numbers.
 *
 * Throws `LogError` for an invalid event, or one that doesn't match its call.
 */
export function parseKeyValueLog(text: string): History<KeyValueInput, string> {
  const log = new ProcessLog<KeyValueInput, string>();
  text.split(/\r?\n/).forEach((content, index) => {
    const line = content.trim();
    if (line.startsWith('{')) readEvent(log, parseFields(line, index + 1), index + 1);
  });
  return log.history();
}

function readEvent(
  log: ProcessLog<KeyValueInput, string>,
  fields: ReadonlyMap<string, Field>,
  line: number,
): void {
  const invalid = (problem: string) => new LogError(line, problem);
  const process = fields.get('process');
  const [type, f, key, value] = ['type', 'f', 'key', 'value'].map((name) => fields.get(name));
  if (typeof process !== 'number' || process < 0) throw invalid(':process must be a number, at least 0');
  if (typeof key !== 'string') throw invalid(':key must be a string');
  if (f !== ':get' && f !== ':put' && f !== ':append') throw invalid(':f must be :get, :put or :append');
  if (type !== ':invoke' && type !== ':ok') throw invalid(':type must be :invoke or :ok');
  const isCall = type === ':invoke';
  if (isCall && f === ':get') {
    if (value !== null) throw invalid(':value must be nil in a call of :get');
    log.call(line, process, { type: 'get', key });
    return;
  }
  if (typeof value !== 'string') throw invalid(':value must be a string');
  if (isCall) {
    log.call(line, process, { type: f === ':put' ? 'put' : 'append', key, value });
    return;
  }
  const input = log.pending(line, process);
  if (f !== `:${input.type}` || key !== input.key || (input.type !== 'get' && value !== input.value)) {
    throw invalid(`the return doesn't match the call of process ${process}`);
  }
  log.return(line, process, input.type === 'get' ? value : undefined);
}

/** Parses `{:name value, …}`. Keywords as values keep their colon. */
function parseFields(text: string, line: number): Map<string, Field> {
  const fields = new Map<string, Field>();
  let at = 1;
  const token = () => {
    TOKEN.lastIndex = at;
    const found = TOKEN.exec(text);
    if (found === null) throw new LogError(line, `unexpected text: ${text.slice(at).trim().slice(0, 40)}`);
    at = TOKEN.lastIndex;
    return found;
  };
  for (;;) {
    CLOSE.lastIndex = at;
    if (CLOSE.test(text)) return fields;
    const [, name] = token();
    if (name === undefined)
      throw new LogError(line, `expected a keyword at the start of each field: ${text}`);
    if (fields.has(name)) throw new LogError(line, `duplicate field :${name}`);
    const [, keyword, string, number] = token();
    if (keyword !== undefined) fields.set(name, `:${keyword}`);
    else if (string !== undefined) fields.set(name, parseEscapes(string.slice(1, -1), line));
    else fields.set(name, number === undefined ? null : Number(number));
  }
}

function parseEscapes(text: string, line: number): string {
  return text.replaceAll(ESCAPE, (whole: string, code: string | undefined, letter: string | undefined) => {
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    const character = ESCAPED[letter ?? ''];
    if (character === undefined) throw new LogError(line, `invalid escape sequence: ${whole}`);
    return character;
  });
}
