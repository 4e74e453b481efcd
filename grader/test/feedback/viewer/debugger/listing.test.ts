import { expect, it } from 'vitest';
import { framesOf, openingVisit } from '../../../../src/feedback/viewer/debugger/frames.ts';
import { listingOf } from '../../../../src/feedback/viewer/debugger/listing.ts';
import { FILES, RECORDING, visit } from '../recording.ts';

const source = `f(list) {
  list.forEach((n) => {
    if (n > 1)
      this.big = n;
    if (n > 5)
      this.huge = n;
  });
}`;
const call = { step: 1, name: 'f', path: 'a.ts' };
const callback = { ...call, line: 2, endLine: 7, caller: 0 };
const recording = {
  calls: [{ ...call, line: 1, endLine: 8 }, callback, callback],
  visits: [{ ...visit(0, 2), endLine: 7 }, visit(1, 3), visit(1, 5), visit(2, 3), visit(2, 4), visit(2, 5)],
  chain: [],
};

function linesAt(selected: number) {
  const frame = framesOf(recording, { 'a.ts': source }).byVisit.get(selected)!;
  return listingOf(frame, selected, recording, source).flatMap(({ lines }) => lines);
}

it('shows a callback inside its function, without the lines that it skipped', () => {
  const ran = linesAt(4).filter(({ hasRun }) => hasRun);
  expect(ran.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 7]);
});

it('shows the visits of the selected pass, and marks a line that ran only in another', () => {
  const shownAt = (selected: number) =>
    linesAt(selected)
      .slice(2, 5)
      .map(({ statements }) => statements.at(-1)!)
      .map(({ shown, isInOtherPass }) => (isInOtherPass ? 'other' : shown));
  expect(shownAt(2)).toEqual([1, 'other', 2]);
  expect(shownAt(3)).toEqual([3, 4, 5]);
});

it('opens a step at its line of the chain, or else at the call in which most lines ran', () => {
  expect(openingVisit(11, framesOf(RECORDING, FILES))).toBe(8);
  expect(openingVisit(11, framesOf({ ...RECORDING, chain: [] }, FILES))).toBe(6);
  expect(openingVisit(11, framesOf(RECORDING, {}))).toBeUndefined();
});
