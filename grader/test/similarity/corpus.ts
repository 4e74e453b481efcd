import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { ts } from 'ts-morph';

const ROOT = join(import.meta.dirname, '..', '..', '..');
const LAB = join(ROOT, 'solutions-private', 'lab4-paxos');
export const AUTHORS = ['loops', 'arrays', 'tables', 'guards', 'tallies'];
/** The functions of Lab 4 by file. Each includes the private methods that follow it. */
const FILES = [
  { path: 'acceptor.ts', functions: ['handlePrepare', 'handleAccept'] },
  { path: 'learner.ts', functions: ['handleLearn'] },
  {
    path: 'paxos-node.ts',
    functions: 'onStart onRequest onMessage onTimer onTrust goOn backOff decide save'.split(' '),
  },
  { path: 'proposer.ts', functions: ['increaseCrnd', 'handlePromise'] },
];

export interface Random {
  /** An integer from 0 to `limit - 1`. */
  readonly below: (limit: number) => number;
}

/** Five independent solutions of Lab 4, whose functions can be mixed. */
export class Corpus {
  readonly functions = FILES.flatMap(({ functions }) => functions);
  readonly starterCode: readonly SourceFile[] = [...FILES, { path: 'messages.ts' }].map(({ path }) => ({
    path,
    text: readFileSync(join(ROOT, 'skeletons', 'lab4-paxos', path), 'utf8'),
  }));
  /** By author: the code of each function and, by path, the code before the first function of a file. */
  readonly #code = AUTHORS.map((author) => {
    const code = new Map<string, string>();
    for (const { path, functions } of FILES) {
      const text = readFileSync(join(LAB, 'alternatives', author, path), 'utf8');
      const tree = parse(text);
      const members = tree.statements.find(ts.isClassDeclaration)?.members ?? [];
      let key = path;
      let start = 0;
      for (const member of members) {
        const name = member.name?.getText(tree) ?? '';
        if (functions.includes(name)) {
          code.set(key, text.slice(start, member.pos));
          [key, start] = [name, member.pos];
        }
        code.set(key, text.slice(start, member.end));
      }
    }
    return code;
  });

  /** The code of a function, or the code before the first function of a file. */
  codeOf(author: number, key: string): string {
    const code = this.#code[author]?.get(key);
    if (code === undefined) throw new RangeError(`author ${author} has no ${key}`);
    return code;
  }

  /** A submission in which `authors[i]` wrote function i. */
  compose(authors: readonly number[]): readonly SourceFile[] {
    const authorOf = (name = '') => authors[this.functions.indexOf(name)] ?? 0;
    const files = FILES.map(({ path, functions }) => {
      const head = this.codeOf(authorOf(functions[0]), path);
      const bodies = functions.map((name) => this.codeOf(authorOf(name), name));
      return { path, text: `${head}${bodies.join('\n')}\n}\n` };
    });
    return [...files, ...this.starterCode.filter(({ path }) => path === 'messages.ts')];
  }
}

const WORDS = ['node', 'item', 'current', 'previous', 'votes', 'ballot', 'handler', 'temp'];

/** Renames parameters, variables and private members. */
export function renamed(files: readonly SourceFile[], random: Random): readonly SourceFile[] {
  const names = new Map<string, string>();
  const collectNames = (node: ts.Node): void => {
    const isRenamed =
      ts.isParameter(node) ||
      ts.isVariableDeclaration(node) ||
      ((ts.isMethodDeclaration(node) || ts.isPropertyDeclaration(node)) &&
        node.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.PrivateKeyword) === true);
    if (isRenamed && ts.isIdentifier(node.name) && !names.has(node.name.text))
      names.set(node.name.text, `${WORDS[random.below(WORDS.length)]}${names.size}`);
    ts.forEachChild(node, collectNames);
  };
  for (const { text } of files) collectNames(parse(text));
  return files.map(({ path, text }) => {
    const tree = parse(text);
    const edits: { start: number; end: number; text: string }[] = [];
    const collectEdits = (node: ts.Node): void => {
      const name = ts.isIdentifier(node) ? names.get(node.text) : undefined;
      if (name !== undefined) {
        const isShorthand = ts.isShorthandPropertyAssignment(node.parent);
        const text = isShorthand ? `${node.getText(tree)}: ${name}` : name;
        edits.push({ start: node.getStart(tree), end: node.end, text });
      }
      ts.forEachChild(node, collectEdits);
    };
    collectEdits(tree);
    return {
      path,
      text: edits.reduceRight(
        (code, edit) => code.slice(0, edit.start) + edit.text + code.slice(edit.end),
        text,
      ),
    };
  });
}

/** Shuffles the members of each class and, by new names, the files. */
export function reordered(files: readonly SourceFile[], random: Random): readonly SourceFile[] {
  return files.map(({ path, text }) => {
    const declaration = parse(text).statements.find(ts.isClassDeclaration);
    if (declaration === undefined) return { path, text };
    const members = declaration.members.map((member) => text.slice(member.pos, member.end));
    for (let left = members.length; left > 0; left--) members.push(...members.splice(random.below(left), 1));
    const { pos, end } = declaration.members;
    return {
      path: `${random.below(1000)}-${path}`,
      text: `${text.slice(0, pos)}${members.join('\n')}${text.slice(end)}`,
    };
  });
}

/** Changes line breaks, indentation, quotes, semicolons and comments. */
export function reformatted(files: readonly SourceFile[], random: Random): readonly SourceFile[] {
  const printer = ts.createPrinter({ removeComments: true });
  return files.map(({ path, text }) => {
    const lines = printer
      .printFile(parse(text))
      .replace(/;$/gm, '')
      .replace(/'/g, '"')
      .replace(/^ +/gm, (indent) => '\t'.repeat(indent.length / 2))
      .replace(/ \{$/gm, '\n{')
      .split('\n')
      .flatMap((line) =>
        random.below(6) === 0 ? [`// ${WORDS[random.below(WORDS.length)]}`, line] : [line],
      );
    return { path, text: lines.join('\r\n') };
  });
}

function parse(text: string): ts.SourceFile {
  return ts.createSourceFile('a.ts', text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TS);
}
