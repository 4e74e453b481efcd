/** The controls of every view that has steps: previous, play and next, their keys, and a map of the steps. */
import type { TraceStep } from 'harness/trace';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useStepKeys } from './step-keys.ts';

/** A call of a check has no event. */
type Step = Pick<TraceStep, 'step'> & Partial<Pick<TraceStep, 'event'>>;

interface TimelineProps {
  /** In ascending order. */
  readonly steps: readonly Step[];
  /** If a filter hides it, it is not among `steps`. */
  readonly selected: Step | undefined;
  readonly wrong?: number | undefined;
  readonly onSelect: (step: number) => void;
  /** Selects the next step that contains the text, and says if there is one. Without it, there is no search field. */
  readonly onFind?: (text: string) => boolean;
  /** Continues a run that goes on after the last of `steps`. */
  readonly onContinue?: (() => void) | undefined;
}

/** The most parts of the track. Each one stands for the same number of steps. */
const MAX_PARTS = 120;
const PLAY_MS = 900;

export function Timeline({
  steps,
  selected,
  wrong,
  onSelect,
  onFind,
  onContinue,
}: TimelineProps): JSX.Element {
  const [isPlaying, setPlaying] = useState(false);
  const [hasNoMatch, setNoMatch] = useState(false);
  const isMovedByPlay = useRef(false);
  const field = useRef<HTMLInputElement>(null);
  const now = selected?.step ?? -1;
  const at = steps.findLastIndex(({ step }) => step <= now);
  const earlier = steps.findLast(({ step }) => step < now);
  const later = steps[at + 1];
  const advance = later ? () => onSelect(later.step) : onContinue;
  // A step can also be selected elsewhere on the page, which pauses too.
  useLayoutEffect(() => {
    if (!isMovedByPlay.current) setPlaying(false);
    isMovedByPlay.current = false;
    setNoMatch(false);
  }, [now]);
  useLayoutEffect(() => {
    if (!isPlaying) return undefined;
    if (advance === undefined) return setPlaying(false);
    const timer = setTimeout(() => {
      isMovedByPlay.current = true;
      advance();
    }, PLAY_MS);
    return () => clearTimeout(timer);
  });
  const play = (): void => {
    isMovedByPlay.current = !isPlaying && advance === undefined;
    if (isMovedByPlay.current && steps[0]) onSelect(steps[0].step);
    setPlaying(!isPlaying);
  };
  // Stepping by hand pauses.
  const go = (step: number | undefined): void => {
    setPlaying(false);
    if (step !== undefined) onSelect(step);
  };
  const previous = (): void => go(earlier?.step);
  const next = (): void => {
    setPlaying(false);
    advance?.();
  };
  useStepKeys({
    ArrowRight: next,
    ArrowDown: next,
    PageDown: next,
    ' ': next,
    ArrowLeft: previous,
    ArrowUp: previous,
    PageUp: previous,
    Home: () => go(steps[0]?.step),
    End: () => go(steps.at(-1)?.step),
    c: () => go(selected?.event?.type === 'deliver' ? selected.event.send : undefined),
    w: () => go(wrong),
    ...(onFind && {
      '/': () => {
        field.current?.focus();
        field.current?.select();
      },
    }),
  });
  const parts = useMemo(() => partsOf(steps, wrong), [steps, wrong]);
  // Not `disabled`, which would take the focus from a button at the end of the run.
  return (
    <footer class="timeline">
      <button type="button" aria-label="Previous step" aria-disabled={!earlier} onClick={previous}>
        ←
      </button>
      <button type="button" aria-label={isPlaying ? 'Pause' : 'Play'} onClick={play}>
        {isPlaying ? '⏸' : '▶'}
      </button>
      <button type="button" aria-label="Next step" aria-disabled={!advance} onClick={next}>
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
          onInput={(event) => go(steps[Number(event.currentTarget.value)]?.step)}
        />
      </div>
      <strong>{`${(at + 1).toLocaleString('en-US')} of ${steps.length.toLocaleString('en-US')}`}</strong>
      <span class="keys">
        <kbd>←</kbd> <kbd>→</kbd> step{' '}
        {selected?.event && (
          <>
            <kbd>c</kbd> cause{' '}
          </>
        )}
        {wrong === undefined ? null : (
          <>
            <kbd>w</kbd> wrong step
          </>
        )}
      </span>
      {hasNoMatch && (
        <strong class="bad" role="alert">
          No match
        </strong>
      )}
      {onFind && (
        <input
          ref={field}
          type="search"
          class="find"
          aria-label="Find a step"
          placeholder="Find ( / )"
          onInput={() => setNoMatch(false)}
          onKeyDown={({ key, isComposing, currentTarget }) => {
            if (isComposing || (key !== 'Enter' && key !== 'Escape')) return;
            if (key === 'Enter' && currentTarget.value !== '') setNoMatch(!onFind(currentTarget.value));
            currentTarget.blur();
          }}
        />
      )}
    </footer>
  );
}

/** The class of each part of the track. */
function partsOf(steps: readonly Step[], wrong: number | undefined): readonly string[] {
  const size = Math.max(1, steps.length / MAX_PARTS);
  return Array.from({ length: Math.ceil(steps.length / size) }, (_, i) => {
    const held = steps.slice(Math.floor(i * size), Math.floor((i + 1) * size));
    if (held.some(({ step }) => step === wrong)) return 'wrong';
    return held.some(({ event }) => event && ['crash', 'network', 'lose'].includes(event.type))
      ? 'fault'
      : '';
  });
}
