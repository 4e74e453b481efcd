/** Reads the JSON that a user types. A mistake must stop here: in a node, it would look like a bug of the submission. */
import { toMessage } from '../node/message.ts';
import { fromJson } from '../sim/traces/trace.ts';
import type { LabConsole, TypedJson } from './lab-console.ts';
import { CommandError, similarName } from './mistakes.ts';
import { splitArguments } from './words.ts';

const EXAMPLE = '{"type": "propose", "value": "a"}';

/** Throws `CommandError`. */
export function parseRequest(text: string, { words = {} }: LabConsole): TypedJson {
  const examples = Object.values(words).map((word) => word.request(splitArguments(word, word.example), 1, 1));
  const request = parseTyped(text, examples.length > 0 ? JSON.stringify(examples[0]) : EXAMPLE);
  if (examples.length > 0) checkForm('request', request, examples);
  try {
    toMessage(fromJson(request), 'the request');
  } catch (error) {
    throw new CommandError(`Invalid request: ${error instanceof Error ? error.message : error}`);
  }
  return request;
}

/** Throws `CommandError`. Nodes may emit types and fields of their own, so only near misses are rejected. */
export function parseIndication(text: string, { indications = {} }: LabConsole): TypedJson {
  const fields = new Map(Object.entries(indications));
  const types = [...fields.keys()];
  const indication = parseTyped(text, types.length > 0 ? `{"type": "${types[0]}"}` : EXAMPLE);
  rejectNearMiss('type', indication.type, types);
  for (const field of Object.keys(indication))
    rejectNearMiss('field', field, fields.get(indication.type) ?? []);
  return indication;
}

function rejectNearMiss(what: string, typed: string, names: readonly string[]): void {
  const meant = names.includes(typed) ? undefined : similarName(typed, names);
  if (meant !== undefined) throw new CommandError(`Unknown ${what} "${typed}". Did you mean "${meant}"?`);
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
