import { ts } from 'ts-morph';
import { solutionParts } from '../../../src/course/builder/generate-skeleton.ts';

/** This many equal tokens in a row are not a coincidence. */
const SEQUENCE_LENGTH = 10;

/**
 * Finds sequences of tokens that occur both in the solution's marked parts and in the starter code, but not
 * in its public parts. Ignores comments and formatting.
 */
export function leaks(solution: string, starterCode: string): string[] {
  const { secret, open } = solutionParts(solution, 'solution.ts');
  const known = new Set(sequences(tokens(open)));
  const given = new Set(sequences(tokens(starterCode)));
  return [...new Set(secret.flatMap((part) => sequences(tokens(part))))].filter(
    (sequence) => given.has(sequence) && !known.has(sequence),
  );
}

function tokens(text: string): string[] {
  const source = ts.createSourceFile('tokens.ts', text, ts.ScriptTarget.Latest, true, ts.ScriptKind.TS);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const children = node.getChildren(source);
    if (node.kind === ts.SyntaxKind.JSDoc) return;
    if (children.length === 0) {
      const own = node.getText(source);
      if (own !== '') found.push(own);
    } else for (const child of children) visit(child);
  };
  visit(source);
  return found;
}

function sequences(list: readonly string[]): string[] {
  return list.slice(SEQUENCE_LENGTH - 1).map((_, i) => list.slice(i, i + SEQUENCE_LENGTH).join(' '));
}
