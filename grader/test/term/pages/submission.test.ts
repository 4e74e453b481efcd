import { expect, it } from 'vitest';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { siteOf } from '../../../src/term/pages/site.ts';
import { folderWith, ROSTER, resultFiles, resultOf } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';

it('draws the picture of a failed run', () => {
  const at = '2020-01-20T10:00:00Z';
  const step = { step: 1, time: 5, node: 0, event: { type: 'timer', name: 't' }, effects: [], clock: [1] };
  const run = {
    steps: 1,
    trace: { schema: 'trace/1', nodes: [0], length: 1, steps: [step] },
    evidence: { steps: [{ step: 1, role: 'harm' }] },
  };
  const [passed, failed] = resultOf({ at }).checks;
  const checks = [passed, { ...failed, failure: { ...failed.failure, run } }];
  const folder = folderWith({ 'roster.csv': ROSTER, ...resultFiles({ at, more: { checks } }) });
  const site = siteOf(termOf(readBook(folder, course2020)), POLICY_2020);
  expect(site.get('submissions/lab3-ada.html')()).toMatch(/<svg[^>]*class="picture/);
});
