/** The catalog's changes to expressions: other values, operators, methods and names. */
import type { AssignmentExpression, BinaryExpression, CallExpression, LogicalExpression } from 'acorn';
import type { Change, Rewrite } from './change.ts';
import { MAX_VALUES } from './observe.ts';
import type { Site } from './sites.ts';
import { isTerm, kindOf, likeness, type Vocabulary } from './vocabulary.ts';

type Options = Generator<readonly [code: string, odds: number, how: string, rewrite?: Rewrite]>;
type Operation = BinaryExpression | LogicalExpression | AssignmentExpression;

/** An expression, with the values that it had in the failing run. */
interface SeenExpression {
  readonly site: Site;
  readonly values: readonly unknown[];
  readonly kind: string;
  /** The words by which a message refers to the expression. */
  readonly label: string;
}

/** For each comparison, whether it holds if its left side is smaller than, equal to, or larger than its right side. */
const COMPARISONS: Readonly<Record<string, readonly boolean[]>> = {
  '<': [true, false, false],
  '<=': [true, true, false],
  '===': [false, true, false],
  '!==': [true, false, true],
  '>=': [false, true, true],
  '>': [false, false, true],
};
const CONFUSED_OPERATORS = [
  ['+', '-'],
  ['+', '*'],
  ['/', '%'],
  ['&&', '||'],
  ['||', '??'],
  ['+=', '-='],
  ['+=', '*='],
  ['+=', '='],
  ['??=', '='],
];
const CONFUSED_METHODS = [
  ['min', 'max'],
  ['floor', 'ceil'],
  ['some', 'every'],
  ['shift', 'pop'],
  ['push', 'unshift'],
  ['add', 'delete'],
  ['keys', 'values'],
  ['find', 'findLast'],
  ['slice', 'splice'],
  ['sort', 'toSorted'],
];
const MAX_QUOTE_CHARS = 32;

/** The changes to an expression. Most depend on the values that it had. */
export function expressionChanges(site: Site, words: Vocabulary): readonly Change[] {
  const isUsed = site.parent.type !== 'ExpressionStatement';
  const options = [...otherForms(site, words), ...(isUsed ? otherValues(site, words) : [])];
  return options.map(([code, odds, how, rewrite]) => ({ site, where: 'instead', code, odds, how, rewrite }));
}

/** Returns the code in backticks, or `otherwise` if the code is long or the bundler may have rewritten it. */
function quote(code: string, otherwise: string): string {
  const isPlain = code.length <= MAX_QUOTE_CHARS && !/[^ -~]|[$`]|__|[a-z]\d+\b/i.test(code);
  return isPlain ? `\`${code.replaceAll('void 0', 'undefined')}\`` : otherwise;
}

function partners(pairs: readonly (readonly string[])[], one: string): readonly string[] {
  return pairs.filter((pair) => pair.includes(one)).flatMap((pair) => pair.filter((other) => other !== one));
}

function withOperator({ left, operator, right }: Operation, text: string, { sites }: Vocabulary): Rewrite {
  const start = left.end + sites.textOf({ start: left.end, end: right.start }).indexOf(operator);
  return { kind: 'operator', part: { start, end: start + operator.length }, text };
}

function isTest({ node, parent }: Site): boolean {
  return parent.type !== 'SwitchCase' && 'test' in parent && parent.test === node;
}

function isNegated({ parent }: Site): boolean {
  return parent.type === 'UnaryExpression';
}

/** Changes that replace the value of an expression, whatever its syntax. */
function* otherValues(site: Site, words: Vocabulary): Options {
  const values = words.valuesOf(site.node);
  const kind = kindOf(values.find((value) => value !== undefined));
  const label = quote(site.text, isTest(site) ? 'this condition' : 'a value here');
  const expression: SeenExpression = { site, values, kind, label };
  yield* otherTruthValues(expression);
  yield* defaultsForAccidents(expression);
  yield* otherNumbers(expression);
  yield* otherStrings(expression, words);
  yield* copiesOfCollection(expression);
  yield* otherTerms(expression, words);
}

function* otherTruthValues({ site, values, kind, label }: SeenExpression): Options {
  const { node, parent, text } = site;
  if (isTest(site) || (kind === 'boolean' && !isNegated(site))) {
    const outcomes = new Set(values.map(Boolean));
    for (const seen of outcomes)
      yield [
        `${text},${!seen}`,
        1,
        `if ${label} is ${!seen}`,
        { kind: 'boolean', part: node, text: `${!seen}` },
      ];
    if (node.type !== 'Literal') yield [`!(${text})`, 0.6, `if ${label} is negated`];
  }
  const isUsedAsBoolean = isTest(site) || isNegated(site) || parent.type === 'LogicalExpression';
  if (isUsedAsBoolean && values.some((one) => one === 0 || one === ''))
    yield [`(${text})!==undefined`, 2, `if 0 and '' count as true for ${label}`];
}

/** Replaces `NaN` and the strings "undefined" and "null", which code seldom computes on purpose. */
function* defaultsForAccidents({ site, values, label }: SeenExpression): Options {
  const accidental = values.find((one) => Number.isNaN(one) || one === 'undefined' || one === 'null');
  if (accidental === undefined) return;
  const bad = typeof accidental === 'string' ? `"${accidental}"` : 'NaN';
  const defaults = typeof accidental === 'string' ? ['""'] : ['0', '-1'];
  // The expression that computes such a value is more suspect than a variable that passes it on.
  const odds = isTerm(site) ? 0.5 : 20;
  for (const good of defaults)
    yield [`(v=>Object.is(v,${bad})?${good}:v)(${site.text})`, odds, `if ${label} is not ${bad}`];
}

function* otherNumbers({ site, values, kind, label }: SeenExpression): Options {
  if (kind !== 'number' || isNegated(site)) return;
  const { node, text } = site;
  const fraction = values.find((one) => Number.isFinite(one) && !Number.isInteger(one));
  if (fraction !== undefined) {
    const how = `if ${label}, which is ${fraction}, is rounded down`;
    yield [`Math.floor(${text})`, isTerm(site) ? 0.5 : 5, how];
  }
  const odds = node.type === 'Literal' ? 1 : 0.35;
  yield [`(${text})+1`, odds, `if ${label} is larger by 1`];
  yield [`(${text})-1`, odds, `if ${label} is smaller by 1`];
  if (values.some((one) => one !== 0)) yield ['0', 0.1, `if ${label} is 0`];
  if (node.type === 'Literal' && Number(node.value) > 1) {
    yield [`${text}*10`, 0.3, `if ${label} is much larger`];
    yield [`Math.ceil(${text}/10)`, 0.3, `if ${label} is much smaller`];
  }
}

function* otherStrings({ site: { node }, label }: SeenExpression, words: Vocabulary): Options {
  if (node.type !== 'Literal' || typeof node.value !== 'string') return;
  for (const other of words.strings.filter((one) => one !== node.value)) {
    const code = JSON.stringify(other);
    const odds = 0.02 + 3 * likeness(other, node.value) ** 4;
    yield [code, odds, `with ${quote(code, 'another text')} for ${label}`];
  }
}

function* copiesOfCollection({ site, kind, label }: SeenExpression): Options {
  if (!['array', 'set', 'map'].includes(kind) || !isTerm(site)) return;
  const code = kind === 'array' ? `[...${site.text}]` : `new ${site.text}.constructor(${site.text})`;
  yield [code, 0.15, `with a copy of ${label}`];
}

/** Replaces an expression with each variable or field in scope that had the same kind of value. */
function* otherTerms({ site, kind, label }: SeenExpression, words: Vocabulary): Options {
  const { node, parent, text } = site;
  if (node.type === 'ThisExpression' || (kind === 'object' && parent.type === 'MemberExpression')) return;
  const terms = words.termsAt(site, kind).filter((term) => term.text !== text);
  const key = parent.type === 'Property' ? words.sites.textOf(parent.key) : text;
  const weight = (isTerm(site) ? 1 : 0.5) * (kind === 'object' ? 0.2 : 1);
  for (const term of terms) {
    const alike = Math.max(likeness(term.text, text), likeness(term.text, key));
    const odds = weight * (0.7 / (1 + terms.length) + alike / 2);
    const other = quote(term.text, 'another variable');
    yield [term.text, odds, `with ${other} for ${label}`, { kind: 'name', part: node, text: term.text }];
    if (kind === 'number') yield [`${term.text}+1`, odds / 5, `with ${other} + 1 for ${label}`];
  }
}

/** Changes that depend on the syntax of an expression, such as its operator or its method. */
function* otherForms(site: Site, words: Vocabulary): Options {
  const { node, parent, text } = site;
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression':
    case 'AssignmentExpression':
      return yield* otherOperations(node, words);
    case 'UpdateExpression': {
      if (parent.type === 'ExpressionStatement' || parent.type === 'ForStatement') return;
      const variable = words.sites.textOf(node.argument);
      const code = node.prefix ? variable + node.operator : node.operator + variable;
      yield [code, 1, `with \`${node.operator}\` on the other side`];
      return;
    }
    case 'NewExpression':
    case 'ArrayExpression':
      return yield* otherInitialElements(site, words);
    case 'ObjectExpression': {
      const made = Object(words.valuesOf(node)[0]);
      for (const name of site.locals.filter((one) => !Object.hasOwn(made, one)))
        yield [`{...${text},${name}}`, 0.15, `if this object has ${quote(name, 'one more field')}`];
      return;
    }
    case 'CallExpression':
      return yield* otherCalls(node, words);
  }
}

function* otherOperations(node: Operation, words: Vocabulary): Options {
  if (/Pattern$|^Private/.test(node.left.type)) return;
  const { operator } = node;
  const left = `(${words.sites.textOf(node.left)})`;
  const right = `(${words.sites.textOf(node.right)})`;
  const isNumber = typeof words.valuesOf(node)[0] === 'number';
  for (const other of partners(CONFUSED_OPERATORS, operator)) {
    if (other === '+=' && !isNumber) continue;
    const how = `with \`${other}\` for \`${operator}\``;
    yield [left + other + right, operator === '=' ? 0.15 : 0.6, how, withOperator(node, other, words)];
  }
  if (operator === 'in') yield [`${right}.has${left}`, 5, 'with `has` for `in`'];
  if (operator === '=' && isNumber)
    yield [`${left}=Math.max(${left},${right})`, 0.4, 'if this value never decreases'];
  if (operator === '-') yield [`${right}-${left}`, 0.5, 'if the sides of `-` are swapped'];
  if (operator === '+=' && isNumber && node.right.type !== 'Literal')
    yield [`${left}+=1`, 0, 'if this adds 1', { kind: 'count', part: node.right, text: '1' }];
  if (node.type !== 'AssignmentExpression') {
    const how = `with only one side of \`${operator}\``;
    yield [left, isNumber ? 0.4 : 0, how, { kind: 'side', part: node.left }];
    yield [right, isNumber ? 0.4 : 0, how, { kind: 'side', part: node.right }];
  }
  if (node.type === 'BinaryExpression') yield* otherComparisons(node, words);
}

function* otherInitialElements(site: Site, words: Vocabulary): Options {
  const { node, text } = site;
  const kind = kindOf(words.valuesOf(node)[0]);
  if (kind !== 'set' && kind !== 'array') return;
  const filled = (items: string): string => (kind === 'set' ? `new Set(${items})` : `[...${items}]`);
  if (text !== '[]' && text !== 'new Set()') yield [filled('[]'), 0.5, 'if this collection starts empty'];
  for (const term of words.termsAt(site, 'array'))
    yield [filled(term.text), 0.3, `if this collection starts with ${quote(term.text, 'other elements')}`];
}

function* otherComparisons(node: BinaryExpression, words: Vocabulary): Options {
  const { left, operator, right } = node;
  const holds = COMPARISONS[operator] ?? COMPARISONS[`${operator}=`];
  if (holds === undefined) return;
  const a = words.valuesOf(left);
  const b = words.valuesOf(right);
  const x = words.sites.textOf(left);
  const y = words.sites.textOf(right);
  if (typeof a[0] === 'object' && typeof b[0] === 'object')
    yield [
      `JSON.stringify(${x})${operator}JSON.stringify(${y})`,
      3,
      'if these objects are compared by content',
    ];
  const length = Math.max(a.length, b.length);
  const orders = new Set<number>();
  for (let i = 0; i < length; i++) {
    const first = a[i % a.length];
    const second = b[i % b.length];
    if (typeof first === 'number' && typeof second === 'number') orders.add(1 + Math.sign(first - second));
  }
  for (const [other, wouldHold] of Object.entries(COMPARISONS)) {
    const differences = [0, 1, 2].filter((order) => holds[order] !== wouldHold[order]);
    if (differences.length === 0) continue;
    const mayMatter = differences.some(
      (order) => orders.has(order) || (orders.size > 0 && length === MAX_VALUES),
    );
    const odds = differences.length === 1 ? 2.5 : 0.5;
    const how = `with \`${other}\` for \`${operator}\``;
    yield [`(${x})${other}(${y})`, mayMatter ? odds : 0, how, withOperator(node, other, words)];
  }
}

function* otherCalls(call: CallExpression, words: Vocabulary): Options {
  const { callee } = call;
  const args = call.arguments.map((one) => words.sites.textOf(one));
  const kinds = call.arguments.map((one) => kindOf(words.valuesOf(one)[0]));
  if (callee.type !== 'Identifier' && callee.type !== 'MemberExpression') return;
  for (const [i, arg] of args.entries()) {
    if (kinds[i] === kinds[i + 1])
      yield [
        `${words.sites.textOf(callee)}(${args.toSpliced(i, 1).toSpliced(i + 1, 0, arg)})`,
        0.4,
        'if two arguments are swapped',
      ];
  }
  if (callee.type !== 'MemberExpression' || callee.computed || callee.object.type === 'Super') return;
  const object = `(${words.sites.textOf(callee.object)})`;
  const method = words.sites.textOf(callee.property);
  for (const other of partners(CONFUSED_METHODS, method))
    yield [
      `${object}.${other}(${args})`,
      0.8,
      `with \`${other}\` for \`${method}\``,
      { kind: 'method', part: callee.property, text: other },
    ];
  if (object === '(Math)' && ['min', 'max'].includes(method))
    for (const part of call.arguments.filter(({ type }) => type !== 'SpreadElement'))
      yield [words.sites.textOf(part), 0, `without \`${method}\``, { kind: 'argument', part }];
  if (['sort', 'toSorted'].includes(method) && args.length === 0)
    yield [`${object}.${method}((a,b)=>a-b)`, 5, 'if this sorts by number'];
  if (method === 'send')
    yield [`${object}.broadcast(${args.slice(1)})`, 0.4, 'if all nodes get this message'];
  if ([call, callee.object].every((one) => Array.isArray(words.valuesOf(one)[0])))
    yield [object, 0.5, `without ${quote(method, 'this call')}`];
}
