import type { TraceStep } from 'harness/trace';

/** A segment of a node's line. */
export interface Life {
  readonly node: number;
  readonly x: number;
  readonly y1: number;
  readonly y2: number;
  readonly state: 'up' | 'down' | 'paused';
}

/** When each node was up, down and paused. Steps that aren't drawn count too. */
export function livesOf(
  steps: readonly TraceStep[],
  yOf: (step: number) => number,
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
    for (const step of steps) {
      const next: Life['state'] = step.node === node ? stateAfter(step, state) : state;
      if (next === state) continue;
      const y = yOf(step.step);
      lives.push({ node, x, y1: since, y2: y, state });
      [state, since] = [next, y];
    }
    lives.push({ node, x, y1: since, y2: end, state });
  }
  return lives.filter(({ y1, y2 }) => y1 < y2);
}

function stateAfter({ event: { type } }: TraceStep, now: Life['state']): Life['state'] {
  if (type === 'crash') return 'down';
  if (type === 'pause') return 'paused';
  // A node that takes a step is up, even if its start is hidden.
  if (type === 'resume' || (type !== 'lose' && now === 'down')) return 'up';
  return now;
}
