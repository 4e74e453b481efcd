/** The formats of `--format`, in which other programs read a result. */

import type { Result } from '../../judging/result/schema.ts';
import { annotations } from './annotations.ts';
import { classroomRunnerLines } from './classroom-runner.ts';
import { classroom50 } from './classroom50.ts';
import { gradescope } from './gradescope.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';

export const FORMATS = [
  'json',
  'markdown',
  'annotations',
  'junit',
  'gradescope',
  'classroom50',
  'classroom-runner',
] as const;
export type Format = (typeof FORMATS)[number];

/** What some formats contain in addition to the result. */
export interface FormatContext {
  readonly variables: NodeJS.ProcessEnv;
  /** The lab's folder relative to the repository, with forward slashes. */
  readonly folder: string;
  /** Times in ISO 8601, UTC. */
  readonly submittedAt: string;
  readonly gradedAt: string;
}

/** Formats a result, without a newline at the end. */
export function formatResult(result: Result, format: Format, context: FormatContext): string {
  switch (format) {
    case 'json':
      return JSON.stringify(result, null, 2);
    case 'markdown':
      return markdown([result]).trimEnd();
    case 'annotations':
      return annotations([result], () => context.folder).join('\n');
    case 'junit':
      return junit(result).trimEnd();
    case 'gradescope':
      return gradescope(result);
    case 'classroom50':
      return classroom50(result, context.variables, context);
    case 'classroom-runner':
      return classroomRunnerLines(result);
  }
}
