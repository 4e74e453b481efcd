/** The catalog's changes to statements. */
import type { Change } from './change.ts';
import { isExit, type Site, statementsOf } from './sites.ts';
import type { Vocabulary } from './vocabulary.ts';

/** Removes a statement or its condition, replaces an exit, moves a statement, or adds one after it. */
export function* statementChanges(site: Site, words: Vocabulary): Generator<Change> {
  if (site.isEntry) return;
  const { node, parent, text, isInLoop } = site;
  const isAction = node.type === 'ExpressionStatement';
  const mayBeExtra =
    isAction || (isExit(node) && parent.type !== 'IfStatement' && node.type !== 'ReturnStatement');
  const removal = { kind: 'removal', part: node, text: '' } as const;
  yield {
    site,
    where: 'instead',
    code: '',
    odds: mayBeExtra ? 1 : 0,
    how: 'without this statement',
    rewrite: removal,
  };
  if (node.type === 'IfStatement' && !node.alternate && node.consequent.type === 'ExpressionStatement') {
    const rewrite = { kind: 'guard', part: node.consequent } as const;
    const code = words.sites.textOf(node.consequent);
    yield { site, where: 'instead', code, odds: 0, how: 'without this condition', rewrite };
  }
  if (isExit(node) && isInLoop) {
    for (const code of ['continue', 'break'])
      if (!text.startsWith(code))
        yield { site, where: 'instead', code, odds: 0.8, how: `with \`${code}\` here` };
  }
  if (isAction) yield* moves(site, words);
  yield* additions(site, words);
}

/** Moves a statement to each other position in its block. */
function* moves(site: Site, words: Vocabulary): Generator<Change> {
  const siblings = statementsOf(site.parent);
  const index = siblings.indexOf(site.node);
  for (const [i, sibling] of siblings.entries()) {
    const other = words.sites.at(sibling);
    if (other === undefined || other.isEntry || i === index) continue;
    const also = { site: other, where: i < index ? 'before' : 'after', code: site.text } as const;
    const how = `if this statement runs ${i < index ? 'earlier' : 'later'}`;
    yield { site, where: 'instead', code: '', also, odds: 0.4 / Math.abs(i - index), how };
  }
}

/** Adds a `sync()`, `break` or `return` that may be missing after a statement. */
function* additions(site: Site, words: Vocabulary): Generator<Change> {
  const { node, parent, text } = site;
  const siblings = statementsOf(parent);
  const index = siblings.indexOf(node);
  const next = words.sites.at(siblings[index + 1]);
  const isAction = node.type === 'ExpressionStatement';
  const isLast = index === siblings.length - 1;
  const storage = /^([\w.]+)\.put\(/.exec(text)?.[1];
  if (isAction && storage !== undefined && !next?.text.startsWith(`${storage}.`))
    yield { site, where: 'after', code: `${storage}.sync()`, odds: 2, how: 'with a `sync()` after this' };
  if (isLast && !isExit(node) && parent.type === 'SwitchCase')
    yield { site, where: 'after', code: 'break', odds: 3, how: 'with a `break` after this' };
  if (isLast && isAction && parent.end !== site.fn?.end)
    yield { site, where: 'after', code: 'return', odds: 0.3, how: 'with a `return` after this' };
}
