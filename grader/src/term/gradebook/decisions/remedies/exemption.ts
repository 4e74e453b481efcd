/** The action that frees a student or group from a lab. */

import { record } from '../record.ts';
import { newRows, removals } from '../replace-rows.ts';
import { type Action, required, subjectsOf } from './action.ts';

const EXEMPTIONS = 'exemptions.csv';

export const EXEMPTION: Action = {
  scope: 'work',
  fields: ['reason'],
  label: 'Exempt from the lab',
  command: ['enter', 'exemption'],
  apply: (book, step, author) => {
    const { lab } = step;
    const { logins } = subjectsOf(book, step);
    const own = book.exemptions.filter((row) => row.lab === lab && logins.includes(row.login));
    const lacking = logins.filter((login) => !own.some((row) => row.login === login));
    if (step.values.remove) return record(book, removals(book, EXEMPTIONS, own, 'Removed'), author);
    const rows = lacking.map((login) => ({ lab, login, reason: required(step, 'reason') }));
    return record(book, newRows(EXEMPTIONS, rows), author);
  },
};
