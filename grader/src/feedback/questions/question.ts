/** A question about a student's code, for an exam or a quiz, and the part of it that the student sees. */

import { LineChange, Lines, Replay, Trace } from 'harness/runtime';
import * as z from 'zod';
import { CheckFailure, Result } from '../../judging/result/schema.ts';
import { type Explanation, explain } from '../explanation/explanation.ts';
import { Story, shownStory } from './story.ts';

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

/** Reproduces a failing run: by its values, or else by its seed. */
export const FailingRun = z.object({ replay: Replay.optional(), seed: z.int().optional() });
export type FailingRun = z.infer<typeof FailingRun>;

const ShownRun = z.object({
  /** The id of a check. */
  scenario: z.string(),
  setting: z.string(),
  trace: Trace,
  failing: FailingRun.optional(),
});

/** Each kind of question, with the minutes for answering it. */
export const KINDS = {
  'planted-bug': { title: 'Find the bug', minutes: 5 },
  'needed-line': { title: 'Why is this line needed?', minutes: 4 },
  predict: { title: 'Predict', minutes: 2 },
  'failed-check': { title: 'Own bug', minutes: 4 },
  theory: { title: 'Theory', minutes: 3 },
} as const;

export const HINTS = ['step', 'function', 'run'] as const;
export type Hint = (typeof HINTS)[number];

/** The student sees only what `forStudent` returns. Texts have code in backticks. */
export const Question = z.object({
  kind: z.enum(['planted-bug', 'needed-line', 'predict', 'failed-check', 'theory']),
  /** Equal for questions that the same student or a partner should not get again. */
  subject: z.string(),
  /** A few words, such as `the value to propose`. */
  topic: z.string(),
  question: z.string(),
  /** Lines that belong to the question, such as the state of a node. */
  given: z.array(z.string()).readonly().optional(),
  /** The key. */
  good: z.array(z.string()).readonly(),
  /** The id of the requirement that the key names. */
  requirement: z.string().optional(),
  /** The id of the rule, or else of the guarantee, that calls the key's step wrong. */
  rule: z.string().optional(),
  /** Its line is in the node that the student designed, and not in a role that the handout prescribes. */
  isOfNode: z.boolean().optional(),
  /** A partner may be asked for the same answer, so an exam avoids it. */
  isSpare: z.literal(true).optional(),
  /** Of an own bug: what its report is made from. The failure's trace is in `run`. */
  report: z
    .object({ lab: z.object({ id: z.string() }), failure: CheckFailure, hints: Result.shape.hints })
    .optional(),
  story: Story.optional(),
  snippet: Snippet.optional(),
  /** All of the student's functions that run in a predicted step. `snippet` is the first. */
  snippets: z.array(Snippet).readonly().optional(),
  /** Where the code opens. */
  start: z.object({ path: z.string(), line: z.int() }).optional(),
  /** The code that has the mistake, for a hint. */
  fn: Lines.optional(),
  /** With this change of the code, the run goes wrong. */
  change: LineChange.optional(),
  run: ShownRun.optional(),
});
export type Question = z.infer<typeof Question>;

/** A question that may be drawn. It is easy if it can be answered without knowing the algorithm. */
export type Offer = Question & { readonly isEasy?: boolean };

export interface Asked extends Pick<Question, 'kind' | 'question' | 'given' | 'snippet' | 'start'> {
  readonly story?: Explanation | undefined;
  /** The lines to highlight. */
  readonly marked?: z.infer<typeof Lines> | undefined;
}

export function snippetsOf({ snippet, snippets }: Question): readonly Snippet[] {
  return snippets ?? (snippet === undefined ? [] : [snippet]);
}

/** In the order in which they narrow the search. */
export function hintsOf({ kind, story, fn }: Question): readonly Hint[] {
  if (story === undefined) return [];
  if (kind === 'needed-line') return ['run'];
  return [
    ...(story.steps.some(({ isKey }) => isKey) ? ['step' as const] : []),
    ...(fn ? ['function' as const] : []),
  ];
}

/** What follows the sentences of a key: the report of an own bug, or else the picture with its wrong step. */
export function explanationOfKey({ report, topic, story, run }: Question): Explanation | undefined {
  if (report !== undefined) return explain(withTrace(report.failure, run?.trace), { title: topic }, report);
  return story && { ...shownStory(story, run?.trace, true), sentence: '' };
}

export function withTrace(failure: CheckFailure, trace: Trace | undefined): CheckFailure {
  return { ...failure, run: failure.run && { ...failure.run, trace } };
}

export function forStudent(all: Question, hints: readonly Hint[] = []): Asked {
  const { kind, question, given, snippet, story, fn, start } = all;
  const line = snippet?.marked;
  const marked = hints.includes('function')
    ? fn
    : snippet && line !== undefined
      ? { path: snippet.path, line, endLine: line }
      : undefined;
  // There, the run is the answer.
  const isHidden = kind === 'needed-line' && !hints.includes('run');
  return {
    ...{ kind, question, given, snippet, marked },
    start: marked ?? start,
    story: story && !isHidden ? shownStory(story, all.run?.trace, hints.includes('step')) : undefined,
  };
}

export function asCode(text: string): string {
  return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
}
