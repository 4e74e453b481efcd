import { expect, it } from 'vitest';
import { formatSearch } from '../../../../src/feedback/viewer/stepper/search-text.ts';

it.each([
  [
    { ended: 'found', states: 1853, steps: 1 },
    'Found the nearest violation, 1 step later (1,853 states searched).',
  ],
  [
    { ended: 'exhausted', states: 1, steps: 0, maxTimers: 0, maxCrashes: 1 },
    'Found no violation from here with no timers and at most 1 crash (1 state searched). The search can’t see state in closures.',
  ],
  [
    { ended: undefined, states: 500, steps: 2, maxCrashes: 2 },
    'Searching: no violation within 2 steps from here, with any number of timers and at most 2 crashes (500 states searched).',
  ],
] as const)('describes the search %o', (report, text) => {
  expect(formatSearch(report, false)).toBe(text);
});
