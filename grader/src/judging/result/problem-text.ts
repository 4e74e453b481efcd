import type { Result } from './schema.ts';

type Problem = Pick<Result['problems'][number], 'path' | 'line' | 'message'>;

/** A problem without a line is about a whole file or submission, and its message says which. */
export function withPlace({ path, line, message }: Problem): string {
  return line > 0 ? `${path}:${line} ${message}` : message;
}

/** Adds what to do, as a sentence of its own. */
export function withAdvice(text: string, instead: string | undefined): string {
  return instead ? `${text.replace(/(?<![.?])$/, '.')} ${instead}` : text;
}
