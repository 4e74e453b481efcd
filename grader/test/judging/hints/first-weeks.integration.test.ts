import { readOriginals } from 'harness/runtime';
import { beforeAll, expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { findHints } from '../../../src/judging/hints/find-hints.ts';
import { findTypeErrors } from '../../../src/judging/load/type-errors.ts';

const GIVEN = [
  ...readOriginals(readLab(2).manifest).filter(({ path }) => path !== 'tcp.ts'),
  {
    path: 'framing.ts',
    text: 'export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };',
  },
];
const HEAD = `import type { Server } from 'node:net';
import type { Message } from 'harness/student';
import type { Json } from './framing.ts';
import type { ReplyMessage, RpcError } from './rpc-messages.ts';
`;

/** Code with type errors, and a part of the advice for each of them. */
const MISTAKES = [
  ["new RpcError('closed', '');", 'import { type ReplyMessage, RpcError }'],
  ['console.log(LOOPBACK);', "import { LOOPBACK } from './running-server.ts'"],
  ['let id: NodeId;', "import { type NodeId } from 'harness/student'"],
  ['(reply: ReplyMessage) => reply.error;', "if ('error' in reply)"],
  ['(reply: ReplyMessage) => { const { result } = reply; };', "if ('result' in reply)"],
  ['(next: { done: true } | { done: false; value: 1 }) => next.value;', 'next.done === false'],
  ['(json: Json) => json.id;', 'any JSON value'],
  ['(m: Message) => { const to = m.to; Math.abs(to); const a: { to: number } = { to }; };', 'Number(m.…)'],
  ['(m: Message) => { const { to } = m; Math.abs(to); };', 'Number(m.…)'],
  ["const a = { type: 'reply', id: 1, result: 1 }; const b: ReplyMessage = a;", "type: 'reply' as const"],
  ['function f(n: number): bigint { return n; }', '`0n`'],
  ['(n: bigint) => n + 1;', '`0n`'],
  ['const all: bigint[] = [0, 1];', '`0n`'],
  ['function f(memo: Map<number, bigint>): bigint { return memo.get(1); }', 'may be undefined'],
  [
    'function f<T>(all: T[]): { value: T } { const value = all.shift(); return { value }; }',
    'value: value as T',
  ],
  ['function f<T>(all: T[]): T { return all.shift(); }', 'all.shift() as T'],
  ['(all: Error[]) => { try {} catch (e) { all.push(e); e.message.trim(); } };', 'e instanceof Error'],
  ['(p: Promise<{ done: true }>) => p.done;', 'await p'],
  ['(p: Promise<number>) => { const n: number = p; };', 'await p'],
  ['class A { all = []; f() { this.all.push(1); } }', 'type of its items'],
  ['async (all: (() => void)[]) => { await new Promise((resolve) => all.push(resolve)); };', 'Promise<void>'],
  ['await new Promise((resolve) => resolve());', 'Promise<void>'],
  ['(all: (() => void)[]) => { const next = all.shift(); next(); };', 'compare that with `undefined`'],
  ['(server: Server) => server.address().port;', 'as { port: number }'],
  ['(server: Server) => { const at = server.address(); return at.port; };', 'as { port: number }'],
  ['class A { f(server: Server) { const { port } = server.address(); } }', 'as { port: number }'],
  ['(port: string) => { const a: { port: number } = { port }; };', 'Number(port)'],
  ["ord('a');", 'charCodeAt'],
  ["'1'.zfill(6);", 'padStart'],
  ['(key: string) => { const seen = {}; seen[key] = 1; };', '`Map`'],
  ['class Closed extends Error {} throw Closed();', '`new`'],
  ["(bytes: Uint8Array) => bytes.toString('utf8');", 'Buffer.from(bytes).toString'],
  ['(bytes: Uint8Array) => bytes.readUInt32BE(0);', 'Buffer.from(bytes).readUInt32BE'],
  ['(bytes: Uint8Array) => bytes.decode();', 'TextDecoder'],
  ['(bytes: Uint8Array) => bytes.copy();', 'new Uint8Array(bytes)'],
  ['(a: Uint8Array, b: Uint8Array) => a + b;', 'Buffer.concat([a, b])'],
  ['const timer: number = setTimeout(() => {}, 1);', 'NodeJS.Timeout'],
  ['class A { server: Map<1, 1> = new Map(); f() { this.server = undefined; } }', '| undefined'],
  ['class A { server = null; f() { this.server = 1; } }', 'server: … | null'],
  ['(a: number, b: number) => { a, b = b, a + b; };', '[a, b] = [b, a + b]'],
  ['(a: number, b: number) => { return a, b; };', '[a, b]'],
  ["const a = Buffer.alloc(4); const b = Buffer.from('x'); a + b;", 'Buffer.concat([a, b])'],
  ['(a: Buffer, b: Buffer) => a + b;', 'Buffer.concat([a, b])'],
  ['(a: number[]) => a + [1];', '[...a, ...[1]]'],
  ['(all: Map<number, 1>) => Math.min(all.keys());', '...all.keys()'],
  ['(f: () => void) => setTimeout(f(), 1);', '() => f()'],
  ["(server: Server, f: () => void) => server.on('close', f());", '() => f()'],
  ['(p: Promise<1>, f: () => void) => p.finally(f());', '() => f()'],
  ['const zeros = [0] * 3;', 'fill(0)'],
].map(([code, fix], i) => ({ code, fix, path: `m${i}.ts`, text: HEAD + code }));

let errors = [];
beforeAll(async () => {
  const files = [...MISTAKES, ...GIVEN];
  const [entries, given] = [MISTAKES, GIVEN].map((all) => all.map(({ path }) => path));
  ({ errors } = findHints(
    files,
    { entries, given, requirements: [] },
    await findTypeErrors(files, { node: true }),
  ));
});

it.each(MISTAKES)('$code gets the advice $fix', ({ path, fix }) => {
  const own = errors.filter((error) => error.path === path);
  expect(own).not.toEqual([]);
  for (const { message, instead = '' } of own) expect(message + instead).toContain(fix);
});
