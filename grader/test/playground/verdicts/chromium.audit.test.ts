import { chromium } from './in-browser.ts';
import { comparisonsIn, whole, withoutPlaces } from './same-verdicts.ts';
import { HANG, MISTAKES, reference, wrongSolutions } from './submissions.ts';

const compare = comparisonsIn(chromium);

compare(Object.values(MISTAKES), whole);
compare([HANG], withoutPlaces);
for (const number of [1, 3, 4, 5, 6, 7]) compare([reference(number), ...wrongSolutions(number)], whole);
