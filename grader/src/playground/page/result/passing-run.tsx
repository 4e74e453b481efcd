/** Lets a visitor watch a run that passes. */
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { CheckResult, Result } from '../../../judging/result/schema.ts';
import type { ResultActions } from './actions.ts';

/** A run of about this length has a story, and can be watched to its end. */
const BEST_STEPS = 60;

/** Only simulated runs are drawn. */
export function hasPassingRun({ verdict, steps = 0 }: CheckResult): boolean {
  return verdict === 'pass' && steps > 0;
}

/** The id of the check that is best to watch, if any has a run. */
export function checkToWatch({ checks }: Result): string | undefined {
  const distance = ({ steps = 0, runs }: CheckResult): number =>
    Math.abs(Math.log(steps / Math.max(1, runs) / BEST_STEPS));
  return checks.filter(hasPassingRun).toSorted((a, b) => distance(a) - distance(b))[0]?.id;
}

interface ButtonProps {
  /** The id of a check that passed. */
  readonly check: string;
  readonly isLink?: boolean;
  readonly actions: ResultActions;
  readonly children: ComponentChildren;
}

export function PassingRunButton({ check, isLink, actions, children }: ButtonProps): JSX.Element {
  const [text, setText] = useState<string>();
  const open = async (): Promise<void> => {
    setText('Recording…');
    const run = await actions.runOf(check);
    setText(run === 'none' ? 'No run to show' : undefined);
    if (typeof run !== 'string') actions.showRun(run);
  };
  return (
    <button type="button" class={isLink ? 'link' : undefined} onClick={open}>
      {text ?? children}
    </button>
  );
}
