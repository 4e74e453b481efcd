import type { Mutant } from '../src/authoring/lab/mutants.ts';

/** Ends the line that a report must show. */
export const LOOP_MARK = '// endless';

/** A mutant of Lab 4 with `code` at the start of a method. `header` is the end of the method's first line. */
const loopIn =
  (file: string, handler: string, header: string) =>
  (name: string, code: string): Mutant => ({
    ...{ name, title: name, file, handler },
    edits: [{ find: header, replace: `${header}\n${code.replace('@', `${LOOP_MARK}\n`)}\n` }],
  });
const inRole = loopIn('acceptor.ts', 'Acceptor.handlePrepare', '): PromiseMessage | undefined {');
const inConstructor = loopIn('acceptor.ts', 'Acceptor.constructor', 'constructor(id: NodeId) {');
const inNode = loopIn('paxos-node.ts', 'PaxosNode.onMessage', ' message: Message): void {');

/** `@` stands for the mark. */
export const ENDLESS_LOOPS: readonly Mutant[] = [
  inRole('empty body', 'for (let i = 0; i < 3; ); @'),
  inConstructor('constructor', 'let i = 0;\ndo { @ i = -i;\n} while (i < 3);'),
  inRole('outer of two', 'for (let i = 0; i < 3; ) { @ for (let k = 0; k < 9; k++) i *= k;\n}'),
  inRole('inner of two', 'for (let i = 0; i < 3; i++) {\nfor (let k = 0; k < 9; i++); @}'),
  inRole('growing array', 'const all = [1];\nfor (const one of all) { @ all.push(one);\n}'),
  inRole('generator', 'function* ones() {\nfor (;;) yield 1; @}\nArray.from(ones());'),
  inRole('catches errors', 'for (let i = 0; i < 3; ) { @ try { throw new Error("again"); } catch {}\n}'),
  inRole('prints', 'for (let i = 0; i < 3; ) { @ console.log("waiting for", i);\n}'),
  inNode('finally returns', '(() => { try {\nfor (;;); @} finally { return; } })();'),
  inNode('waits for time', 'const end = this.env.now() + 5;\nwhile (this.env.now() < end); @'),
  inNode('sends', 'for (let i = 0; i < 3; ) this.env.send(i, { type: "again" }); @'),
  inNode('recursion', 'const down = (n: number): number => down(n - 1) + 1; @ down(1);'),
];
