import type { JSX } from 'preact';
import { label } from '../../../../plain-text.ts';

interface ToolbarProps {
  readonly types: readonly string[];
  readonly hiddenTypes: readonly string[];
  readonly onType: (type: string) => void;
  readonly hasOnlyCauses: boolean;
  readonly onOnlyCauses: () => void;
}

/** The filters of a whole run. */
export function Toolbar(props: ToolbarProps): JSX.Element {
  const { types, hiddenTypes, onType } = props;
  return (
    <div class="toolbar">
      <fieldset class="types">
        <legend class="unseen">Messages</legend>
        {types.map((type) => (
          <label key={type}>
            <input type="checkbox" checked={!hiddenTypes.includes(type)} onChange={() => onType(type)} />
            {label(type, 30)}
          </label>
        ))}
      </fieldset>
      <label>
        <input type="checkbox" checked={props.hasOnlyCauses} onChange={props.onOnlyCauses} /> only causes
      </label>
    </div>
  );
}

interface ChoiceProps<T extends string> {
  readonly name: string;
  readonly options: readonly (readonly [T, string])[];
  readonly chosen: T;
  readonly onChoose: (option: T) => void;
}

/** A group of buttons for selecting one option. */
export function Choice<T extends string>({ name, options, chosen, onChoose }: ChoiceProps<T>): JSX.Element {
  return (
    <fieldset class="choice">
      <legend class="unseen">{name}</legend>
      {options.map(([option, text]) => (
        <button key={option} type="button" aria-pressed={option === chosen} onClick={() => onChoose(option)}>
          {text}
        </button>
      ))}
    </fieldset>
  );
}
