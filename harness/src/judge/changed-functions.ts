import type { AnyNode } from 'acorn';
import { childrenOf, parseBundle } from '../load/bundle-tree.ts';

/** A function of a bundle, or the whole bundle. */
interface Outline {
  /** What it passes to `Counter.call`. The outermost functions count nothing. */
  readonly site: number | undefined;
  /** Its body, without the bodies of the `inner` functions and without the numbers of sites. */
  readonly text: string;
  readonly inner: readonly Outline[];
}

/**
 * Returns a function that compares another bundle with `base`. It lists the sites of the functions of `base` that differ, or returns
 * `undefined` if other code differs. A check that calls none of these functions runs the same code in both bundles. The top level of each
 * file is a function too.
 */
export function changedFunctions(base: string): (other: string) => readonly number[] | undefined {
  const outline = outlineOf(base);
  return (other) => {
    const sites = differences(outline, outlineOf(other));
    return sites.every((site) => site !== undefined) ? sites : undefined;
  };
}

function differences(base: Outline, other: Outline | undefined): (number | undefined)[] {
  if (base.text !== other?.text) return [base.site];
  return base.inner.flatMap((one, i) => differences(one, other.inner[i]));
}

function outlineOf(code: string): Outline {
  const tree = parseBundle(code);
  if (tree.type !== 'ArrowFunctionExpression' || tree.params[0]?.type !== 'Identifier')
    return { site: undefined, text: code, inner: [] };
  const counter = tree.params[0].name.replaceAll('$', '\\$');
  const [entry, anySite] = [`^\\{?${counter}\\.call\\((\\d+)`, `(${counter}\\.\\w+\\()\\d+`];
  const visit = (body: AnyNode): Outline => {
    const bodies = bodiesIn(body).sort((a, b) => a.start - b.start);
    const starts = [body.start, ...bodies.map(({ end }) => end)];
    const pieces = starts.map((start, i) => code.slice(start, bodies[i]?.start ?? body.end));
    const site = pieces[0]?.match(entry)?.[1];
    return {
      site: site === undefined ? undefined : Number(site),
      text: pieces.join('\0').replace(new RegExp(anySite, 'g'), '$1'),
      inner: bodies.map(visit),
    };
  };
  return visit(tree);
}

/** The bodies of the outermost functions in `node`. Their parameters belong to `node`, because they run before the call is counted. */
function bodiesIn(node: AnyNode): AnyNode[] {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return [node.body];
    default:
      return childrenOf(node).flatMap(bodiesIn);
  }
}
