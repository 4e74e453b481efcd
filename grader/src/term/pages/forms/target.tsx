/** The start of a button's text: the students and the lab that it changes. */
import { labName } from '../../../course/policy/lab-id.ts';
import { plainText } from '../../../plain-text.ts';
import { unlessInvalid } from '../../../usage-error.ts';
import {
  type Book,
  membersOf,
  OF_GROUP,
  type OwnerWork,
  type Step,
  subjectsOf,
} from '../../gradebook/gradebook.ts';

/** Such as `ada, Lab 3`, or `north (ada, bob), Lab 3`. */
export function WorkTarget({ work }: { readonly work: Pick<OwnerWork, 'owner' | 'members' | 'lab'> }) {
  return <Target parts={[withMembers(work.owner, work.members), labName(work.lab)]} />;
}

export function StepTarget({ book, step }: { readonly book: Book; readonly step: Step }) {
  const { type, name, lab, values } = step;
  if (type === 'revoke') {
    const target = book.decisions.withId(values.id);
    const logins = target === undefined ? [] : book.decisions.wholeOf(target).flatMap((one) => one.logins);
    if (logins.length === 0) return null;
    return (
      <Target
        parts={[
          [...new Set(logins)].join(', '),
          target?.lab === undefined ? 'all labs' : labName(target.lab),
        ]}
      />
    );
  }
  const shared = OF_GROUP.includes(type) && unlessInvalid(() => subjectsOf(book, step).work);
  if (shared) return <WorkTarget work={shared} />;
  const logins = name === '' ? [] : (unlessInvalid(() => membersOf(book, name, lab || undefined)) ?? []);
  const who = values.pair?.replaceAll(',', ' and ') ?? withMembers(name.replace(/^@/, ''), logins);
  return <Target parts={[who, lab && labName(lab)]} />;
}

function withMembers(name: string, logins: readonly string[]): string {
  return logins.every((login) => login === name) ? name : `${name} (${logins.join(', ')})`;
}

function Target({ parts }: { readonly parts: readonly string[] }) {
  const text = parts.filter(Boolean).join(', ');
  return text === '' ? null : <span class="target">{plainText(text)}: </span>;
}
