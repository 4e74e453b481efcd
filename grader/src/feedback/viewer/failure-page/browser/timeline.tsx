import type { TraceStep } from 'harness/trace';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';

interface TimelineProps {
  readonly steps: readonly TraceStep[];
  readonly selected: TraceStep | undefined;
  readonly wrong: number | undefined;
  readonly onSelect: (step: number) => void;
  /** Selects the next step that contains the text. */
  readonly onFind: (text: string) => void;
}

/** The most parts of the track. Each one stands for the same number of steps. */
const MAX_PARTS = 120;
const PLAY_MS = 900;

/** Buttons to play a run and to go from step to step, and a map of the whole run. */
export function Timeline({ steps, selected, wrong, onSelect, onFind }: TimelineProps): JSX.Element {
  const [isPlaying, setPlaying] = useState(false);
  const at = selected === undefined ? -1 : steps.indexOf(selected);
  const go = (index: number) => {
    const step = steps[Math.max(0, Math.min(steps.length - 1, index))];
    if (step !== undefined) onSelect(step.step);
  };
  useEffect(() => {
    if (!isPlaying) return undefined;
    if (at >= steps.length - 1) return setPlaying(false);
    const timer = setTimeout(() => go(at + 1), PLAY_MS);
    return () => clearTimeout(timer);
  });
  const parts = useMemo(() => {
    const size = Math.max(1, steps.length / MAX_PARTS);
    return Array.from({ length: Math.ceil(steps.length / size) }, (_, i) => {
      const held = steps.slice(Math.floor(i * size), Math.floor((i + 1) * size));
      if (held.some(({ step }) => step === wrong)) return 'wrong';
      return held.some(({ event }) => ['crash', 'network', 'lose'].includes(event.type)) ? 'fault' : '';
    });
  }, [steps, wrong]);
  return (
    <footer class="timeline">
      <button type="button" aria-label="Previous step" disabled={at <= 0} onClick={() => go(at - 1)}>
        ←
      </button>
      <button
        type="button"
        aria-label={isPlaying ? 'Pause' : 'Play'}
        onClick={() => {
          if (!isPlaying && at >= steps.length - 1) go(0);
          setPlaying(!isPlaying);
        }}
      >
        {isPlaying ? '⏸' : '▶'}
      </button>
      <button
        type="button"
        aria-label="Next step"
        disabled={at >= steps.length - 1}
        onClick={() => go(at + 1)}
      >
        →
      </button>
      <div class="track">
        {parts.map((kind, i) => (
          <span key={i} class={kind} />
        ))}
        {at < 0 ? null : <b style={{ left: `${((at + 0.5) / steps.length) * 100}%` }} />}
        <input
          type="range"
          aria-label="Step"
          aria-valuetext={selected === undefined ? 'none' : `step ${selected.step}`}
          min={0}
          max={steps.length - 1}
          value={Math.max(0, at)}
          onInput={(event) => go(Number(event.currentTarget.value))}
        />
      </div>
      <strong>{`${(at + 1).toLocaleString('en-US')} of ${steps.length.toLocaleString('en-US')}`}</strong>
      <span class="keys">
        <kbd>←</kbd> <kbd>→</kbd> step <kbd>c</kbd> cause{' '}
        {wrong === undefined ? null : (
          <>
            <kbd>w</kbd> wrong step
          </>
        )}
      </span>
      <input
        type="search"
        class="find"
        aria-label="Find a step"
        placeholder="Find ( / )"
        onKeyDown={(event) => event.key === 'Enter' && onFind(event.currentTarget.value)}
      />
    </footer>
  );
}
