import { LineChange, Trace } from 'harness/runtime';
import * as z from 'zod';
import { Change, FailingRun } from './run-records.ts';

/** An excerpt of the group's code, for paper. */
const Snippet = z.object({
  path: z.string(),
  /** 1-based. */
  line: z.int(),
  endLine: z.int(),
  text: z.string(),
  /** The line that the question is about. */
  marked: z.int().optional(),
});
export type Snippet = z.infer<typeof Snippet>;

const ShownRun = z.object({
  /** The id of a scenario or check. */
  scenario: z.string(),
  setting: z.string(),
  trace: Trace,
  /** Packets of earlier releases have faults here. */
  change: Change,
  failing: FailingRun.optional(),
});
export type ShownRun = z.infer<typeof ShownRun>;

/** The student sees only what `forStudent` returns. */
export const Question = z.object({
  kind: z.enum(['planted-bug', 'needed-line', 'predict', 'failed-check', 'theory']),
  /** Equal for questions that the same student or a partner should not get again. */
  subject: z.string(),
  /** Equal for questions that the report counts together. */
  topic: z.string(),
  question: z.string(),
  /** Lines that belong to the question, such as the state of a node. */
  given: z.array(z.string()).readonly().optional(),
  /** The key. */
  good: z.array(z.string()).readonly(),
  snippet: Snippet.optional(),
  /** With this change of the code, the run goes wrong. */
  change: LineChange.optional(),
  run: ShownRun.optional(),
});
export type Question = z.infer<typeof Question>;

export type Asked = Pick<Question, 'kind' | 'question' | 'given' | 'snippet'> & {
  readonly trace?: Trace | undefined;
};

export function forStudent({ kind, question, given, snippet, run }: Question): Asked {
  // For the other kinds, the run is the answer.
  const isShown = kind === 'planted-bug' || kind === 'failed-check';
  return { kind, question, given, snippet, trace: isShown ? run?.trace : undefined };
}
