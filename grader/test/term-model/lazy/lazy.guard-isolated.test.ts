/** Laws 7 to 18, which compare the private folder with the world. */
import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { lawsAbout } from '../laws/law.ts';
import { assisted } from './assistant.ts';
import { betterWorkNeverHurts } from './better-work.ts';
import { cronTerms, LAST_CHANCES, MOVED_GROUP_LAB } from './cron/terms.ts';
import { checkNoDecisions, checkPublished } from './next-step.ts';
import { observer } from './observer.ts';
import {
  BEST_OF_ITS_LAB,
  EXTENSION_AFTER_RELEASE,
  FORGOTTEN,
  PAIRS,
  RARE_TERMS,
  RESIT_OF_PASS_FAIL,
  TWO_REPAIRS,
} from './rare-terms.ts';
import { diligentTerms, lazyTerms, ordinary } from './terms.ts';
import { ACTIONS, mistakes, undoRestores } from './undo.ts';

afterAll(() => {
  vi.useRealTimers();
});

const law = lawsAbout(lazyTerms, 8, ['github', 'canvas', 'moodle', 'two labs']);
const none = fc.constant(undefined);

law(
  'final is true, nobody is forgotten, advice never hurts, and the next step leads to the end',
  none,
  (term, _, reach) => assisted(term, checkPublished, observer(reach)),
  [
    ...['extension', 'resit', 'points', 'checks', 'starter', 'tool', 'outage'],
    ...['not final', 'final with late work', 'final with the safety limit'],
    ...['answered request', 'decided suspicion', 'absent from the exam', 'absent from the oral exam'],
    ...['left without a login', 'days without a repository', 'access to the old group'],
    ...['merge', 'going back'].flatMap((one) => [`gain from ${one}`, `decision after ${one}`]),
  ],
  Object.values({ ...RARE_TERMS, ...FORGOTTEN, ...PAIRS }).map((term) => [term, undefined]),
);

lawsAbout(diligentTerms, 2, ['two labs'])(
  'no surprise',
  none,
  (term, _, reach) => assisted(term, checkPublished, observer(reach)),
  [
    ...['deadline', 'late push'].flatMap((one) => [`passes after the ${one}`, `fails after the ${one}`]),
    ...['named cost', 'paid with points', 'missing approval'],
  ],
  [TWO_REPAIRS, EXTENSION_AFTER_RELEASE].map((term) => [term, undefined]),
);

lawsAbout(cronTerms, 1, [])(
  'students and staff are notified in time',
  none,
  (term, _, reach) => assisted(term, checkPublished, observer(reach)),
  [
    ...['verdict', 'score', 'deadline', 'hold', 'last chance'].map((one) => `heard of a ${one}`),
    ...['needed points', 'time is over', 'mailed last chance', 'mailed hold', 'confirmed failure'],
    ...['failed run', 'weekly reminder', 'repeated after a kill'],
  ],
  [LAST_CHANCES, MOVED_GROUP_LAB].map((term) => [term, undefined]),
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
      observer(reach),
    ),
  ['improvement on a slip day', 'final download'],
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
