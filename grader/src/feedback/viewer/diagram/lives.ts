import type { TraceStep } from 'harness/trace';

/** A segment of a node's line. */
export interface Life {
  readonly node: number;
  readonly x: number;
  readonly y1: number;
  readonly y2: number;
  readonly state: 'up' | 'down' | 'paused';
}

/** When each node was up, down and paused. `steps` are those of `events`. */
export function livesOf(
  events: readonly { readonly y: number }[],
  steps: readonly TraceStep[],
  columns: readonly { readonly node: number; readonly x: number }[],
  top: number,
  end: number,
): readonly Life[] {
  const lives: Life[] = [];
  for (const { node, x } of columns) {
    const first = steps.find((step) => step.node === node);
    // In a part of a run, nodes may be running from the beginning.
    let state: Life['state'] = first?.event.type === 'start' && first.event.again ? 'down' : 'up';
    let since = top;
    for (const [i, step] of steps.entries()) {
      const next: Life['state'] = step.node === node ? stateAfter(step, state) : state;
      if (next === state) continue;
      const y = events[i]?.y ?? since;
      lives.push({ node, x, y1: since, y2: y, state });
      [state, since] = [next, y];
    }
    lives.push({ node, x, y1: since, y2: end, state });
  }
  return lives;
}

function stateAfter({ event: { type } }: TraceStep, now: Life['state']): Life['state'] {
  if (type === 'crash') return 'down';
  if (type === 'pause') return 'paused';
  // A node that takes a step is up, even if its start is hidden.
  if (type === 'resume' || (type !== 'lose' && now === 'down')) return 'up';
  return now;
}
