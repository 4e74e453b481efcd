import { type AnyNode, parseExpressionAt } from 'acorn';
import { childrenOf } from '../load/bundle-tree.ts';
import type { Place, SourceMap } from '../load/source-map.ts';
import type { Insertion, Lines } from './records.ts';

/** A statement or an expression of the student that can be observed and replaced. */
export interface Site {
  readonly id: number;
  readonly node: AnyNode;
  readonly parent: AnyNode;
  readonly text: string;
  readonly path: string;
  readonly line: number;
  readonly isStatement: boolean;
  /** The counter's statement at the start of a function. Even an empty function has it. */
  readonly isEntry: boolean;
  /** The outermost function around it. Absent for constants of modules and initial values of fields. */
  readonly fn: AnyNode | undefined;
  /** The class around it. */
  readonly owner: AnyNode | undefined;
  /** The local variables that are declared before it. */
  readonly locals: readonly string[];
  readonly isInLoop: boolean;
}

type Scope = Pick<Site, 'fn' | 'owner' | 'locals' | 'isInLoop'>;

const STATEMENT = /^((Expression|Return|If|Break|Continue|Throw|Switch)Statement|VariableDeclaration)$/;
const EXPRESSION =
  /^(Identifier|(Template)?Literal|(This|Member|Chain|Call|New|Array|Object|Unary|Binary|Logical|Conditional|Assignment|Update)Expression)$/;
const LOOP = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;

/** The sites of a bundle that `load/instrument.ts` has made. */
export class Sites {
  /** Each site comes before those in it. */
  readonly all: Site[] = [];
  /** The name by which the bundle knows its counter. */
  readonly counter: string;
  readonly tree: AnyNode;
  /** The student's functions, also nested ones. */
  readonly functions = new Set<AnyNode>();
  readonly #byNode = new Map<AnyNode, Site>();
  readonly #parents = new Map<AnyNode, AnyNode>();
  readonly #code: string;
  readonly #map: SourceMap;
  readonly #paths: readonly string[];

  constructor(code: string, map: SourceMap, paths: readonly string[]) {
    this.#code = code;
    this.#map = map;
    this.#paths = paths;
    const tree = parseExpressionAt(code, 0, { ecmaVersion: 'latest', locations: true });
    if (tree.type !== 'ArrowFunctionExpression' || tree.params[0] === undefined)
      throw new Error('the bundle takes no counter');
    this.counter = this.textOf(tree.params[0]);
    this.tree = tree;
    for (const child of childrenOf(tree.body))
      this.#visit(child, tree.body, { fn: undefined, owner: undefined, locals: [], isInLoop: false });
  }

  at(node: AnyNode | undefined): Site | undefined {
    return node && this.#byNode.get(node);
  }

  parentOf(node: AnyNode): AnyNode | undefined {
    return this.#parents.get(node);
  }

  /** Where a node begins, if that is in a file that the student can change. */
  placeOf({ loc }: AnyNode, side: 'start' | 'end' = 'start'): Place | undefined {
    const { line = 1, column = 0 } = loc?.[side] ?? {};
    const place = this.#map.place([{ fn: '', line, column: side === 'start' ? column + 1 : column }]);
    return place && this.#paths.includes(place.path) ? place : undefined;
  }

  textOf({ start, end }: Pick<AnyNode, 'start' | 'end'>): string {
    return this.#code.slice(start, end);
  }

  /** The outermost function around a site. */
  linesAround({ fn, node, path, line }: Site): Lines {
    const [start, end] = (['start', 'end'] as const).map(
      (side) => this.placeOf(fn ?? node, side)?.line ?? line,
    );
    return { path, line: Math.min(start ?? line, line), endLine: Math.max(end ?? line, line) };
  }

  /** The sites of the changed bundle. The insertions must add no line. */
  with(insertions: readonly Insertion[]): Sites {
    return new Sites(withInsertions(this.#code, insertions), this.#map, this.#paths);
  }

  /** The bundle with texts before and after sites. */
  wrapped(around: (site: Site) => readonly [string, string] | undefined): string {
    return withInsertions(this.#code, this.insertions(this.all, around));
  }

  insertions(
    sites: readonly Site[],
    around: (site: Site) => readonly [string, string] | undefined,
  ): Insertion[] {
    return sites.flatMap((site) => {
      const { id, node, parent, isStatement, text } = site;
      const texts = around(site);
      if (texts === undefined) return [];
      const key = parent.type === 'Property' && parent.shorthand ? `${text}:` : '';
      const [open, close] = isStatement && statementsOf(parent).length === 0 ? ['{', '}'] : [key, ''];
      return [
        { at: node.start, order: id + 1, text: open + texts[0] },
        { at: node.end, order: -id, text: texts[1] + close },
      ];
    });
  }

  #visit(node: AnyNode, parent: AnyNode, outer: Scope): void {
    this.#parents.set(node, parent);
    const isCounting = [this.counter, `let ${this.counter}`].some((one) =>
      this.#code.startsWith(one, node.start),
    );
    if (isCounting && parent.type === 'BlockStatement' && parent.end === outer.fn?.end)
      this.#add(node, parent, outer, true);
    if (
      (isCounting && node.type !== 'SequenceExpression') ||
      /Pattern$|^RestElement$|^MetaProperty$/.test(node.type)
    )
      return;
    this.#add(node, parent, outer);
    let scope = outer;
    if (node.type === 'ClassBody') scope = { ...scope, owner: node };
    if (LOOP.test(node.type)) scope = { ...scope, isInLoop: true };
    if ('params' in node) {
      // esbuild wraps each module in a method that is named after its file.
      const wrapper = parent.type === 'Property' ? this.parentOf(this.parentOf(parent) ?? parent) : undefined;
      const isModule =
        wrapper?.type === 'CallExpression' && /^__(esm|commonJS)/.test(this.textOf(wrapper.callee));
      const locals = [...scope.locals, ...node.params.flatMap(variablesIn)];
      scope = { ...scope, fn: scope.fn ?? (isModule ? undefined : node), locals, isInLoop: false };
      if (scope.fn !== undefined && this.placeOf(node)) this.functions.add(node);
    }
    for (const child of node.type === 'Property' ? [node.value] : childrenOf(node)) {
      this.#visit(child, node, scope);
      if (child.type === 'VariableDeclaration' && scope.fn !== undefined)
        scope = {
          ...scope,
          locals: [...scope.locals, ...child.declarations.flatMap(({ id }) => variablesIn(id))],
        };
    }
  }

  /** A call can't stand for `a` in `new a.B()`. */
  #isConstructed(node: AnyNode): boolean {
    const parent = this.#parents.get(node);
    if (parent?.type === 'NewExpression') return parent.callee === node;
    return parent?.type === 'MemberExpression' && parent.object === node && this.#isConstructed(parent);
  }

  #add(node: AnyNode, parent: AnyNode, scope: Scope, isEntry = false): void {
    const isStatement = STATEMENT.test(node.type);
    const isSite = isStatement
      ? scope.fn !== undefined && !LOOP.test(parent.type)
      : EXPRESSION.test(node.type) && isValue(node, parent) && !this.#isConstructed(node);
    // The other code of a module is mostly the bundler's.
    const isConstant = node.type === 'Literal' && parent.type !== 'ExpressionStatement';
    const place = isSite && (scope.fn || scope.owner || isConstant) && this.placeOf(node);
    if (!place) return;
    const text = this.textOf(node);
    const site = {
      ...scope,
      id: this.all.length,
      node,
      parent,
      text,
      isEntry,
      isStatement,
      path: place.path,
      line: place.line,
    };
    this.all.push(site);
    this.#byNode.set(node, site);
  }
}

export function withInsertions(code: string, insertions: readonly Insertion[]): string {
  const sorted = insertions.toSorted((a, b) => a.at - b.at || a.order - b.order);
  const pieces = sorted.map(({ at, text }, i) => code.slice(sorted[i - 1]?.at, at) + text);
  return pieces.join('') + code.slice(sorted.at(-1)?.at);
}

/** Whether `f(node)` can stand in the place of an expression, if `f` returns its argument. */
function isValue(node: AnyNode, parent: AnyNode): boolean {
  if (isInChain(node)) return false;
  if (
    ['id', 'key', 'label', 'callee', 'tag', 'quasi', 'param'].some(
      (role) => Reflect.get(parent, role) === node,
    )
  )
    return false;
  switch (parent.type) {
    case 'MemberExpression':
      return parent.computed || parent.object === node;
    case 'AssignmentExpression':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left !== node;
    case 'UnaryExpression':
      return !['delete', 'typeof', 'void'].includes(parent.operator);
    default:
      return parent.type !== 'UpdateExpression' && !('params' in parent);
  }
}

/** Whether a `?.` in an access or a call can skip it. */
export function isInChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isInChain(node.object);
  return node.type === 'CallExpression' && (node.optional || isInChain(node.callee));
}

/** The variables that a piece of code names. */
export function variablesIn(node: AnyNode): readonly string[] {
  if (node.type === 'Identifier') return [node.name];
  if (node.type === 'AssignmentPattern') return variablesIn(node.left);
  if (node.type === 'Property') return variablesIn(node.value);
  if (node.type === 'MemberExpression' && !node.computed) return variablesIn(node.object);
  return childrenOf(node).flatMap(variablesIn);
}

export function isInside(node: AnyNode, outer: AnyNode): boolean {
  return outer.start <= node.start && node.end <= outer.end;
}

export function isExit({ type }: AnyNode): boolean {
  return /^(Return|Break|Continue|Throw)/.test(type);
}

/** The statements of a block or a `case`. */
export function statementsOf(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'SwitchCase') return node.consequent;
  return node.type === 'BlockStatement' || node.type === 'StaticBlock' ? node.body : [];
}
