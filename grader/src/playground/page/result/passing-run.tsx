import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ResultActions } from './actions.ts';

interface ButtonProps {
  /** A check that passed. The default is the first one with simulated nodes. */
  readonly check?: string;
  readonly actions: ResultActions;
  readonly children: ComponentChildren;
}

/** Records a run that passes, and opens it in the viewer. */
export function PassingRunButton({ check, actions, children }: ButtonProps): JSX.Element {
  const [state, setState] = useState<'ready' | 'recording' | 'missing'>('ready');
  const open = async (): Promise<void> => {
    setState('recording');
    const page = await actions.runOf(check);
    setState(page ? 'ready' : 'missing');
    if (page) actions.showRun(page);
  };
  return (
    <button type="button" class={check === undefined ? undefined : 'link'} onClick={open}>
      {state === 'recording' ? 'Recording…' : state === 'missing' ? 'No run to show' : children}
    </button>
  );
}
