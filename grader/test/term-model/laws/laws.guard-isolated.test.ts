/** The laws that judge the private folder. */
import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { canvasTerms, laterUploadIsAsked } from './after-the-end.ts';
import {
  favorNeverHurts,
  favors,
  intrusions,
  noOrderDecides,
  repeatingChangesNothing,
  studentsAreIsolated,
} from './comparisons.ts';
import { lawsAbout } from './law.ts';
import { nothingVanishes } from './nothing-vanishes.ts';
import { decidedStaysSo, OPEN_KINDS, openItems } from './open-items.ts';
import { saysWhatItDid } from './says-what-it-did.ts';
import { arrangements, MISHAPS, terms } from './terms.ts';
import { moodleTerms, twoSourcesAgree } from './two-sources.ts';

afterAll(() => {
  vi.useRealTimers();
});

const law = lawsAbout(terms, 16, ['github', 'canvas', 'moodle', 'extension', 'resit', 'merge']);
const none = fc.constant(undefined);
const GROUP_UPLOADS = ['canvas', 'moodle'].flatMap((platform) => [
  `${platform} with group uploads`,
  `${platform} with partners' uploads`,
]);

law('nothing vanishes', none, (term, _, reach) => nothingVanishes(term, reach), [
  ...['counts', 'counts in a resit', 'replaced by later work', 'replaced by better work', 'held back'],
  ...['mark', 'points', 'failed oral exam', 'resit entered late', 'two times for a student'],
]);

law('repeating a command changes nothing', none, (term, _, reach) => repeatingChangesNothing(term, reach), [
  ...['repeated deadline', 'repeated oral', 'two labs'],
  ...GROUP_UPLOADS,
]);

law('no order and no id decides', arrangements, noOrderDecides, [
  'two times for a student',
  ...GROUP_UPLOADS,
]);

law('students are isolated', intrusions, studentsAreIsolated, ['sent by cyd', 'sent by dee', 'sent by eve']);

law('a favor never hurts', favors, favorNeverHurts, ['helpful extension', 'helpful resit', 'helpful points']);

law('a command says what it did', none, (term, _, reach) => saysWhatItDid(term, reach), [
  ...['full release', 'partial release', 'recorded row'],
  ...['deadline', 'score', 'lab grade', 'why not'].map((one) => `printed ${one}`),
  ...['confirm', 'enter choice', 'enter time', 'adjust'].map((one) => `settled by ${one}`),
]);

law(
  'what is passed, failed or ready for release stays so, however the open items end',
  openItems,
  decidedStaysSo,
  OPEN_KINDS.map((kind) => `open: ${kind}`),
);

lawsAbout(moodleTerms, 1, [])(
  'two sources must agree',
  fc.constantFrom(...MISHAPS),
  twoSourcesAgree,
  MISHAPS,
  fc.sample(moodleTerms, { numRuns: MISHAPS.length, seed: 1 }).map((term, i) => [term, MISHAPS[i]]),
);

lawsAbout(canvasTerms, 2, [])(
  'an upload that appears after the end has no time',
  fc.boolean(),
  laterUploadIsAsked,
  ['new upload', 'changed upload'],
  fc.sample(canvasTerms, { numRuns: 2, seed: 1 }).map((term, i) => [term, i === 0]),
);
