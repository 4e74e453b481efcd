import { describe, expect, it } from 'vitest';
import { type BankInput, type BankState, bank } from '../../src/linearizability/bank.ts';
import type { HistoryFormat } from '../../src/linearizability/format-violation.ts';
import { expectLinearizable, type NotLinearizable } from '../../src/linearizability/history-report.ts';
import type { History } from '../../src/linearizability/operation.ts';

const format: HistoryFormat<BankInput, number | boolean, BankState> = {
  operation: (input, output) =>
    `${input.type}${'account' in input ? ` ${input.account}` : ''}${'amount' in input ? ` ${input.amount}` : ''}${output === undefined ? '' : ` → ${output}`}`,
  state: (state) => `balances are ${JSON.stringify([...state])}`,
};

type BankHistory = History<BankInput, number | boolean>;
const deposit = (seq: number): BankHistory[number] => ({
  id: seq,
  client: 1,
  input: { type: 'deposit', account: 'a', amount: seq },
  call: 10 * seq,
  return: 10 * seq + 5,
});
const balance = (call: number, end: number, output: number): BankHistory[number] => ({
  id: `b${call}`,
  client: 2,
  input: { type: 'balance', account: 'a' },
  call,
  return: end,
  output,
});

/** Returns the sentence of the failure. */
function explain(history: BankHistory): string | undefined {
  try {
    expectLinearizable('One bank', bank, history, format);
    return undefined;
  } catch (error) {
    return (error as NotLinearizable).conflict().text;
  }
}

describe('the explanation of an illegal history', () => {
  it('is omitted for a legal history', () => {
    expect(explain([deposit(1), balance(20, 30, 1)])).toBeUndefined();
  });

  it('has the answers that contradict each other, and the state', () => {
    expect(explain([deposit(1), deposit(2), balance(26, 28, 3), balance(30, 41, 1)])).toBe(
      'no order explains these answers: (A) deposit a 2; then (B) balance a → 1. In one order before B, balances are [["a",3]]',
    );
  });

  it('has one answer if that is wrong whatever the others did', () => {
    expect(explain([balance(0, 3, 5)])).toBe(
      'no order explains the answer to client 2: balance a → 5. In one order before it, balances are []',
    );
  });

  it('lists only the last of many answers', () => {
    const ones = Array.from({ length: 9 }, (_, i) => ({ ...deposit(i), input: deposit(1).input }));
    expect(explain([...ones, balance(100, 110, 8)])).toMatch(/and 7 earlier: \(A\) .* then \(C\) balance a/);
  });
});
