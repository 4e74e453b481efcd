import type { JSX } from 'preact';
import { type Axis, COLORS, label } from '../../diagram/index.ts';

export type View = Axis | 'list';

interface ToolbarProps {
  readonly view: View;
  readonly isUntimed: boolean;
  readonly onView: (view: View) => void;
  readonly types: readonly string[];
  readonly hiddenTypes: ReadonlySet<string>;
  readonly onType: (type: string) => void;
  readonly hasOnlyCauses: boolean;
  readonly onOnlyCauses: () => void;
}

/** Controls for the view. The message types are also the legend of the colors. */
export function Toolbar(props: ToolbarProps): JSX.Element {
  const { view, onView, types, hiddenTypes, onType } = props;
  return (
    <div class="toolbar">
      <Choice
        name="View"
        options={[
          ['rank', 'Steps'],
          ...(props.isUntimed ? [] : [['time', 'Time'] as const]),
          ['list', 'List'],
        ]}
        chosen={view}
        onChoose={onView}
      />
      <fieldset class="types">
        <legend class="unseen">Messages</legend>
        {types.map((type, i) => (
          <label key={type}>
            <input type="checkbox" checked={!hiddenTypes.has(type)} onChange={() => onType(type)} />
            <i class={`chip c${i % COLORS}`} />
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
