/** Laws 7 to 10, which compare the private folder with the world. */
import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { lawsAbout } from '../laws/law.ts';
import type { Reach } from '../laws/reach.ts';
import { type Assistant, assisted } from './assistant.ts';
import { betterWorkNeverHurts } from './better-work.ts';
import { checkFinalGrades } from './final-is-true.ts';
import { checkNoDecisions, checkNothingIsEarly, checkPublished } from './next-step.ts';
import { BEST_OF_ITS_LAB, RARE_TERMS, RESIT_OF_PASS_FAIL } from './rare-terms.ts';
import { lazyTerms, ordinary } from './terms.ts';
import { ACTIONS, mistakes, undoRestores } from './undo.ts';

afterAll(() => {
  vi.useRealTimers();
});

const law = lawsAbout(lazyTerms, 8, ['github', 'canvas', 'moodle', 'two labs']);
const none = fc.constant(undefined);
const checkReport = (reach: Reach) => (assistant: Assistant) => {
  checkFinalGrades(assistant, reach);
  checkNothingIsEarly(assistant);
};

law(
  'final is true, and the next step leads to the end',
  none,
  (term, _, reach) => assisted(term, checkPublished, checkReport(reach)),
  [
    ...['extension', 'resit', 'points', 'checks', 'starter', 'tool', 'outage'],
    ...['not final', 'final with late work'],
  ],
  Object.values(RARE_TERMS).map((term) => [term, undefined]),
);

law(
  'an ordinary term needs no decision',
  none,
  (term, _, reach) =>
    assisted(
      ordinary(term),
      (assistant) => {
        checkPublished(assistant);
        checkNoDecisions(assistant, reach);
      },
      checkReport(reach),
    ),
  ['improvement on a slip day', 'confirmed download'],
);

law(
  'better work never hurts',
  fc.nat(5),
  betterWorkNeverHurts,
  ['resit', 'better grade'],
  [
    [RESIT_OF_PASS_FAIL, 0],
    [BEST_OF_ITS_LAB, 0],
  ],
);

law(
  'undo restores the grade',
  mistakes,
  undoRestores,
  ['undone while grading', ...ACTIONS.map((one) => `undone ${one}`)],
  [
    [
      RARE_TERMS['better work after a choice'],
      ACTIONS.map((action) => ({ action, code: 5, day: 6, isUndoneWhileGrading: true })),
    ],
  ],
);
