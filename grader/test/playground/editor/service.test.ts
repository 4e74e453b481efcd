import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { ROOT } from '../../../build/bundle.ts';
import { typeFiles } from '../../../build/editor-types.ts';
import { LanguageService } from '../../../src/playground/editor/language/service.ts';

const types = typeFiles();
const service = new LanguageService(JSON.parse(JSON.stringify(types)));

const errorsOf = (...files) => service.answer({ kind: 'errors', about: undefined, files });
const errorsIn = (text) => errorsOf({ path: 'a.ts', text });

/** Asks about the place that `|` marks. */
function ask(kind, marked, more = {}) {
  const about = { path: 'a.ts', position: marked.indexOf('|'), ...more };
  return service.answer({ kind, about, files: [{ path: 'a.ts', text: marked.replace('|', '') }] });
}

const inNode = (code) =>
  `import { Node } from 'harness/student';\nexport class A extends Node { onStart() { ${code} } }`;

describe('errors', () => {
  const labs = readdirSync(join(ROOT, 'skeletons')).filter((name) => /^lab(?!2-)/.test(name));
  const filesIn = (...path) => readSubmission(join(ROOT, ...path), ['**/*.ts']).files;

  it.each(labs)('are absent from the starter code and the reference of %s', (lab) => {
    const starter = filesIn('skeletons', lab);
    const solved = new Map(
      [...starter, ...filesIn('solutions-private', lab, 'solution')].map((file) => [file.path, file]),
    );
    expect(errorsOf(...starter)).toEqual([]);
    expect(errorsOf(...solved.values())).toEqual([]);
  });

  it('mark the wrong text', () => {
    const text = inNode('this.env.setTimer(5, 5);');
    const [error, ...others] = errorsIn(text);
    expect(others).toEqual([]);
    expect([error.from, error.to]).toEqual([text.indexOf('5'), text.indexOf('5') + 1]);
    expect(error.message).toMatch(/'number' is not assignable to .* 'string'\. \(TS2345\)$/);
  });

  it("follow the students' settings and globals", () => {
    expect(errorsIn('export const a: { b?: number } = { b: undefined };')).toEqual([]);
    expect(errorsIn('console.log(structuredClone([2, 1].toSorted()));')).toEqual([]);
    expect(errorsIn('export const a: number = [1][0];')).toHaveLength(1);
    for (const name of ['document', 'process', 'setTimeout']) expect(errorsIn(`${name};`)).toHaveLength(1);
  });

  it('have our advice, and leave out what follows from a missing function', () => {
    expect(errorsIn('Object.groupBy([1], (x) => x);')).toMatchObject([
      { message: "`Object.groupBy` isn't available here. (TS2550)", instead: expect.stringContaining('Map') },
    ]);
  });

  it('are only those of the syntax while that is broken', () => {
    expect(errorsIn("const a: number = '';\nif (a {}").map(({ message }) => message)).toEqual([
      "')' expected. (TS1005)",
    ]);
  });

  it('follow the edit and the deletion of a file in another folder', () => {
    const user = { path: 'a.ts', text: "import { n } from './sub/b.ts';\nexport const m: number = n;" };
    const used = (value) => ({ path: 'sub/b.ts', text: `export const n = ${value};` });
    expect(errorsOf(user, used('1'))).toEqual([]);
    expect(errorsOf(user, used("''"))).toMatchObject([{ path: 'a.ts', code: 2322 }]);
    expect(errorsOf(user)).toMatchObject([{ path: 'a.ts', code: 2307 }]);
    expect(errorsOf(user, used('1'))).toEqual([]);
  });
});

describe('suggestions', () => {
  const names = (found) => found.entries.map(({ name }) => name);

  it('have the members of `env`, with their documentation', () => {
    const marked = inNode('this.env.se|');
    const found = ask('suggest', marked);
    expect(names(found)).toEqual(expect.arrayContaining(['send', 'setTimer', 'storage']));
    expect(found.from).toBe(marked.indexOf('se|'));
    expect(ask('describeSuggestion', marked, { name: 'send' })).toEqual({
      signature: '(method) Env.send(to: NodeId, message: Message): void',
      documentation: expect.stringContaining('may be lost'),
    });
  });

  it('replace the dot after a value that may be undefined', () => {
    const marked = 'new Map<number, { rnd: number }>().get(1).|';
    expect(ask('suggest', marked, { trigger: '.' }).entries).toMatchObject([
      { name: 'rnd', text: '?.rnd', from: marked.indexOf('.|') },
    ]);
  });

  it('have the types of messages after an opening quote, and nothing after a closing one', () => {
    const start = "declare const m: { type: 'ping' } & {};\nif (m.type === ";
    expect(names(ask('suggest', `${start}'|') {}`, { trigger: "'" }))).toEqual(['ping']);
    expect(ask('suggest', `${start}'ping'|) {}`, { trigger: "'" })).toBeUndefined();
  });

  it('are absent from comments', () => {
    expect(ask('suggest', '// The end.|', { trigger: '.' })).toBeUndefined();
  });
});

it('describes the name at a position, and nothing between names', () => {
  expect(ask('describe', inNode('this.env.storage.sy|nc();'))).toMatchObject({
    signature: '(method) Storage.sync(): void',
    documentation: expect.stringContaining('durable'),
  });
  expect(ask('describe', 'let a;  |  let b;')).toBeUndefined();
});

it('ships no library that the settings leave out', () => {
  const paths = types.files.map(({ path }) => path);
  expect(paths).toContain('lib/lib.es2023.array.d.ts');
  expect(paths.filter((path) => /dom|webworker|esnext|es202[4-9]|node_modules/.test(path))).toEqual([]);
});
