/** What the editor asks the compiler, and the messages that carry it. Positions are offsets in a file's text. */
import type { Problem, SourceFile } from 'harness/core';

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Place {
  readonly path: string;
  readonly position: number;
}

export type CodeError = Problem & Span;

export interface Description {
  readonly signature: string;
  readonly documentation: string;
}

export interface Suggestion {
  readonly name: string;
  /** The compiler's word, such as `method` or `const`. */
  readonly kind: string;
  /** Lower ones are more likely. */
  readonly rank: number;
  readonly text: string;
  /** Set if the text replaces more than the word, as `?.name` replaces the dot. */
  readonly from?: number | undefined;
}

export interface Suggestions {
  /** Where the word that they complete starts. */
  readonly from: number;
  readonly entries: readonly Suggestion[];
}

/** A character whose typing asks for suggestions. */
export type Trigger = '.' | "'" | '"';

/** The argument and the answer of each question. */
export interface Questions {
  readonly errors: (about: undefined) => readonly CodeError[];
  readonly describe: (about: Place) => (Description & Span) | undefined;
  readonly suggest: (about: Place & { readonly trigger?: Trigger | undefined }) => Suggestions | undefined;
  readonly describeSuggestion: (about: Place & { readonly name: string }) => Description | undefined;
}

export type Kind = keyof Questions;
export type About<K extends Kind> = Parameters<Questions[K]>[0];
export type Answer<K extends Kind> = ReturnType<Questions[K]>;

/** Asks about the editor's current files. There is no answer while the compiler isn't running. */
export type Ask = <K extends Kind>(kind: K, about: About<K>) => Promise<Answer<K> | undefined>;

/** Each question brings all files, so that a new worker needs nothing of an earlier one. */
export interface Question<K extends Kind = Kind> {
  readonly type: 'question';
  readonly kind: K;
  readonly about: About<K>;
  readonly files: readonly SourceFile[];
}

export type ToWorker = { readonly type: 'load'; readonly typesUrl: string } | Question;

/** Answers come in the order of their questions. */
export type FromWorker =
  | { readonly type: 'ready' }
  | { readonly type: 'answer'; readonly answer: unknown }
  | { readonly type: 'failed'; readonly reason: string };
