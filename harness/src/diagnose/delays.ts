import type { MappedCode } from '../load/insertions.ts';
import { SourceMap } from '../load/source-map.ts';
import { MAX_TIMER_MS } from '../node/effect-recorder.ts';
import { Sites } from './sites.ts';

/** The code of a bundle in which the files `paths` wait `factor` times as long, for timers and for deadlines. */
export function scaleDelays({ code, map }: MappedCode, paths: readonly string[], factor: number): string {
  const sites = new Sites(code, new SourceMap(map), paths);
  return sites.wrapped(({ node, parent }) => {
    if (node.type === 'CallExpression' && /\benv\d*\.now$/.test(sites.textOf(node.callee)))
      return ['(', `/${factor})`];
    const isDelay =
      parent.type === 'CallExpression' &&
      parent.arguments[1] === node &&
      /\bsetTimer$/.test(sites.textOf(parent.callee));
    return isDelay ? [`Math.min(${MAX_TIMER_MS},${factor}*(`, '))'] : undefined;
  });
}
