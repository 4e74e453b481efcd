import type { Adjustment } from '../../../course/policy/adjustments.ts';
import { parseLabId } from '../../../course/policy/lab-id.ts';
import { byLogin, byOwner, once } from '../../lookup.ts';
import type { DecidedRow } from '../tables/decided.ts';
import type { DecisionLog, LogLine } from '../tables/decision-log.ts';
import type { Owner } from '../tables/owners.ts';
import type { Facts } from './facts.ts';

/** With today's name of the student or group that it is about. */
type Owned<T> = Pick<Owner, 'lab' | 'owner'> & { readonly one: T };

/** What staff decided about one lab of a student, or of a group and some of its members. */
export interface History extends Pick<Facts, 'extensions' | 'exemptions' | 'choices' | 'assigned'> {
  readonly log: DecisionLog;
  readonly lines: readonly LogLine[];
  readonly rows: readonly DecidedRow[];
  readonly adjustments: readonly Adjustment[];
}

export function historiesOf(facts: Facts): (work: Owner, logins: readonly string[]) => History {
  const { log, enrollment, withOwnerNow } = facts;
  const owned = <T extends Pick<LogLine, 'row'>>(one: T): Owned<T> => {
    const { lab = '', login = '', owner } = one.row;
    // A group can have the login of a member as its name.
    return withOwnerNow({
      one,
      lab: parseLabId(lab),
      owner: owner ?? `@${enrollment.loginNow(enrollment.ids.loginFor(login))}`,
    });
  };
  const linesOf = once(() => byOwner(log.lines.map(owned)));
  const rowsOf = once(() => byOwner(facts.decidedRows().map(owned)));
  const adjustmentsOf = once(() => byLogin(facts.adjustments));
  const [extensionsOf, exemptionsOf] = [byLogin(facts.extensions), byLogin(facts.exemptions)];
  const [choicesOf, assignedTo] = [byOwner(facts.choices), byOwner(facts.assigned)];
  return ({ lab, owner }, logins) => {
    const names = [owner, ...logins, ...logins.map((login) => `@${login}`)];
    const ofNames = <T>(find: (lab: string, name: string) => readonly T[]): T[] => [
      ...new Set(names.flatMap((name) => find(lab, name))),
    ];
    const ofLogins = <T extends Pick<Adjustment, 'lab'>>(find: (login: string) => readonly T[]): T[] =>
      logins.flatMap((login) => find(login)).filter((row) => row.lab === lab);
    const lines = ofNames(linesOf()).map(({ one }) => one);
    const adjustments = ofLogins(adjustmentsOf());
    const isOwn = (row: Adjustment): boolean =>
      row.lab === lab || (row.kind === 'revoke' && adjustments.some(({ id }) => id === row.value));
    return {
      log,
      lines,
      rows: lines.length === 0 ? [] : ofNames(rowsOf()).map(({ one }) => one),
      adjustments: logins.flatMap((login) => adjustmentsOf()(login)).filter(isOwn),
      extensions: ofLogins(extensionsOf),
      exemptions: ofLogins(exemptionsOf),
      choices: ofNames(choicesOf),
      assigned: ofNames(assignedTo),
    };
  };
}
