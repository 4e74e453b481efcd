/** The bank together with the client sessions. */
import type { Balances, Bank, Command, Result } from './messages.ts';

type Session = { readonly seq: number; readonly result: Result };
export type MachineState = {
  readonly balances: Balances;
  readonly sessions: readonly (readonly [number, Session])[];
};

export class Machine {
  private readonly bank: Bank;
  private sessions = new Map<number, Session>();

  constructor(bank: Bank) {
    this.bank = bank;
  }

  /** Executes a command at most once. An outdated command has no result. */
  run(command: Command): Result | undefined {
    const session = this.sessions.get(command.clientId);
    if (session !== undefined && command.clientSeq === session.seq) {
      return session.result;
    }
    if (session !== undefined && command.clientSeq < session.seq) {
      return undefined;
    }
    const result = this.bank.execute(command.account, command.transaction);
    this.sessions.set(command.clientId, { seq: command.clientSeq, result });
    return result;
  }

  state(): MachineState {
    return { balances: this.bank.balances(), sessions: [...this.sessions] };
  }

  restore(state: MachineState): void {
    this.bank.restore(state.balances);
    this.sessions = new Map(state.sessions);
  }
}
