import { randomUUID } from 'node:crypto';
import { plainText } from '../../../plain-text.ts';
import {
  ACTIONS,
  commandOf,
  type Field,
  missingFields,
  needsGitHub,
  type Offer,
} from '../../gradebook/gradebook.ts';
import type { View } from '../frame/site-view.tsx';
import { StepTarget } from './target.tsx';

const INPUTS: Readonly<
  Partial<Record<Field, { readonly title: string; readonly type?: 'datetime-local' | 'number' }>>
> = {
  at: { title: 'Submitted at', type: 'datetime-local' },
  from: { title: 'From (default: now, or when the last attempt ended)', type: 'datetime-local' },
  until: { title: 'Until', type: 'datetime-local' },
  days: { title: 'Days', type: 'number' },
  cap: { title: 'Cap', type: 'number' },
  points: { title: 'Points', type: 'number' },
  reason: { title: 'Reason' },
};

interface RemedyProps {
  readonly view: View;
  readonly offer: Omit<Offer, 'logins'>;
  /** What the grade would become. */
  readonly preview?: string | undefined;
  /** Whether to show the fields that can stay empty. */
  readonly isDetailed?: boolean | undefined;
  /** The values to choose from for a field, each with its text. */
  readonly options?: Readonly<Partial<Record<Field, readonly (readonly [string, string])[]>>>;
}

/** The button of an action with the fields that it needs, or its command. */
export function RemedyForm({ view, offer, preview, isDetailed, options = {} }: RemedyProps) {
  const { type, lab, name, values, label } = offer;
  if (!view.isServed || needsGitHub(offer))
    return (
      <span class="soft">
        {plainText(label)}: <code class="command">{plainText(commandOf(offer, view.given))}</code>
      </span>
    );
  const missing = missingFields(offer);
  const shown = [...missing, ...((isDetailed && !values.remove && ACTIONS[type].optional) || [])];
  const fixed = Object.entries({ ...values, action: type, lab, owner: name, label }).filter(
    ([, value]) => value,
  );
  return (
    <form class="remedy" method="post">
      {[...fixed, ['form', randomUUID()], ...(offer.basis ? [['basis', offer.basis]] : [])].map(
        ([key, value]) => (
          <input type="hidden" name={key} value={value} />
        ),
      )}
      {shown.map((field) => {
        const { title, type: kind } = INPUTS[field] ?? { title: titleOf(field, offer) };
        const choices = options[field];
        const common = { name: field, required: missing.includes(field), 'aria-label': title };
        if (choices !== undefined)
          return (
            <select {...common}>
              {choices.map(([value, text]) => (
                <option value={value}>{plainText(text)}</option>
              ))}
            </select>
          );
        if (kind === 'datetime-local')
          return (
            <label>
              {title}
              <input {...common} type={kind} />
            </label>
          );
        if (kind === 'number') return <input {...common} type={kind} step="any" placeholder={title} />;
        return (
          <input
            {...common}
            maxLength={500}
            autocomplete="off"
            placeholder={common.required ? title : `${title} (optional)`}
          />
        );
      })}
      <span>
        <button type="submit">
          <StepTarget book={view.term.book} step={offer} />
          {plainText(label)}
        </button>
        {preview && <small class="preview">→ {plainText(preview)}</small>}
      </span>
    </form>
  );
}

function titleOf(field: Field, { type }: Pick<Offer, 'type'>): string {
  if (field !== 'repository') return 'Submission';
  return type === 'repository' ? 'Name of the repository' : 'Path of the folder';
}
