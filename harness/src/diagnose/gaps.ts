/** Statements that the rest of the code expects, because it has their counterpart: a read without a write, or a write without a read. */
import type { AnyNode } from 'acorn';
import { ownValue } from '../sim/engine/own-value.ts';
import { quote } from './expression-changes.ts';
import { type Site, statementsOf } from './sites.ts';
import { likeness, type Term, type Vocabulary } from './vocabulary.ts';

type Options = Generator<readonly [code: string, how: string]>;

const STORED_READ = /^([\w$.]*storage)\.get\(("[^"]*")\)$/;
const MAX_STORED_VALUES = 6;

/** The statements that may be missing behind this one. */
export function* gapsAfter(site: Site, words: Vocabulary): Options {
  if (site.owner === undefined) return;
  yield* unstoredKeys(site, words);
  yield* unsavedFields(site, words);
  yield* skippedSiblings(site, words);
  yield* unreadProperties(site, words);
  yield* unsetFlags(site, words);
}

function textAround({ owner }: Site, { sites }: Vocabulary): string {
  return owner === undefined ? '' : sites.textOf(owner);
}

function isCalledInBlock({ parent }: Site, call: string, { sites }: Vocabulary): boolean {
  return statementsOf(parent).some((one) => sites.textOf(one).startsWith(call));
}

/** A key that is read from the storage and never written belongs next to a `sync()`. */
function* unstoredKeys(site: Site, words: Vocabulary): Options {
  if (!/^[\w$.]*storage\.sync\(\)/.test(site.text)) return;
  const storage = site.text.slice(0, site.text.indexOf('.sync('));
  const keys = words.sites.all.flatMap(({ text }) => STORED_READ.exec(text)?.[2] ?? []);
  const body = site.fn === undefined ? '' : words.sites.textOf(site.fn);
  for (const key of new Set(keys)) {
    if (words.sites.all.some(({ text }) => text.includes(`.put(${key}`))) continue;
    const rank = ({ text }: Term): number => likeness(key.slice(1, -1), text) + Number(body.includes(text));
    const values = [...words.localsAt(site), ...words.fieldsAt(site)]
      .filter(({ kind }) => kind !== 'object' && kind !== 'function')
      .sort((a, b) => rank(b) - rank(a));
    for (const { text } of values.slice(0, MAX_STORED_VALUES))
      yield [`${storage}.put(${key},${text});${site.text}`, `if ${quote(key, 'a key')} is stored`];
  }
}

/** A method stores a field, and this assignment to the field is not followed by a call of it. */
function* unsavedFields(site: Site, words: Vocabulary): Options {
  const field = /^(this\.[\w$]+)(?: [-+]?= |\+\+|\.push\()/.exec(site.text)?.[1];
  if (field === undefined || site.fn === undefined) return;
  if (/\.get\(/.test(site.text) || site.owner?.type !== 'ClassBody') return;
  const isStored = new RegExp(`\\.put\\([^;]*${field.replace(/[$.]/g, '\\$&')}\\b`);
  for (const member of site.owner.body) {
    if (member.type !== 'MethodDefinition' || member.value === site.fn) continue;
    if (member.value.params.length > 0 || !isStored.test(words.sites.textOf(member))) continue;
    const name = words.sites.textOf(member.key);
    const rest = words.sites.textOf({ ...site.fn, start: site.node.end } as AnyNode);
    if (!rest.includes(`this.${name}(`))
      yield [`this.${name}();`, `with a call of ${quote(name, 'a method')}`];
  }
}

/** Two fields have the same class, and a method such as `load` is only ever called on one of them. */
function* skippedSiblings(site: Site, words: Vocabulary): Options {
  const [, name, method, argument] = /^(this\.[\w$]+)\.([\w$]+)\(([\w$.]*)\);$/.exec(site.text) ?? [];
  const fields = words.fieldsAt(site);
  const called = fields.find(({ text, kind }) => text === name && kind === 'object');
  const prototype: unknown = called && Object.getPrototypeOf(called.value);
  if (method === undefined || typeof ownValue(prototype, method) !== 'function') return;
  const kind = fields.find(({ text }) => text === argument)?.kind;
  const args = kind === undefined ? [argument] : words.termsAt(site, kind).map(({ text }) => text);
  for (const { text, value } of fields) {
    const call = `${text}.${method}(`;
    if (text.split('.').length !== 2 || Object.getPrototypeOf(Object(value)) !== prototype) continue;
    if (textAround(site, words).includes(call)) continue;
    const how = `if ${quote(method, 'this method')} is also called on ${quote(text, 'another field')}`;
    for (const one of args) yield [`${call}${one});`, how];
  }
}

/** A statement reads one property of an object. Another one has the name of a field, and the class never reads it. */
function* unreadProperties(site: Site, words: Vocabulary): Options {
  if (site.node.type !== 'ExpressionStatement') return;
  for (const { text, kind } of words.localsAt(site)) {
    const [object, name] = text.split('.');
    if (name === undefined || !site.text.includes(`${object}.`)) continue;
    const field = words.fieldsAt(site).find((one) => one.text === `this.${name}`);
    if (field === undefined || textAround(site, words).includes(text)) continue;
    const isCopied = kind === 'array' && ['set', 'map'].includes(field.kind);
    if ((!isCopied && kind !== field.kind) || isCalledInBlock(site, field.text, words)) continue;
    const value = isCopied ? `new ${field.text}.constructor(${text})` : text;
    yield [`${field.text}=${value}`, `if ${quote(field.text, 'a field')} is updated`];
  }
}

/** A flag is tested earlier in this block, and nothing ever sets it. */
function* unsetFlags(site: Site, words: Vocabulary): Options {
  if (site.node.type !== 'ExpressionStatement') return;
  const tests = statementsOf(site.parent).flatMap((one) =>
    one.type === 'IfStatement' && one.end <= site.node.start ? words.sites.textOf(one.test) : [],
  );
  for (const flag of new Set(tests.flatMap((test) => test.match(/[\w$]+(\.[\w$]+)+/g) ?? []))) {
    const values = words.sites.all.flatMap(({ text, node }) => (text === flag ? words.valuesOf(node) : []));
    if (values.length === 0 || values.some((one) => one !== false)) continue;
    const name = flag.slice(flag.lastIndexOf('.') + 1).replaceAll('$', '\\$');
    const isSet = new RegExp(`\\b${name}(:| \\|*=) (?!false)|[{,]\\s*${name}\\s*[,}]`);
    if (!words.sites.all.some(({ text, isStatement }) => isStatement && isSet.test(text)))
      yield [`${flag}=true`, `if ${quote(flag, 'a flag')} is updated`];
  }
}
