/** Reads the JSON that a user types. A mistake must stop here: in a node, it would look like a bug of the submission. */
import { toMessage } from '../node/message.ts';
import { fromJson } from '../sim/traces/trace.ts';
import type { LabConsole, TypedJson } from './lab-console.ts';
import { CommandError, similarName } from './mistakes.ts';
import { splitArguments } from './words.ts';

const EXAMPLE = '{"type": "propose", "value": "a"}';

/** Throws `CommandError`. */
export function parseRequest(
  text: string,
  { words = {} }: LabConsole,
  warn: (text: string) => void,
): TypedJson {
  const examples = Object.values(words).map((word) => word.request(splitArguments(word, word.example), 1, 1));
  const request = parseTyped(text, examples.length > 0 ? JSON.stringify(examples[0]) : EXAMPLE);
  const names = [...examples.map(({ type }) => type), ...Object.keys(words)];
  if (similarName(request.type, names) !== undefined) checkForm('request', request, examples);
  else if (names.length > 0)
    warn(`This lab has no request "${request.type}". It is sent, but your nodes need not handle it.`);
  try {
    toMessage(fromJson(request), 'the request');
  } catch (error) {
    throw new CommandError(`Invalid request: ${error instanceof Error ? error.message : error}`);
  }
  return request;
}

/** Throws `CommandError`. Nodes may emit types and fields of their own, so a near miss only gets a warning. */
export function parseIndication(
  text: string,
  { indications = {} }: LabConsole,
  warn: (text: string) => void,
): TypedJson {
  const fields = new Map(Object.entries(indications));
  const types = [...fields.keys()];
  const indication = parseTyped(text, types.length > 0 ? `{"type": "${types[0]}"}` : EXAMPLE);
  const known = ['type', ...(fields.get(indication.type) ?? [])];
  const doubts = [
    nearMiss('type', indication.type, types),
    ...Object.keys(indication).map((field) => nearMiss('field', field, known)),
  ];
  for (const doubt of doubts) if (doubt !== undefined) warn(`${doubt} Ctrl+C stops the wait.`);
  return indication;
}

function nearMiss(what: string, typed: string, names: readonly string[]): string | undefined {
  const meant = names.includes(typed) ? undefined : similarName(typed, names);
  return meant && `Unknown ${what} "${typed}". Did you mean "${meant}"?`;
}

function rejectNearMiss(what: string, typed: string, names: readonly string[]): void {
  const text = nearMiss(what, typed, names);
  if (text !== undefined) throw new CommandError(text);
}

function parseTyped(text: string, example: string): TypedJson {
  const value = parseJson(text);
  if (value === undefined) {
    const meant = repairJson(text);
    if (isTyped(parseJson(meant))) throw new CommandError(`Invalid JSON. Did you mean: ${meant}`);
    throw new CommandError(`Invalid JSON: "${text}". Write for example ${example}`);
  }
  if (isTyped(value)) return value;
  for (const field of Object.keys(Object(value))) rejectNearMiss('field', field, ['type']);
  throw new CommandError(`Requests and indications need a "type", such as ${example}`);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Corrects quotes, trailing commas and missing closing braces. */
function repairJson(text: string): string {
  const quoted = text
    .replace(/['‘’“”]/g, '"')
    .replace(/"[^"]*"|\b(?!true\b|false\b|null\b)([a-z][\w-]*)/gi, (token, bare) =>
      bare ? `"${bare}"` : token,
    );
  const openCount = Math.max(0, quoted.split('{').length - quoted.split('}').length);
  return `${quoted}${'}'.repeat(openCount)}`.replace(/,\s*(?=[}\]])/g, '');
}

function isTyped(value: unknown): value is TypedJson {
  return typeof Reflect.get(Object(value), 'type') === 'string';
}

function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/** Requires the fields of the examples with the same `type`, recursively. Their values and further fields are free. */
function checkForm(name: string, value: unknown, examples: readonly unknown[]): void {
  const [first] = examples;
  if (kindOf(value) !== kindOf(first)) {
    throw new CommandError(
      `Expected ${kindOf(first)} in "${name}", such as ${JSON.stringify(first)}, but got ${JSON.stringify(value)}.`,
    );
  }
  if (Array.isArray(value)) {
    const items = examples.flat();
    if (items.length > 0) for (const item of value) checkForm(name, item, items);
    return;
  }
  if (typeof value !== 'object' || value === null) return;
  const alike = isTyped(value) && isTyped(first) ? withType(value.type, examples.filter(isTyped)) : examples;
  const expected = Object.keys(Object(alike[0]));
  for (const field of expected) {
    const values = alike.map((example) => Reflect.get(Object(example), field));
    if (!Object.hasOwn(value, field)) {
      for (const typed of Object.keys(value))
        if (!expected.includes(typed)) rejectNearMiss('field', typed, [field]);
      throw new CommandError(
        `The ${name} lacks a field. Add for example "${field}": ${JSON.stringify(values[0])}`,
      );
    }
    checkForm(field, Reflect.get(value, field), values);
  }
}

function withType(type: string, examples: readonly TypedJson[]): readonly TypedJson[] {
  const types = [...new Set(examples.map((example) => example.type))];
  rejectNearMiss('type', type, types);
  if (!types.includes(type))
    throw new CommandError(`Unknown type "${type}". Use one of: ${types.join(', ')}`);
  return examples.filter((example) => example.type === type);
}
