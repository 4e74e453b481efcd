import { inOneLine } from '../node/state/snapshot.ts';
import type { Verdict } from './check.ts';
import type { Operation } from './operation.ts';

/** Formats the operations and states of a model for people. */
export interface HistoryFormat<Input, Output, State> {
  /** Such as `deposit 5 to "a" → 12`. */
  readonly operation: (input: Input, output: Output | undefined) => string;
  /** Such as `the balances are a: 12`. Of a large state, the part that `input` is about is enough. */
  readonly state: (state: State, input?: Input) => string;
}

/** Formats values as JavaScript does. */
export const DEFAULT_FORMAT: HistoryFormat<unknown, unknown, unknown> = {
  operation: (input, output) => `${inOneLine(input)}${output === undefined ? '' : ` → ${inOneLine(output)}`}`,
  state: (state) => `the state is ${inOneLine(state)}`,
};

/** Only the last operations before the blocked one are listed. */
const MAX_OPERATIONS = 6;

/** Explains why a history is not linearizable. Without `hasClock`, its times mean nothing to a reader. */
export function formatIllegal<Input, Output, State>(
  { prefix, blocked, state }: Extract<Verdict<Input, Output, State>, { readonly verdict: 'illegal' }>,
  format: HistoryFormat<Input, Output, State>,
  hasClock = true,
): string {
  const formatOperation = ({ client, input, output }: Operation<Input, Output>) =>
    `client ${client}: ${format.operation(input, output)}`;
  const listed = prefix.slice(-MAX_OPERATIONS).map(({ operation }) => formatOperation(operation));
  const omittedCount = prefix.length - listed.length;
  if (omittedCount > 0) listed.unshift(`… ${omittedCount} more …`);
  const { call, return: end } = blocked;
  const when = end === undefined ? `called at ${call} ms` : `called at ${call} ms, returned at ${end} ms`;
  const position = listed.length === 0 ? 'can’t come first' : `can’t come after ${listed.join('; ')}`;
  return `${formatOperation(blocked)}${hasClock ? ` (${when})` : ''} ${position}, because then ${format.state(state, blocked.input)}`;
}
