/** The words around the lines of an excerpt. */
import type { Chain } from 'harness/trace';

export function captionOf({ text, lines }: Chain[number]): string {
  return lines.length > 1 && lines.at(-1)?.fn ? `${text}; its callers follow` : text;
}

/** Its number, with its file if that isn't `mainPath`, or else with its function in a call stack. */
export function lineLabel({ path, line, fn }: Chain[number]['lines'][number], mainPath?: string): string {
  if (path !== mainPath) return `${path}:${line}`;
  return fn === undefined ? `${line}` : `${fn}:${line}`;
}
