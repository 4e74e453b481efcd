import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ACTIONS } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { missingFields } from '../../src/term/gradebook/decisions/remedies/offers.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { scratchFolder } from '../scratch-folder.ts';
import {
  CASES,
  findingsIn,
  KINDS_WITH_REMEDIES,
  NOW,
  offersOf,
  TYPED,
  termIn,
  termWith,
  VARIANTS,
} from './cases.ts';
import { Desk } from './desk.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const tablesIn = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => /\.csv/.test(name))
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

function copyOf(folder: string): string {
  const copy = scratchFolder();
  cpSync(folder, copy, { recursive: true, preserveTimestamps: true });
  return copy;
}

function formOf(offer) {
  const { type, lab, name, values, label, basis = '' } = offer;
  const typed = Object.fromEntries(missingFields(offer).map((field) => [field, TYPED[field]]));
  const filled = Object.entries({ ...values, ...typed }).filter(([, text]) => text);
  return { action: type, lab, owner: name, label, basis, ...Object.fromEntries(filled) };
}

/** As git's union merge leaves tables that only grew. */
function merged(own: string, other: string): string {
  const folder = copyOf(own);
  for (const [name, text] of Object.entries(tablesIn(other))) {
    const lines = existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8').split('\n') : [];
    writeFileSync(
      join(folder, name),
      `${[...new Set([...lines, ...text.split('\n')])].filter(Boolean).join('\n')}\n`,
    );
  }
  return folder;
}

/** The buttons that take something back on the served pages of the students, and on the first page. */
function takeBackForms(folder: string) {
  const term = termIn(folder);
  const site = siteOf(term, '{}', { isServed: true });
  return ['index.html', ...term.book.students.map(({ login }) => `students/${login}.html`)]
    .flatMap(
      (path) =>
        site
          .get(path)()
          .match(/<form class="remedy".*?<\/form>/gs) ?? [],
    )
    .map((form) =>
      Object.fromEntries(
        [...form.matchAll(/type="hidden" name="(\w+)" value="(.*?)"/g)].map((match) => match.slice(1)),
      ),
    )
    .filter(({ label }) => /^(Take back|Restore)/.test(label));
}

const keysIn = (folder: string) => findingsIn(folder).map(({ key }) => key);

describe.each([...KINDS_WITH_REMEDIES, ...Object.keys(VARIANTS)])('the buttons of the case %s', (kind) => {
  it('refuse or bring up each other, and can be taken back after a restart', () => {
    const base = termWith(CASES[kind]);
    const open = keysIn(base);
    const pressed = offersOf(findingsIn(base, kind)[0])
      // Grading decides nothing, and a release is final.
      .filter(({ type }) => ACTIONS[type].apply !== undefined && type !== 'release')
      .map((offer) => {
        const folder = copyOf(base);
        new Desk(folder, 'first').send(formOf(offer));
        return { offer, folder, tables: tablesIn(folder) };
      });
    for (const first of pressed)
      for (const second of pressed.filter((one) => one !== first)) {
        const pair = `${first.offer.label}, then ${second.offer.label}`;
        // Misconduct is decided for each side.
        if (first.offer.type === 'misconduct' && second.offer.type === 'misconduct') {
          expect(new Desk(copyOf(first.folder)).send(formOf(second.offer)).last.change, pair).toBeDefined();
          continue;
        }
        expect(() => new Desk(first.folder, 'second').send(formOf(second.offer)), pair).toThrow(
          'out of date',
        );
        expect(tablesIn(first.folder), pair).toEqual(first.tables);
        // Git itself stops at a file that each side has renamed.
        if (kind !== 'unread-file')
          expect(findingsIn(merged(first.folder, second.folder), 'double-decision'), pair).not.toEqual([]);
      }
    for (const { offer, folder } of pressed) {
      const known = termIn(base).book.decisions;
      const { decisions } = termIn(folder).book;
      const form = takeBackForms(folder).find(({ id }) => !known.withId(id) && decisions.withId(id).key);
      expect(form, offer.label).toBeDefined();
      new Desk(folder, 'later').send({ lab: '', owner: '', ...form });
      expect(keysIn(folder), offer.label).toEqual(open);
    }
  });
});
