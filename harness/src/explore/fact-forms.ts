/** An observer can offer its facts in a second form. Whatever hands facts to a lab's function asks here which form that function reads. */
export type FactReader = (facts: readonly unknown[]) => unknown;

export interface SecondForm {
  readonly facts: readonly unknown[];
  /** Whether `reader` is written for this form. It may call `reader`. Readers with the same `run` belong to one run. */
  isReadBy(reader: FactReader, run: object | undefined): boolean;
}

const secondForms = new WeakMap<object, SecondForm>();

export function offerSecondForm(facts: readonly unknown[], form: SecondForm): void {
  secondForms.set(facts, form);
}

export function secondFormOf(facts: unknown): SecondForm | undefined {
  return Array.isArray(facts) ? secondForms.get(facts) : undefined;
}

/** The state of an observer, in the form that `reader` is written for. */
export function factsFor<S>(state: S, reader: FactReader, run?: object): S | readonly unknown[] {
  const form = secondFormOf(state);
  return form?.isReadBy(reader, run) ? form.facts : state;
}
