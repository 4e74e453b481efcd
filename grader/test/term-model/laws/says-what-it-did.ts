/** Law 6. */
import { expect } from 'vitest';
import type { LabId } from '../world.ts';
import { DECISIONS, tryDecisions, withTrueEffects } from './effects.ts';
import type { Ran } from './office.ts';
import { type Play, played, type Watcher } from './play.ts';
import type { Reach } from './reach.ts';
import { checkRemedies } from './remedies.ts';
import { END, STUDENTS, type Term } from './terms.ts';

export function saysWhatItDid(term: Term, reach: Reach) {
  const watch: Watcher = async (run, play, args) => {
    const before = play.office.files();
    const ran = await (DECISIONS.includes(args[0]) ? withTrueEffects(play, run, reach) : run());
    const after = play.office.files();
    const added = (file: string) =>
      (after[file] ?? '').slice(before[file]?.length).split(/\r?\n/).filter(Boolean);
    if (ran.exitCode === 2) {
      expect(after, `the private folder after a refused ${ran.args[0]}`).toEqual(before);
      reach('refusal');
    } else if (ran.args[0] === 'deadline') checkDeadline(play, ran, added('releases.jsonl'), reach);
    else if (['adjust', 'resit', 'oral'].includes(ran.args[0])) {
      const ids = added('adjustments.csv').map((line) => line.split(',')[0]);
      const named = [...ran.printed.matchAll(/^Recorded as ((?:a|oral)\d+[\w-]*):/gm)].map(([, id]) => id);
      expect(named, `the rows that ${ran.args[0]} names`).toEqual(ids.filter((id) => !id.endsWith('id')));
      reach('recorded row');
    }
    return ran;
  };
  const look = async (play: Play) => {
    await checkRemedies(play, reach);
    await tryDecisions(play, reach);
  };
  return played(term, look, watch);
}

function checkDeadline(
  play: Play,
  { args, printed, exitCode }: Ran,
  releases: readonly string[],
  reach: Reach,
) {
  const lab = `lab${args[args.indexOf('--lab') + 1]}` as LabId;
  const rows = STUDENTS.map((who) => play.lab(who, lab));
  const held = rows.filter(({ open }) => open !== '');
  const said = /is released to (\d+) students?\.(?: Held back: (\d+))?/.exec(printed);
  expect(releases.length, 'the releases that deadline announces').toBe(said ? 1 : 0);
  if (said) {
    const release = JSON.parse(releases[0]);
    const counts = [Number(said[1]), Number(said[2] ?? 0)];
    expect([Object.keys(release.scores).length, release.held.length], 'the counts in the release').toEqual(
      counts,
    );
    expect([rows.length - held.length, held.length], 'the counts in the report').toEqual(counts);
    reach(held.length > 0 ? 'partial release' : 'full release');
  }
  for (const row of rows.filter(
    ({ open }) => open === '' && rows.some(({ status }) => status === 'released'),
  ))
    expect(row.released, `the released score of ${row.login}, who isn't held back`).toBe(row.score);
  for (const { owner } of held)
    expect(printed, `deadline names ${owner}, who is held back`).toMatch(
      new RegExp(`^.*\\b${owner}\\b.*${lab}.*:`, 'm'),
    );
  // Before the end, a student can be held back only to wait for an extension or a resit.
  if (held.length > 0 && Date.now() >= END)
    expect(exitCode, 'the exit code with a student held back').toBe(1);
  if (exitCode === 1) expect(printed, 'the reason for exit code 1').toMatch(/Needs attention|has no scores/);
}
