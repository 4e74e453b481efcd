/** Statements that students often forget. Only the search for a repair tries them: adding one to correct code is no typical bug. */
import type { Change } from './change.ts';
import { quote } from './expression-changes.ts';
import { gapsAfter } from './gaps.ts';
import { isExit, type Site, statementsOf } from './sites.ts';
import { kindOf, perScope, type Term, type Vocabulary } from './vocabulary.ts';

type Options = Generator<readonly [code: string, odds: number, how: string]>;

/** The odds of a statement that the code has a visible gap for. */
const SUGGESTED = 3;

const updatesAt = perScope((site, words) => [...copiedValues(site, words), ...resets(site, words)]);

/** Additions before a statement, and after the last one of a block. */
export function* omissions(site: Site, words: Vocabulary): Generator<Change> {
  if (site.isEntry) return;
  yield* droppedResult(site, words);
  yield* withheldResult(site, words);
  for (const [code, how] of isExit(site.node) ? [] : gapsAfter(site, words))
    yield { site, where: 'after', code, odds: SUGGESTED, isSuggested: true, how: `${how} after this` };
  const isLast = statementsOf(site.parent).at(-1) === site.node && !isExit(site.node);
  const options = [...updatesAt(site, words), ...timers(site, words)];
  for (const [code, odds, how] of options) {
    if (site.text.startsWith(code)) continue;
    const isSuggested = odds === SUGGESTED;
    yield { site, where: 'before', code, odds, isSuggested, how: `${how} before this` };
    if (isLast) yield { site, where: 'after', code, odds, isSuggested, how: `${how} after this` };
  }
}

/** A function that returns a new version of its argument has no effect unless the result is kept. */
function* droppedResult(site: Site, words: Vocabulary): Generator<Change> {
  const call = site.node.type === 'ExpressionStatement' ? site.node.expression : undefined;
  if (call?.type !== 'CallExpression') return;
  const [result] = words.valuesOf(call);
  if (Object(result) !== result) return;
  for (const argument of call.arguments) {
    const name = words.sites.textOf(argument);
    const [value] = words.valuesOf(argument);
    if (!/^this\.[\w$.]+$/.test(name) || kindOf(value) !== kindOf(result)) continue;
    const how = `if the result is assigned to ${quote(name, 'the field')}`;
    yield { site, where: 'instead', code: `${name}=${site.text}`, odds: SUGGESTED, how };
  }
}

/** An early `return` gives nothing, although it has a value with the name of the function's usual result. */
function* withheldResult(site: Site, words: Vocabulary): Generator<Change> {
  if (site.fn === undefined || !/^return( void 0| null)?;$/.test(site.text)) return;
  const returned = [...words.sites.textOf(site.fn).matchAll(/\breturn ([\w$]+);/g)].map(([, name]) => name);
  for (const term of words.localsAt(site)) {
    if (!term.text.includes('.') || !returned.includes(nameOf(term))) continue;
    const how = `if this returns ${quote(term.text, 'a value')}`;
    yield { site, where: 'instead', code: `return ${term.text}`, odds: SUGGESTED, how };
  }
}

/** Two variables with the same name should often have the same value, above all if one of them is never updated or never read. */
function* copiedValues(site: Site, words: Vocabulary): Options {
  const { fn } = site;
  const body = fn === undefined ? '' : words.sites.textOf(fn);
  const countOf = (pattern: string): number => body.match(new RegExp(pattern, 'g'))?.length ?? 0;
  const word = ({ text }: Pick<Term, 'text'>): string =>
    `(?<![\\w$.])${text.replace(/[$.]/g, '\\$&')}(?![\\w$])`;
  const [locals, fields] = [words.localsAt(site), words.fieldsAt(site)];
  const variables = locals.filter((one) => !one.text.includes('.') && countOf(`let ${word(one)}`) > 0);
  // A variable of a pattern that nothing reads has no known value.
  for (const name of site.locals.filter((one) => !locals.some(({ text }) => text === one))) {
    const field = fields.find(({ text }) => text === `this.${name}`);
    if (field === undefined || countOf(word({ text: name })) !== 1) continue;
    const value = ['set', 'map'].includes(field.kind) ? `new ${field.text}.constructor(${name})` : name;
    yield [`${field.text}=${value}`, SUGGESTED, `if ${quote(field.text, 'a field')} is updated`];
  }
  const byName = new Map<string, Term[]>();
  for (const one of [...locals, ...fields])
    byName.set(nameOf(one), [...(byName.get(nameOf(one)) ?? []), one]);
  for (const target of [...variables, ...fields]) {
    for (const source of byName.get(nameOf(target)) ?? []) {
      if (source === target) continue;
      const isCopied = source.kind === 'array' && ['set', 'map'].includes(target.kind);
      if (source.kind !== target.kind && !isCopied) continue;
      const isLocal = locals.includes(source);
      const isUnread = isLocal && !source.text.includes('.') && countOf(word(source)) === 1;
      const isConstant = variables.includes(target) && countOf(`${word(target)} *[-+]?=[^=]`) <= 1;
      const isUpdated = !isLocal && countOf(`${word(source)}( *[-+]?=[^=]|\\+\\+)`) > 0;
      if (!isUnread && !isConstant && !isUpdated) continue;
      const value = isCopied ? `new ${target.text}.constructor(${source.text})` : source.text;
      yield [
        `${target.text}=${value}`,
        isUpdated ? 1 : SUGGESTED,
        `if ${quote(target.text, 'a field')} is updated`,
      ];
    }
  }
}

function nameOf({ text }: Term): string {
  return text.slice(text.lastIndexOf('.') + 1);
}

/** A field that only ever grows, or is only ever set one way, may have to start over. */
function* resets(site: Site, words: Vocabulary): Options {
  const actions = words.actions.filter(({ owner }) => owner === site.owner);
  for (const { text, kind } of words.fieldsAt(site)) {
    if (text.split('.').length !== 2 || kind === 'number') continue;
    const uses = actions.filter((one) => one.text.startsWith(text));
    const has = (pattern: RegExp): boolean => uses.some((one) => pattern.test(one.text.slice(text.length)));
    const how = `if ${quote(text, 'a field')} is reset`;
    if (kind === 'boolean' && has(/^ = true/) && !has(/^ = (?!true)/)) yield [`${text}=false`, 0.6, how];
    if (
      kind !== 'object' &&
      has(/^\.(add|set|push)\(/) &&
      !has(/^( = |\.(clear|delete|shift|pop|splice|length)\b)/)
    )
      yield [kind === 'array' ? `${text}=[]` : `${text}.clear()`, 0.4, how];
  }
}

/** A timer fires once, so its handler may have to set it again. */
function* timers(site: Site, words: Vocabulary): Options {
  const name = timerOf(site, words);
  if (name === undefined) return;
  for (const { text, owner, needs } of words.actions) {
    const isSame = owner === site.owner && text.includes(`.setTimer(${name},`);
    if (isSame && needs.length === 0) yield [text, SUGGESTED, 'if the timer is set again'];
  }
}

/** The name that the `if` or `case` directly around a statement compares with. */
function timerOf({ parent, owner, fn }: Site, { sites }: Vocabulary): string | undefined {
  if (!/Timer/.test(owner === undefined ? '' : sites.textOf(owner)) || parent.end === fn?.end)
    return undefined;
  // A message may have the same name as a timer.
  const isByType = sites.all.some(
    ({ node }) =>
      node.type === 'SwitchStatement' &&
      node.cases.some((one) => one === parent) &&
      /\btype$/.test(sites.textOf(node.discriminant)),
  );
  const around = sites.all.find(
    ({ node }) => node.type === 'IfStatement' && node.consequent === parent,
  )?.node;
  const test = parent.type === 'SwitchCase' ? parent.test : around?.type === 'IfStatement' && around.test;
  if (!test || isByType || /\btype ==/.test(sites.textOf(test))) return undefined;
  if (sites.textOf(parent).includes('setTimer(')) return undefined;
  return /(?:^|== *)("[^"]*"|[A-Z_]+\b)/.exec(sites.textOf(test))?.[1];
}
