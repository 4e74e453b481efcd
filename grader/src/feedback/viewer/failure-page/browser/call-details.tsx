import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { DebuggerView, type Debugging } from '../../debugger/debugger-view.tsx';
import { Timeline } from './timeline.tsx';

interface CallProps {
  readonly debugging: Debugging;
  readonly step: number;
  readonly onSelect: (step: number) => void;
}

/** The debugger of a failure without a simulation. There a step is a call of the check. */
export function CallDetails({ debugging, step, onSelect }: CallProps): JSX.Element {
  const { byStep } = debugging.frames;
  const events = useMemo(() => [...byStep.keys()].sort((a, b) => a - b).map((step) => ({ step })), [byStep]);
  const at = events.findIndex((one) => one.step === step);
  return (
    <aside class="side" aria-label="Selected step">
      <h2 class="step-title">
        {at === events.length - 1
          ? 'The last call of the check'
          : `An earlier call of the check (${at + 1} of ${events.length})`}
      </h2>
      <DebuggerView debugging={debugging} />
      <Timeline steps={events} selected={events[at]} onSelect={onSelect} />
    </aside>
  );
}
