import { StateRecorder } from 'harness/runtime';
import { branchOf, type ShownState, type States, type Trace, type Tree } from 'harness/trace';

/** The fields that the correct run of a lab publishes. A step of its trace has them only if they changed. */
export function exampleStates({ nodes, steps }: Trace): States {
  const recorder = new StateRecorder();
  const fields = new Map<number | undefined, Tree>();
  // A node that is yet to start isn't down, but one that never starts is.
  const up = new Set(steps.filter(({ event }) => event.type === 'start').map(({ node }) => node));
  const read = (id: number): ShownState => ({
    name: `node ${id}`,
    ...(up.has(id) ? { fields: fields.get(id) } : { status: 'down' }),
  });
  for (const { step, node, event, details } of steps) {
    if (event.type === 'start') up.add(node);
    if (event.type === 'crash') up.delete(node);
    if (details?.state) fields.set(node, branchOf(Object.entries(details.state)));
    recorder.add(step, nodes, read);
  }
  return recorder.states;
}
