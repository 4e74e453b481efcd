/** Whatever the order, copies and repeats of downloads, a released score is that of the clean input, or a person was asked. */
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../gradebook/folders.ts';
import { DownloadTerm, worksheet, zip } from '../download-term.ts';

afterEach(() => vi.useRealTimers());

const PEOPLE = [
  { login: 'ada', name: 'Ada Alder', id: 11 },
  { login: 'bo', name: 'Bo Birch', id: 22 },
  { login: 'cy', name: 'Cy Cedar', id: 33 },
];
/** The deadline is the end of day 6, and the slip days end with day 8. Work comes at 10, and downloads are made at 12. */
const LAST_DAY = 12;
const time = (day: number, hour: number) => `2020-02-${String(day).padStart(2, '0')} ${hour}:00`;

const NESTINGS = [
  (code) => ({ 'a.ts': code }),
  (code) => ({ 'work.zip': zip({ 'a.ts': code }) }),
  (code) => ({ 'my.zip': zip({ 'repo/src/a.ts': code }) }),
  (code) => ({ 'outer.zip': zip({ 'inner.zip': zip({ 'a.ts': code }) }) }),
];

/** What a platform has on a day: each student's last upload. Later uploads are better, so none needs a choice. */
function downloadOf(platform: string, days: number[][], { day, nesting, lacking, isZipped, hasTimes }) {
  const last = PEOPLE.flatMap((one, i) => {
    const at = days[i].findLast((own) => own <= day);
    return at === undefined || one.login === lacking
      ? []
      : { ...one, at, nested: NESTINGS[(nesting + i) % NESTINGS.length] };
  });
  const files = last.flatMap(({ login, name, id, at, nested }) =>
    Object.entries(nested(String(40 + 4 * at))).map(([file, content]) => {
      const canvas = `${name.split(' ').reverse().join('').toLowerCase()}_${at > 6 ? 'LATE_' : ''}${id}_${100 * id + at}_`;
      const prefix = { canvas, moodle: `${name}_${id}_assignsubmission_file/`, folder: `${login}/` }[
        platform
      ];
      return [prefix + file, content];
    }),
  );
  const rows = PEOPLE.flatMap(({ login }, i) =>
    days[i].flatMap((at) => (at <= day ? `3,${login},${time(at, 10)}\n` : [])),
  );
  const times =
    platform === 'moodle'
      ? worksheet(...last.map(({ id, name, at }) => [id, name, '', time(at, 10)])).replace(
          new RegExp(`^.*,${lacking}@.*\n`, 'm'),
          '',
        )
      : `lab,login,submittedAt\n${rows.filter((row) => last.some(({ login, at }) => row.includes(`${login},${time(at, 10)}`))).join('')}`;
  const all = Object.fromEntries(files);
  const input = folderWith({ 'times.csv': times, 'all.zip': zip(all) });
  return files.length === 0
    ? undefined
    : {
        from: isZipped ? join(input, 'all.zip') : folderWith(all),
        times: hasTimes ? join(input, 'times.csv') : undefined,
      };
}

async function releasedAfter(platform: string, days: number[][], downloads) {
  const term = new DownloadTerm();
  for (const [index, one] of downloads.entries()) {
    const download = downloadOf(platform, days, one);
    // A plain folder without a time is taken as of now, which is true only of the last one.
    const isDated = one.isDated || platform === 'folder';
    if (download === undefined) continue;
    term.at(`2020-02-13T1${index}:00`);
    await term.answering(
      { ...download, downloaded: isDated ? time(one.day, 12) : undefined },
      () => undefined,
    );
  }
  await term.run('release', '--lab', '3', '--by', 'ta');
  return term.book().releases[0]?.scores ?? {};
}

const uploads = fc.subarray([4, 6, 7, 8], { maxLength: 2 });
const download = fc.record({
  day: fc.constantFrom(5, 7, 9, LAST_DAY, LAST_DAY),
  nesting: fc.nat(NESTINGS.length - 1),
  lacking: fc.constantFrom('nobody', 'nobody', 'bo'),
  isZipped: fc.boolean(),
  isDated: fc.constantFrom(true, true, false),
  hasTimes: fc.constantFrom(true, true, false),
});
const CLEAN = {
  day: LAST_DAY,
  nesting: 0,
  lacking: 'nobody',
  isZipped: false,
  isDated: true,
  hasTimes: true,
};

it.each(['canvas', 'moodle', 'folder'])(
  'releases only the clean scores and late days from %s',
  async (platform) => {
    let releasedCount = 0;
    const law = fc.asyncProperty(
      fc.tuple(uploads, uploads, uploads),
      fc.array(download, { minLength: 1, maxLength: 4 }),
      async (days, downloads) => {
        const clean = await releasedAfter(platform, days, [CLEAN]);
        for (const [i, { login }] of PEOPLE.entries())
          if (days[i].length > 0)
            expect(clean[login]).toMatchObject({ points: String(40 + 4 * days[i].at(-1)) });
        const scores = await releasedAfter(platform, days, downloads);
        for (const [login, score] of Object.entries(scores)) expect(score, login).toEqual(clean[login]);
        releasedCount += Object.keys(scores).length;
      },
    );
    await fc.assert(law, { seed: 4, numRuns: 20 });
    expect(releasedCount).toBeGreaterThan(10);
  },
);
