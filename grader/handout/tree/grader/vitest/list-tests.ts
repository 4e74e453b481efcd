import { type ESTree, parseSync, Visitor } from 'vite';
import type { Plugin } from 'vitest/config';

/**
 * The Vitest extension finds tests without running their file: it looks for calls of `test`. So this plugin puts such a call, which never
 * runs, in front of each check and scenario. Lines keep their numbers.
 */
export const listTests: Plugin = {
  name: 'list-tests',
  transform(code, path) {
    if (!path.endsWith('.check.ts') && !hasScenarios(code, path)) return undefined;
    let marked = code;
    for (const { start, end, id } of findDeclarations(code).sort((a, b) => b.start - a.start)) {
      // The extension reads the name of a `test.each` as a pattern, and learns the real names when it runs them.
      const call = id === undefined ? 'test.each([])("%s")' : `test(${JSON.stringify(id)})`;
      marked = `${marked.slice(0, start)}(false && ${call}, ${marked.slice(start, end)})${marked.slice(end)}`;
    }
    return { code: marked, map: null };
  },
};

export function hasScenarios(code: string, path: string): boolean {
  return path.endsWith('.test.ts') && /from ['"]((\.\.\/)+labs\/|harness\/author)/.test(code);
}

/** A call that declares a test, with the place of the called function. */
interface Declaration {
  readonly start: number;
  readonly end: number;
  /** Undefined if the file computes it. */
  readonly id: string | undefined;
}

/** Turns the first argument of a declaration into the name of its test. */
type Naming = (text: string) => string;

const checkId: Naming = (id) => id;

/** The same id as `scenariosOf` gives. */
const scenarioId: Naming = (title) =>
  ['test', ...(title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])].join('-').slice(0, 80);

const FACTORIES = new Map([
  ['checksOf', checkId],
  ['scenariosOf', scenarioId],
]);

function findDeclarations(code: string): Declaration[] {
  const functions = new Map([
    ['check', checkId],
    ['scenario', scenarioId],
  ]);
  const declared = new Map<string, Naming | undefined>();
  const namingOf = (node: ESTree.Node): Naming | undefined =>
    node.type === 'CallExpression' ? FACTORIES.get(nameOf(node.callee)) : declared.get(nameOf(node));
  const calls: ESTree.CallExpression[] = [];
  new Visitor({
    ImportSpecifier({ local, imported }) {
      declared.set(local.name, functions.get(nameOf(imported)));
    },
    VariableDeclarator({ id, init }) {
      const naming = init && namingOf(init);
      if (naming && id.type === 'Identifier') declared.set(id.name, naming);
    },
    CallExpression(call) {
      calls.push(call);
    },
  }).visit(parseSync('tests.js', code).program);
  return calls.flatMap(({ callee, arguments: [first] }) => {
    const naming = namingOf(callee);
    if (naming === undefined || first === undefined) return [];
    const id = first.type === 'Literal' ? naming(String(first.value)) : undefined;
    return [{ start: callee.start, end: callee.end, id }];
  });
}

function nameOf(node: ESTree.Node): string {
  return node.type === 'Identifier' ? node.name : '';
}
