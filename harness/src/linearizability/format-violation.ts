import { inOneLine } from '../node/state/snapshot.ts';
import type { Answered } from './repeated-answers.ts';

/** Formats the operations and states of a model for people. */
export interface HistoryFormat<Input, Output, State> {
  /** Such as `deposit 5 to "a" → 12`. */
  readonly operation: (input: Input, output: Output | undefined) => string;
  /** Such as `the balances are a: 12`. With `input`, only the part that this operation touches. */
  readonly state: (state: State, input?: Input) => string;
}

/** Formats values as JavaScript does. */
export const DEFAULT_FORMAT: HistoryFormat<unknown, unknown, unknown> = {
  operation: (input, output) => `${inOneLine(input)}${output === undefined ? '' : ` → ${inOneLine(output)}`}`,
  state: (state) => `the state is ${inOneLine(state)}`,
};

/** Of more answers than these, only the last ones are listed and marked. */
const NAMES = 'ABC';

/** The letter of an answer in the sentence and the picture. It is empty if all answer one request, and absent if it isn't listed. */
export function nameAmong<One extends { readonly id: string | number }>(
  named: readonly One[],
  one: One,
): string | undefined {
  const ids = [...new Set(named.map(({ id }) => id))];
  return ids.length === 1 ? '' : NAMES[ids.slice(-NAMES.length).indexOf(one.id)];
}

/** Says that no order explains these answers, which are sorted by return. `stuck` is where the longest legal order ends. */
export function formatConflict<Input, Output, State>(
  named: readonly Answered<Input, Output>[],
  format: HistoryFormat<Input, Output, State>,
  stuck?: { readonly blocked: Answered<Input, Output>; readonly state: State },
): string {
  const textOf = ({ input, output, hasFailed }: Answered<Input, Output>): string =>
    format.operation(input, output) + (hasFailed ? ' (reported as failed)' : '');
  const name = stuck && named.includes(stuck.blocked) ? nameAmong(named, stuck.blocked) : undefined;
  const state =
    stuck && name !== undefined
      ? `. In one order before ${name || 'it'}, ${format.state(stuck.state, stuck.blocked.input)}`
      : '';
  const [first] = named;
  if (first !== undefined && named.every(({ id }) => id === first.id)) {
    return named.length === 1
      ? `no order explains the answer to client ${first.client}: ${textOf(first)}${state}`
      : `one request of client ${first.client} has answers that contradict each other: first ${named.map(textOf).join(', and then ')}`;
  }
  const listed = named.filter((one) => nameAmong(named, one) !== undefined);
  const items = listed.map((one, i) => {
    const end = listed[i - 1]?.return;
    const when = end === undefined ? '' : end < one.call ? 'then ' : 'meanwhile ';
    return `${when}(${nameAmong(named, one)}) ${textOf(one)}`;
  });
  const more = named.length > listed.length ? ` and ${named.length - listed.length} earlier` : '';
  return `no order explains these answers${more}: ${items.join('; ')}${state}`;
}
