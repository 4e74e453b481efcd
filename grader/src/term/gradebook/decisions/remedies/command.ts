import { commandLine } from '../../../../course/command-line.ts';
import { labNumber } from '../../../../course/policy/lab-id.ts';
import { quote, separator } from '../../../../course/shell-text.ts';
import { FIELDS, type Field } from './action.ts';
import { ACTIONS } from './actions.ts';
import { defaultReason, missingFields, type Offer } from './offers.ts';

/** Commands refuse these, so pasting one without filling it in changes nothing. */
const PLACEHOLDERS: Readonly<Partial<Record<Field, string>>> = {
  at: 'YYYY-MM-DD HH:MM',
  until: 'YYYY-MM-DD HH:MM',
  repository: '<name or path>',
  points: '<points>',
  reason: '',
};

/** The options that the user gave to the current command, and that the next one needs too. */
export interface GivenOptions {
  readonly private?: string | undefined;
  readonly by?: string | undefined;
}

/** The complete command for a remedy. */
export function commandOf(offer: Omit<Offer, 'logins'>, given: GivenOptions = {}): string {
  const {
    command: [name, ...words],
    options,
    apply,
  } = ACTIONS[offer.type];
  const missing = missingFields(offer);
  const textOf = (field: Field): string | undefined => {
    if (field === 'basis') return offer.basis;
    if (missing.includes(field)) return PLACEHOLDERS[field] ?? `<${field}>`;
    return offer.values[field] || (field === 'reason' ? defaultReason(offer) : undefined);
  };
  const all: (readonly [string, string | undefined])[] = [
    ['student', offer.name || undefined],
    ['lab', offer.lab === '' ? undefined : String(labNumber(offer.lab))],
    ...FIELDS.map((field) => [options?.[field] ?? field, textOf(field)] as const),
    ['by', apply === undefined ? undefined : given.by],
    ['private', given.private],
  ];
  const args = all.flatMap(([option, value]) => {
    if (value === undefined) return [];
    if (option === 'remove') return '--remove';
    return `--${option}${value.startsWith('-') ? '=' : ' '}${quote(value)}`;
  });
  return commandLine(name, [...words, ...args].join(' '), separator());
}
