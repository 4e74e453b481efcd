import fc from 'fast-check';
import { expect, it } from 'vitest';
import { withMissed } from '../../src/evidence/missed.ts';

const move = fc.record({
  to: fc.constantFrom(1, 2, 3),
  message: fc.record({ type: fc.constantFrom('ping', 'result', 'beat'), round: fc.nat(1) }),
  isLost: fc.boolean(),
  cause: fc.constantFrom('timer', 'scenario'),
});

/** Node 0 sends. Node 1 is up in the end, node 2 has crashed, and node 3 never starts. */
function stepsOf(moves) {
  const steps = [];
  const add = (node, event, effects = []) => steps.push({ step: steps.length + 1, node, event, effects });
  for (const node of [0, 1, 2]) add(node, { type: 'start', again: false });
  for (const { to, message, isLost, cause } of moves) {
    const fate = to === 3 ? 'down' : isLost ? 'lost' : 'sent';
    const send = add(0, { type: cause, name: 'tick' }, [{ type: 'send', to, message, fate }]);
    if (fate === 'sent') add(to, { type: 'deliver', from: 0, message, send });
  }
  add(2, { type: 'crash', lost: [] });
  return steps;
}

it('marks a lost message that a running node never got, if possible of a type that it never got again', () => {
  fc.assert(
    fc.property(fc.array(move, { maxLength: 20, size: 'max' }), (moves) => {
      const steps = stepsOf(moves);
      const got = steps.filter(({ node, event }) => node === 1 && event.type === 'deliver');
      const isRoutine = ({ step, event, effects: [{ message }] }) =>
        event.type === 'timer' && steps.slice(step).some((one) => one.event.message?.type === message.type);
      const missed = steps
        .filter(({ effects: [one] }) => one?.to === 1 && one.message.type !== 'beat')
        .filter((one) => !isRoutine(one))
        .map(({ step, effects: [{ message }] }) => ({ step, ...message }))
        .filter(
          ({ type, round }) =>
            !got.some(({ event: { message } }) => message.type === type && message.round === round),
        );
      const forGood = missed.filter(
        ({ step, type }) => !got.some((one) => one.step > step && one.event.message.type === type),
      );
      const [first, ...added] = withMissed([{ step: 1, role: 'progress' }], steps, ['beat']);
      const allowed = (forGood.length > 0 ? forGood : missed).map(({ step }) => [
        { step, role: 'context', missed: 0 },
      ]);
      expect(first).toEqual({ step: 1, role: 'progress' });
      expect(allowed.length > 0 ? allowed : [[]]).toContainEqual(added);
    }),
    { seed: 1, numRuns: 200 },
  );
});
