import { chromium } from './in-browser.ts';
import { comparisonsIn, whole } from './same-verdicts.ts';
import { MISTAKES, reference, wrongSolutions } from './submissions.ts';

const compare = comparisonsIn(chromium);

compare(
  [reference(1), { ...wrongSolutions(4)[0], only: 'stage6' }, MISTAKES.error, MISTAKES.rejection],
  whole,
);
