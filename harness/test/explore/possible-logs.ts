import { expect } from 'vitest';
import { explore } from '../../src/explore/explore.ts';
import type { Exploration } from '../../src/explore/stage.ts';
import { observer } from '../../src/explore/worlds/observer.ts';
import type { Step } from '../../src/explore/worlds/step.ts';
import { type Message, Node, type NodeId } from '../../src/node/node.ts';

export const unordered = { kind: 'unordered', duplicates: false } as const;

/** Explores all runs and returns the distinct logs that an observer can write, sorted. */
export function possibleLogs(
  setup: Pick<Exploration, 'nodes' | 'make'> & Partial<Exploration>,
  entriesOf: (step: Step) => readonly string[],
): readonly string[] {
  const logs = new Set<string>();
  const log = observer<readonly string[]>('log', [], (before, step) => [...before, ...entriesOf(step)]);
  const collect = {
    name: 'collects',
    holds: (world: { observed(name: string): unknown }) =>
      logs.add((world.observed('log') as string[]).join(' ')) !== undefined,
  };
  const result = explore({ network: unordered, ...setup, observers: [log], invariants: [collect] });
  expect(result).toMatchObject({ verdict: 'pass', ended: 'exhausted' });
  return [...logs].sort();
}

/** Node 0 sends letters to node 1, which appends them to its text. */
export class Letters extends Node {
  text = '';
  constructor(
    env: Node['env'],
    readonly letters: string,
  ) {
    super(env);
  }
  override onStart() {
    if (this.env.id !== 0) return;
    for (const letter of this.letters) this.env.send(1, { type: 'letter', letter });
  }
  override onMessage(_: NodeId, { letter }: Message) {
    this.text += String(letter);
  }
  inspect() {
    return this.text;
  }
}
