import type { z } from 'zod';
import { UsageError } from '../usage-error.ts';
import { jsonLines } from './json-lines.ts';
import { type InputKind, MAX_JSON_DEPTH, tooDeepLine } from './limits.ts';
import { readText } from './text.ts';
import { writeFile } from './write.ts';

export function formatJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** Writes a JSON file atomically. */
export function writeJson(path: string, value: unknown): void {
  writeFile(path, formatJson(value));
}

interface ReadOptions {
  /** Selects the size limit of the file. Default: `json`. */
  readonly limit?: InputKind;
  /** What to do about an invalid file. */
  readonly advice?: string;
  /** At most this many problems are listed. */
  readonly maxProblems?: number;
}

/** Reads and validates a JSON file. Throws `UsageError` with the file and line of the first problem. */
export function readJson<T>(path: string, schema: z.ZodType<T>, options?: ReadOptions): T {
  return parseJson(readText(path, options?.limit ?? 'json'), path, schema, options);
}

/** Like `readJson`, for a text. `file` is the name that errors use. */
export function parseJson<T>(
  text: string,
  file: string,
  schema: z.ZodType<T>,
  { advice, maxProblems = 1 }: ReadOptions = {},
): T {
  const fail = (problems: readonly string[]) =>
    new UsageError([...problems, ...(advice === undefined ? [] : [advice])].join('\n'));
  const deepLine = tooDeepLine(text);
  if (deepLine !== undefined)
    throw fail([`${file}, line ${deepLine}: nested too deeply; the limit is ${MAX_JSON_DEPTH} levels`]);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    const line = jsonLines(text, () => false).invalidLine ?? 1;
    throw fail([
      `${file}, line ${line}: invalid JSON; ${syntaxAdvice(text.split('\n', line).slice(-2).join('\n'))}`,
    ]);
  }
  const { data, error } = schema.safeParse(json);
  if (error === undefined) return data as T;
  const complete = error.issues.find((issue) => issue.code === 'custom' && issue.params?.isComplete === true);
  if (complete !== undefined) throw new UsageError(`${file}: ${complete.message}`);
  const issues = error.issues.slice(0, maxProblems);
  const wanted = issues.map(({ path }) => path.join('.'));
  const { lines } = jsonLines(text, (path) => wanted.some((one) => one.startsWith(path)));
  /** A missing value has no line, but the object that should contain it has one. */
  const lineOf = (path: readonly PropertyKey[]): number =>
    lines.get(path.join('.')) ?? (path.length === 0 ? 1 : lineOf(path.slice(0, -1)));
  throw fail(
    issues.map(({ path, message }) => {
      const place = path.length === 0 ? '' : `${path.join('.')}: `;
      return `${file}, line ${lineOf(path)}: ${place}${message}`;
    }),
  );
}

/** Names the usual mistakes of editing JSON by hand. `lines` end with the invalid one. */
function syntaxAdvice(lines: string): string {
  const bare = lines.slice(-1000).replace(/"(?:[^"\\\n]|\\.)*"/g, '""');
  if (/\/[/*]/.test(bare)) return 'remove the comment';
  if (/[“”„‘’']/.test(bare)) return 'use straight double quotes';
  if (/,\s*[\]}]/.test(bare)) return 'remove the comma before the closing bracket';
  if (/[\u00a0\u200b]/.test(bare)) return 'replace the nonbreaking or invisible spaces with plain ones';
  return 'check the quotes and commas';
}

/** Parses JSON that may be damaged or come from a student. Returns undefined if it is invalid. */
export function parseValidJson<T>(text: string, schema: z.ZodType<T>): T | undefined {
  if (tooDeepLine(text) !== undefined) return undefined;
  try {
    return schema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}
