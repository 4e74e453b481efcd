import type { Exploration } from './exploration.ts';
import type { Property } from './property.ts';

/**
 * The body of a check. It gets the loaded submission, and throws if the submission is wrong. A function is one run. A `property` is many
 * runs with random values. An `exploration` searches all runs within bounds.
 */
export type Body<S> = ((student: S) => void | Promise<void>) | Property<S> | Exploration<S>;

/** Only a `property` depends on seeds. A `series` doesn't, so it counts as an example. */
export function kindOf(body: Body<unknown> | undefined): 'example' | 'property' | 'exploration' {
  if (typeof body !== 'object') return 'example';
  return body.kind === 'property' && body.fixedValues !== undefined ? 'example' : body.kind;
}

/** What a check file states about a scored check. */
export interface CheckText {
  /** One sentence that states the property. */
  readonly title: string;
  readonly points: number;
  /** The requirements of the handout that it tests, such as `3.6`. */
  readonly requires?: readonly string[];
  /** Where to look when it fails. Required for a hidden check, of which students see nothing else. A broken rule has its own hint. */
  readonly hint?: string;
  /** The id of a stage in the lab's manifest. The check needs nothing of later stages. */
  readonly stage?: string;
  /** A basic scenario, in which nodes must make progress: a failure counts like a broken safety guarantee. */
  readonly isBasic?: boolean;
}

export interface CheckSpec extends CheckText {
  /** The id of a part in the lab's manifest. */
  readonly part: string;
}

/** `spec` is missing for a run without points. */
export type Registrar = (id: string, body: Body<unknown>, spec?: CheckSpec) => void;

let registrar: Registrar = (id) => {
  throw new Error(`the check '${id}' works only in the judge and in Vitest`);
};

/** Sets the function that receives the declared checks. */
export function setRegistrar(next: Registrar): void {
  registrar = next;
}

/** Returns the function that declares the checks of a part. `S` is the type of the exports that they use. */
export function checksOf<S>(part: string): (id: string, text: CheckText, body: Body<S>) => void {
  return (id, text, body) => registrar(id, body as Body<unknown>, { part, ...text });
}

/** Declares a run without points, such as one for oral exams. */
export function labTest<S>(id: string, body: Body<S>): void {
  registrar(id, body as Body<unknown>);
}
