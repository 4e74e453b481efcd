import { expect, it } from 'vitest';
import { CallLog } from '../../../harness/src/checks/call-log.ts';
import { enterRun, leaveRun, PLAIN } from '../../../harness/src/checks/current-run.ts';
import { setRegistrar } from '../../../harness/src/checks/lab-test.ts';
import { MonLeaderDetector } from '../solution/mon-leader-detector.ts';

const bodies = new Map();
setRegistrar((id, body) => bodies.set(id, body));
await import('../../../labs/lab3-failure-detector/checks/leader-detector.check.ts');

it.each([
  ['changes-notified', 1, 'suspect(2)'],
  ['changes-notified', 0, 'suspect(1)'],
  ['changes-notified', -1, 'suspect(2)'],
  ['no-change-no-call', 2, 'suspect(3)'],
])('%s ends with the call that does not announce %i', (id, lost, wrongCall) => {
  let lastCall = '';
  function Forgetful(ids: number[]) {
    const detector = new MonLeaderDetector(ids);
    const logged =
      (method) =>
      (...args) => {
        lastCall = `${method}(${args})`;
        return detector[method](...args);
      };
    return {
      leader: logged('leader'),
      suspect: logged('suspect'),
      restore: logged('restore'),
      subscribe: (observer) =>
        detector.subscribe({ onTrust: (leader) => leader === lost || observer.onTrust(leader) }),
    };
  }
  enterRun({ ...PLAIN, log: new CallLog(), makeSubmission: () => ({}) });
  try {
    expect(() => bodies.get(id)({ MonLeaderDetector: Forgetful })).toThrow(/notifi/);
  } finally {
    leaveRun();
  }
  expect(lastCall).toBe(wrongCall);
});
