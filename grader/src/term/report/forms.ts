/** What the forms of the served report ask for. */

import { resolve } from 'node:path';
import { UsageError } from '../../usage-error.ts';
import {
  ACTIONS,
  type Author,
  type Book,
  defaultReason,
  FIELDS,
  findingsOf,
  isInside,
  membersOf,
  needsGitHub,
  recordAttempt,
  recordedWith,
  requireCurrent,
  type Step,
  studentLab,
  subjectsOf,
} from '../gradebook/gradebook.ts';

export function fieldOf(form: URLSearchParams, name: string): string {
  return form.get(name)?.trim() ?? '';
}

/** The step of a form, and the text of its button. Throws `UsageError` if a page can't take it. */
export function stepOf(action: string, form: URLSearchParams): Step & { readonly label: string } {
  const type = (Object.keys(ACTIONS) as Step['type'][]).find(
    (one) => one === (action === 'adjust' ? 'points' : action),
  );
  if (type === undefined) throw new UsageError('Nothing was changed: this form is unknown. Reload the page.');
  const field = (name: string): string => fieldOf(form, name);
  const label = field('label') || ACTIONS[type].label;
  const reason =
    [field('check'), field('reason') || field('comment')].filter(Boolean).join(': ') ||
    defaultReason({ type, label });
  const values = { ...Object.fromEntries(FIELDS.map((name) => [name, field(name)])), reason };
  const step = { type, lab: field('lab'), name: field('owner'), values, label };
  if (needsGitHub(step)) throw new UsageError('This needs GitHub. Run its command in a terminal.');
  return step;
}

/** A page grades the path of a submission at once, so it takes one outside the private folder only if a finding offers it. */
export function requireKnownPath(book: Book, step: Step): void {
  const { repository = '' } = step.values;
  if (isInside(book.folder, resolve(book.folder, repository))) return;
  const isOffered = subjectsOf(book, step)
    .logins.flatMap((login) => findingsOf(book, studentLab(book, login, step.lab)))
    .some(({ remedies }) =>
      remedies?.some((one) => one.type === 'submission' && one.repository === repository),
    );
  if (!isOffered)
    throw new UsageError(`${repository} is outside the private folder. Copy it into that folder first.`);
}

/** Records an attempt at approval for the members who were there. */
export function approve(book: Book, form: URLSearchParams, { by, at, key }: Author): string[] {
  const field = (name: string): string => fieldOf(form, name);
  const [lab, owner, kind] = [field('lab'), field('owner'), field('outcome')];
  if (kind !== 'approved' && kind !== 'not-approved')
    throw new UsageError('Nothing was recorded: choose approved or not approved.');
  const logins = [...new Set(form.getAll('member'))];
  const stranger = logins.find((login) => !membersOf(book, owner, lab).includes(login));
  if (stranger !== undefined)
    throw new UsageError(`Nothing was recorded: ${stranger} is not in ${owner}. Reload the page.`);
  const values = { basis: field('basis') };
  if (values.basis && !(key && recordedWith(book, key).length > 0)) {
    const { work } = subjectsOf(book, { name: owner, lab });
    requireCurrent(book, { type: 'approve', lab, values }, { work, logins: work.members });
  }
  const attendees = logins.map((login) => ({ login, commit: field(`commit-${login}`) }));
  const { rows } = recordAttempt(book, attendees, { lab, kind, reason: field('comment'), by, at }, key);
  return rows.map(({ id }) => id);
}
