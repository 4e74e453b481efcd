/**
 * Hashes the code that each check depends on: its file with all imports, but without the file's other checks and the functions that only
 * they use. So a new or edited check leaves the hashes of the others alone, and an edited rule changes those of all checks that can reach it.
 */
import { type Program, parse } from 'acorn';
import { transformSync } from 'esbuild';
import { sha256 } from '../../files/hash.ts';

/** `code` is the bundle of one check file, which declares the checks `ids`. */
export function hashChecks(code: string, ids: readonly string[]): [id: string, hash: string][] {
  const statements = parse(code, { ecmaVersion: 'latest' }).body.map((statement) => ({
    text: code.slice(statement.start, statement.end),
    declared: ids.find((id) => isDeclarationOf(id, statement)),
  }));
  return ids.map((id) => {
    const needed = statements.filter(({ declared = id }) => declared === id);
    const used = transformSync(needed.map(({ text }) => text).join('\n'), { treeShaking: true });
    return [id, sha256(used.code)];
  });
}

/** Recognizes a call such as `check('id', …)`. A check that is declared in another way, such as in a loop, counts as code of the whole file. */
function isDeclarationOf(id: string, statement: Program['body'][number]): boolean {
  if (statement.type !== 'ExpressionStatement' || statement.expression.type !== 'CallExpression')
    return false;
  const {
    callee,
    arguments: [first],
  } = statement.expression;
  return callee.type === 'Identifier' && first?.type === 'Literal' && first.value === id;
}
