import { SourceMap } from 'node:module';
import type { BuildFailure, Message } from 'esbuild';
import type * as z from 'zod';

/** Formats an error of a build as `file:line:column message`. `sourceMaps` has those of the lab's bundles, by name. */
export function formatProblem(error: unknown, sourceMaps: ReadonlyMap<string, string>): string {
  const { errors, warnings, issues, message, stack, cause }: Partial<BuildFailure & z.ZodError> =
    Object(error);
  if (errors !== undefined && warnings !== undefined) return errors.map(formatMessage).join('\n');
  const text = issues?.map(formatIssue).join('\n') ?? message ?? String(error);
  const place = placeIn(`${Object(cause).stack}\n${stack}`, sourceMaps);
  return place === undefined ? text : `${place} ${text}`;
}

function formatMessage({ location, text }: Message): string {
  return location === null ? text : `${location.file}:${location.line}:${location.column + 1} ${text}`;
}

function formatIssue({ path, message }: z.core.$ZodIssue): string {
  return path.length === 0 ? message : `\`${path.join('.')}\`: ${message}`;
}

/** The innermost frame that is in a file of the course. */
function placeIn(stack: string, sourceMaps: ReadonlyMap<string, string>): string | undefined {
  for (const [, name = '', line, column] of stack.matchAll(/([^\s(]+):(\d+):(\d+)\)?$/gm)) {
    const map = sourceMaps.get(name);
    if (map === undefined) continue;
    const entry = new SourceMap(JSON.parse(map)).findEntry(Number(line) - 1, Number(column) - 1);
    if ('originalSource' in entry && /^(labs|solutions-private)\//.test(entry.originalSource))
      return `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
  return undefined;
}
