/** The questions that the editor asks before it adds, renames or deletes a file. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

interface NameFormProps {
  readonly label: string;
  readonly action: string;
  readonly initial: string;
  readonly refusalOf: (path: string) => string | undefined;
  readonly onName: (path: string) => void;
  readonly onCancel: () => void;
}

export function NameForm({
  label,
  action,
  initial,
  refusalOf,
  onName,
  onCancel,
}: NameFormProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const [refusal, setRefusal] = useState<string>();
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.setSelectionRange(0, initial.replace(/\.ts$/, '').length);
  }, []);
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    const path = input.current?.value.trim() ?? '';
    const why = refusalOf(path);
    if (why === undefined) onName(path);
    else setRefusal(why);
  };
  return (
    <form class="editor-bar" onSubmit={onSubmit} onKeyDown={({ key }) => key === 'Escape' && onCancel()}>
      <label>
        {label}
        <input
          ref={input}
          defaultValue={initial}
          placeholder="quorum.ts"
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          aria-invalid={refusal !== undefined}
          onInput={() => setRefusal(undefined)}
        />
      </label>
      <button type="submit">{action}</button>
      <button type="button" onClick={onCancel}>
        Cancel
      </button>
      {refusal !== undefined && (
        <p class="bad" role="alert">
          {refusal}
        </p>
      )}
    </form>
  );
}

interface DeleteFormProps {
  readonly path: string;
  readonly onDelete: () => void;
  readonly onCancel: () => void;
}

export function DeleteForm({ path, onDelete, onCancel }: DeleteFormProps): JSX.Element {
  const cancel = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => cancel.current?.focus(), []);
  return (
    <form class="editor-bar" onKeyDown={({ key }) => key === 'Escape' && onCancel()}>
      <span role="alert">Delete {path} and its code?</span>
      <button type="button" onClick={onDelete}>
        Delete
      </button>
      <button type="button" ref={cancel} onClick={onCancel}>
        Cancel
      </button>
    </form>
  );
}
