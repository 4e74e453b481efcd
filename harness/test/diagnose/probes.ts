/** Puts plain probes into a source text. It shares no code with the recorder, so it can judge what a report says about a run. */
import { parse } from 'acorn';

/** A statement that began, a method that was entered, or an expression with its value. */
export interface Seen {
  readonly step: number;
  readonly line: number;
  /** Its offset in the source. */
  readonly at: number;
  readonly method?: string;
  /** The `bare` expression. */
  readonly name?: string;
  readonly text?: string;
  /** The field that it assigned, and its new value. */
  readonly wrote?: { readonly holder: unknown; readonly key: string; readonly text: string };
  /** It is the initial value in the declaration of that field. */
  readonly isInitial?: boolean;
  /** For the read of a field: its assignments so far. */
  readonly writes?: readonly Seen[];
  /** The name of the collection whose contents it changed. */
  readonly changed?: string;
}

const MAX_SEEN = 20_000;
const MAX_DEPTH = 8;
const STATEMENT = /^(Expression|Return|If|Break|Continue|Throw)Statement$/;
const EXPRESSION = /^(Identifier|Literal|TemplateLiteral|(?!Arrow|Function)\w+Expression)$/;

/** `text` is JavaScript that exports `A`. `now` returns the number of the current step. `giveUp` must throw: a loop or a value has no end. */
export function withProbes(text: string, now: () => number, giveUp: () => never) {
  const format = (value: unknown): string => formatWithin(MAX_DEPTH, value, giveUp);
  const source = text.replace('export ', '');
  const nodes = [];
  const seen: Seen[] = [];
  const last = new Map<object, { value: unknown; at: number }>();
  const writes = new Map<unknown, Record<string, readonly Seen[]>>();
  const nameOf = (node): string => bare(source.slice(node.start, node.end));
  const fieldOf = ({ object, property, computed }): [unknown, string] => [
    last.get(object)?.value,
    computed ? String(last.get(property)?.value) : property.name,
  ];
  const note = (node, fields: Partial<Seen> = {}): Seen => {
    if (seen.length >= MAX_SEEN) giveUp();
    seen.push({ step: now(), line: node.loc.start.line, at: node.start, ...fields });
    return seen.at(-1);
  };
  const write = (node, [holder, key]: [unknown, string], value: unknown): void => {
    const known = writes.get(holder) ?? Object.create(null);
    const one = note(node, {
      isInitial: node.type === 'PropertyDefinition',
      wrote: { holder, key, text: format(value) },
    });
    writes.set(holder, Object.assign(known, { [key]: [...(known[key] ?? []), one] }));
  };
  const probe = {
    ran: (id: number) => note(nodes[id], { method: nodes[id].key?.name }),
    init: (id: number, self: object, value: unknown) => {
      write(nodes[id], [self, nodes[id].key.name], value);
      return value;
    },
    see: (id: number, value: unknown) => {
      const node = nodes[id].type === 'ChainExpression' ? nodes[id].expression : nodes[id];
      const [holder, key] = node.type === 'MemberExpression' ? fieldOf(node) : [];
      const isChange = /^(set|add|delete|clear|push|pop|shift)$/.test(node.callee?.property?.name);
      note(node, {
        ...{ name: nameOf(node), text: format(value), writes: writes.get(holder)?.[key] },
        ...(isChange && { changed: nameOf(node.callee.object) }),
      });
      last.set(nodes[id], { value, at: seen.length });
      const target = targetOf(node);
      if (target?.type === 'MemberExpression') {
        const [object, field] = fieldOf(target);
        const earlier = writes.get(object)?.[field];
        if (node.operator !== '=')
          note(target, { name: nameOf(target), text: earlier?.at(-1).wrote.text, writes: earlier });
        // `??=` can skip its assignment.
        if (!node.right || last.get(node.right)?.at > last.get(target.object).at)
          write(node, [object, field], object[field]);
      }
      return value;
    },
  };

  const rewrite = (node, parent, role: string): string => {
    if (node.type.endsWith('Pattern')) return source.slice(node.start, node.end);
    const id = nodes.push(node) - 1;
    if (node.shorthand) return `${node.key.name}: ${rewrite(node.value, node, 'value')}`;
    let [code, at] = ['', node.start];
    for (const [key, child] of childrenOf(node)) {
      code += source.slice(at, child.start) + rewrite(child, node, key);
      at = child.end;
    }
    code += source.slice(at, node.end);
    if (node.type === 'MethodDefinition') return code.replace(') {', `) { $.ran(${id});`);
    if (STATEMENT.test(node.type)) return `{ $.ran(${id}); ${code} }`;
    if (!EXPRESSION.test(node.type) || !isValue(node, parent, role)) return code;
    const variable = node.operator !== '=' && targetOf(node)?.name;
    const before = variable ? `$.see(${nodes.indexOf(targetOf(node))}, ${variable}), ` : '';
    const probed = `($.see(${id}, (${before}${code})))`;
    return parent.type === 'PropertyDefinition'
      ? `$.init(${nodes.indexOf(parent)}, this, ${probed})`
      : probed;
  };
  const code = rewrite(parse(source, { ecmaVersion: 'latest', locations: true }), undefined, '');
  return { A: new Function('$', `'use strict'; ${code}; return A;`)(probe), seen };
}

/** Leaves out what a report or the bundler may print differently. */
export function bare(code: string): string {
  return code.replace(/this\.|[\s()]/g, '');
}

function targetOf(node) {
  return { AssignmentExpression: node.left, UpdateExpression: node.argument }[node.type];
}

function childrenOf(node: object) {
  return Object.entries(node)
    .flatMap(([role, value]) => [value].flat().flatMap((child) => (child?.type ? [[role, child]] : [])))
    .sort(([, a], [, b]) => a.start - b.start);
}

function isValue(node, parent, role: string): boolean {
  if (['id', 'key', 'callee', 'params'].includes(role) || isOptional(node)) return false;
  if (role === 'property') return parent.computed;
  return parent.type !== 'UpdateExpression' && !(parent.type === 'AssignmentExpression' && role === 'left');
}

function isOptional(node): boolean {
  return node !== undefined && (node.optional || isOptional(node.object ?? node.callee));
}

function formatWithin(depth: number, value: unknown, giveUp: () => never): string {
  const format = (part: unknown): string => (depth === 0 ? giveUp() : formatWithin(depth - 1, part, giveUp));
  if (typeof value === 'string') return JSON.stringify(value);
  if (Object(value) !== value) return String(value);
  if (Array.isArray(value)) return `[${Array.from(value, format).join(', ')}]`;
  if (value instanceof Set) return `{${[...value].map(format).join(', ')}}`;
  if (value instanceof Map)
    return `{${[...value].map((entry) => entry.map(format).join(' => ')).join(', ')}}`;
  if (Object.getPrototypeOf(value) !== Object.prototype) return '…';
  return `{${Object.entries(value)
    .map(([key, one]) => `${key}: ${format(one)}`)
    .join(', ')}}`;
}
