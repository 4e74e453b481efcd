/** A student's file. */
export interface SourceFile {
  /** Relative to the lab's folder, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

/** The files of a student's folder. They are read once, so later changes on disk have no effect. */
export interface Submission {
  readonly folder: string;
  readonly files: readonly SourceFile[];
  /** Files that don't match the patterns of the lab. The result lists them as ignored. */
  readonly outside: readonly string[];
}

/** Checks get other files, such as answers in Markdown, as a string. */
export function isCode({ path }: Pick<SourceFile, 'path'>): boolean {
  return path.endsWith('.ts');
}

export class SubmissionError extends Error {
  override readonly name = 'SubmissionError';
}
