import { expect, it } from 'vitest';
import { lineOfCall } from '../../../src/feedback/viewer/failure-page/browser/call-details.tsx';

const LINES = [
  'const detector = new Detector()',
  'detector.timeout()',
  '  observer.onSuspect(1)',
  'detector.stop()',
];
const framesAt = (...steps) => ({ byStep: new Map(steps.map((step) => [step, []])) });

it('finds the line of each call, whichever number the first step has', () => {
  expect([2, 3, 4].map((step) => lineOfCall(LINES, framesAt(4, 2, 3), step))).toEqual([0, 1, 3]);
});

it('finds no line if the list has other calls than the recording', () => {
  expect(lineOfCall(LINES, framesAt(2, 3, 4, 5), 3)).toBeUndefined();
});
