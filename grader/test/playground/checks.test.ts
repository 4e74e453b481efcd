import { expect, it } from 'vitest';
import { CheckerError } from '../../src/playground/checking/checked.ts';
import { Checks } from '../../src/playground/page/parts/checks.ts';

/** Checks whose requests the test ends by hand. */
function checksByHand() {
  const requests = [];
  const checker = {
    check: (_files, _options, onEvent, signal) =>
      new Promise((_resolve, reject) => requests.push({ onEvent, signal, reject })),
    runOf: async () => undefined,
  };
  return { requests, checks: new Checks(checker, { files: [], during: (run) => run() }, () => {}) };
}

it("shows the checker's message if its worker hangs", async () => {
  const { requests, checks } = checksByHand();
  const started = checks.start('stage1');
  requests[0].reject(new CheckerError("The check didn't respond."));
  await started;
  expect(checks.state).toEqual({ type: 'broken', message: "The check didn't respond." });
});

it('ignores all that a replaced check still reports', async () => {
  const { requests, checks } = checksByHand();
  const replaced = checks.start('stage1');
  void checks.start('stage2');
  const [first, second] = requests;
  second.onEvent({ type: 'planned', checks: 3 });
  first.onEvent({ type: 'planned', checks: 9 });
  first.reject(first.signal.reason);
  await replaced;
  expect(first.signal.aborted).toBe(true);
  expect(checks.state).toMatchObject({ type: 'running', only: 'stage2', planned: 3 });
});
