// @module-tag firefox
import { firefox } from './in-browser.ts';
import { comparisonsIn, withLines, withoutPlaces } from './same-verdicts.ts';
import { HANG, MISTAKES, reference, wrongSolutions } from './submissions.ts';

const compare = comparisonsIn(firefox);

compare(Object.values(MISTAKES), withLines);
compare([HANG], withoutPlaces);
compare([reference(4), ...wrongSolutions(4)], withLines);
