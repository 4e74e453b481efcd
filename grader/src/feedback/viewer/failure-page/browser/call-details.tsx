/** A failure without a simulation. There a step is a call of the check. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
import type { Frames } from '../../debugger/frames.ts';
import { Timeline } from './timeline.tsx';

interface CallProps {
  readonly debugging: Debugging;
  readonly step: number | undefined;
}

export function CallDetails({ debugging, step }: CallProps): JSX.Element {
  const calls = useCalls(debugging);
  const at = calls.findIndex((one) => one.step === step);
  return (
    <aside class="side" aria-label="Selected step">
      <h2 class="step-title">
        {at === calls.length - 1
          ? 'The last call of the check'
          : `An earlier call of the check (${at + 1} of ${calls.length})`}
      </h2>
      <DebuggerView debugging={debugging} />
    </aside>
  );
}

export function CallTimeline({
  debugging,
  step,
  onSelect,
}: CallProps & { readonly onSelect: (step: number) => void }): JSX.Element {
  const calls = useCalls(debugging);
  return <Timeline steps={calls} selected={calls.find((one) => one.step === step)} onSelect={onSelect} />;
}

/** The index of a step in the listed calls. Unknown unless they have one line for each step: a list may omit calls, or have notes. */
export function lineOfCall(
  lines: readonly string[],
  { byStep }: Frames,
  step: number | undefined,
): number | undefined {
  const indexes = lines.flatMap((line, i) => (line.startsWith(' ') ? [] : i));
  const steps = [...byStep.keys()].sort((a, b) => a - b);
  return indexes.length === steps.length ? indexes[steps.indexOf(step ?? -1)] : undefined;
}

function useCalls({ frames: { byStep } }: Debugging): readonly { readonly step: number }[] {
  return useMemo(() => [...byStep.keys()].sort((a, b) => a - b).map((step) => ({ step })), [byStep]);
}
