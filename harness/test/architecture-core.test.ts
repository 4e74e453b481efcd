/** The core runs in Node and in a browser, so with the page's host, it must reach nothing of Node. */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, posix } from 'node:path';
import { ts } from 'ts-morph';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

/** The entry points of the core. */
const CORE = [
  'harness/src/core.ts',
  'harness/src/trace.ts',
  'harness/src/author.ts',
  'grader/src/host/page-compiler.ts',
  'grader/src/playground/checking/worker.ts',
  'grader/src/playground/editor/worker.ts',
  'grader/src/playground/page/main.tsx',
  'harness/src/page.ts',
  'harness/src/programs/judge-worker.ts',
];

const NODE_PACKAGES = ['esbuild', 'execa', 'chalk', 'harness/runtime', 'harness/files'];
const NODE_GLOBALS = [
  'process',
  'Buffer',
  'setImmediate',
  'clearImmediate',
  'SharedArrayBuffer',
  'require',
  '__dirname',
];

/** The modules that a file loads, at once or later, and the globals of Node that it uses. Types don't count. */
function usesOf(path: string, text: string) {
  const modules: string[] = [];
  const globals = new Set<string>();
  const declared = new Set<string>();
  const visit = (node) => {
    if (ts.isTypeNode(node) && !ts.isExpressionWithTypeArguments(node)) return;
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      const isType = node.isTypeOnly || node.importClause?.isTypeOnly;
      if (node.moduleSpecifier && !isType) modules.push(node.moduleSpecifier.text);
      return;
    }
    if (node.kind === ts.SyntaxKind.ImportKeyword) modules.push(node.parent.arguments[0].text);
    if (ts.isMetaProperty(node) && node.name.text === 'meta') globals.add('import.meta');
    if (ts.isIdentifier(node) && NODE_GLOBALS.includes(node.text)) {
      const { parent } = node;
      const isValue = parent.name !== node || ts.isShorthandPropertyAssignment(parent);
      if (isValue || parent.expression?.text === 'globalThis') globals.add(node.text);
      else if (ts.isVariableDeclaration(parent) || ts.isParameter(parent)) declared.add(node.text);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true));
  return { modules, globals: [...globals].filter((name) => !declared.has(name)) };
}

/** Each use of Node that the entry points reach, with the chain of imports that leads to it. */
function usesOfNode(entryPoints: readonly string[], read: (path: string) => string): string[] {
  const chains = new Map(entryPoints.map((path) => [path, path]));
  const found: string[] = [];
  for (const [path, chain] of chains) {
    const { modules, globals } = usesOf(path, read(path));
    const ofNode = modules.filter((name) => isBuiltin(name) || NODE_PACKAGES.includes(name));
    found.push(...[...ofNode, ...globals].map((name) => `${chain} uses ${name}`));
    for (const name of modules.filter((one) => /^#host\/|^\..*\.tsx?$/.test(one))) {
      const next = name.startsWith('#')
        ? `${name.replace('#host', 'harness/src/host/page')}.ts`
        : posix.join(posix.dirname(path), name);
      if (!chains.has(next)) chains.set(next, `${chain} → ${next}`);
    }
  }
  return found;
}

it('the core uses nothing of Node, not even through other files', () => {
  expect(usesOfNode(CORE, (path) => readFileSync(join(root, path), 'utf8'))).toEqual([]);
});

it.each([
  ["import { join } from 'node:path';", ['node:path']],
  ["export { readFileSync } from 'fs';", ['fs']],
  ["await import('esbuild');", ['esbuild']],
  ['const size = Buffer.byteLength(globalThis.process.title);', ['Buffer', 'process']],
  ['const all = { setImmediate, folder: import.meta.dirname };', ['setImmediate', 'import.meta']],
  ["import type { Stats } from 'node:fs'; let bytes: Buffer;", []],
  ["const advice = { process: 'Buffer' }.process;", []],
  ['pool.map((process) => process.kill());', []],
])('finds what `%s` uses of Node', (text, names) => {
  const files = { 'a.ts': "export const later = () => import('./b.ts');", 'b.ts': text };
  expect(usesOfNode(['a.ts'], (path) => files[path])).toEqual(
    names.map((name) => `a.ts → b.ts uses ${name}`),
  );
});
