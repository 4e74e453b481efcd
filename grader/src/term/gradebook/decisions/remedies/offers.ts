import { groupBy } from '../../../lookup.ts';
import type { Case, ListedFinding } from '../../cases/list.ts';
import type { Remedy } from '../../cases/remedy.ts';
import type { Book } from '../../facts/book/book.ts';
import { memberName } from '../adjust.ts';
import type { Field, Step, Values } from './action.ts';
import { isStanding } from './action.ts';
import { ACTIONS } from './actions.ts';
import { basisOfStep } from './basis.ts';

/** A remedy for particular students. */
export interface Offer extends Step {
  readonly label: string;
  /** The facts for which it is offered. */
  readonly basis?: string | undefined;
  /** The students whose finding it settles. */
  readonly logins: readonly string[];
}

/** The remedies of a line in "Needs attention". A group gets one for all members if they all have the finding. */
export function offersOf(book: Book, { cases }: Pick<ListedFinding, 'cases'>): Offer[] {
  const all = cases.flatMap((one) => (one.finding.remedies ?? []).map((remedy) => offerOf(one, remedy)));
  const ofOwners = groupBy(all, ({ offer: { type, lab, name, values } }) =>
    JSON.stringify([type, lab, name, values]),
  );
  return [...ofOwners.values()].flatMap((same): Offer[] => {
    const [{ offer, work }] = same;
    const logins = [...new Set(same.flatMap((one) => one.offer.logins))];
    const isForSome =
      ACTIONS[offer.type].scope === 'work' &&
      !OF_GROUP.includes(offer.type) &&
      logins.length < work.members.length;
    const offers = isForSome
      ? logins.map((login) => ({ ...offer, name: memberName(work, login), logins: [login] }))
      : [{ ...offer, logins }];
    return offers.map((one) => ({ ...one, basis: basisOfStep(book, work, one) }));
  });
}

/** The members of a group share these. */
export const OF_GROUP: readonly Step['type'][] = ['time', 'submission', 'repository', 'grade'];

function offerOf(
  { one: { login, work }, finding }: Case,
  remedy: Remedy,
): { offer: Offer; work: Case['one']['work'] } {
  const { type, label, ...given } = remedy;
  const { scope } = ACTIONS[type];
  const values: Values = type === 'confirm' ? { finding: finding.key, ...given } : given;

  const offer: Offer = {
    type,
    lab: scope === 'work' || scope === 'lab' ? work.lab : '',
    name: scope === 'student' ? memberName(work, login) : scope === 'work' ? work.owner : '',
    values,
    label: label ?? labelOf(remedy, work),
    logins: [login],
  };
  return { offer, work };
}

function labelOf(remedy: Remedy, { submissions }: Case['one']['work']): string {
  if (remedy.type === 'rename') return `${remedy.old} is now ${remedy.new}`;
  if (remedy.type === 'left') return `${remedy.login} left the course`;
  const chosen =
    remedy.type === 'choose'
      ? submissions.find(({ commits }) => commits.some((one) => one.startsWith(remedy.commit)))
      : undefined;
  if (chosen === undefined) return ACTIONS[remedy.type].label;
  const isAmbiguous = submissions.some((one) => one !== chosen && one.points === chosen.points);
  return `Count ${chosen.points}${isAmbiguous ? ` (${chosen.first.commit.slice(0, 7)})` : ''}`;
}

/** The values that staff still have to give. A removal or correction needs no new reason. */
export function missingFields(step: Step): Field[] {
  const { type, values } = step;
  if (values.remove) return [];
  const fields: readonly Field[] =
    values.days || isStanding(step) ? ['days', 'reason'] : ACTIONS[type].fields;
  return fields.filter((field) => !values[field] && !(field === 'reason' && values.replaces));
}

/** Where a reason is optional, the text of the button is recorded. Students can read that of a choice, so it has its own. */
export function defaultReason({ type, label }: Pick<Offer, 'type' | 'label'>): string | undefined {
  return type !== 'choose' && ACTIONS[type].optional?.includes('reason') ? label : undefined;
}
