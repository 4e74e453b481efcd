import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterEach, expect, it, vi } from 'vitest';
import { Uploads } from '../gradebook/doubt.ts';
import { writeInto } from '../gradebook/folders.ts';
import { runCommand } from '../run-command.ts';

afterEach(() => vi.useRealTimers());

const zip = (files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => [path, typeof text === 'string' ? strToU8(text) : text]),
    ),
  );
const ROSTER =
  'name,studentId,login,email,section,canvasId\nAda Alder,1,ada,ada@example.org,A,\nBo Birch,2,bo,bo@example.org,A,22\n';

async function collect(
  files,
  times = undefined,
  term = new Uploads({}, { 'roster.csv': ROSTER }).at('2020-03-01T12:00'),
) {
  writeInto(term.folder, { 'in/all.zip': zip(files), 'in/times.csv': times ?? '' });
  const args = [
    '--from',
    'in/all.zip',
    ...(times ? ['--times', 'in/times.csv'] : []),
    ...['--downloaded', 'now'],
    '--private',
    term.folder,
  ];
  const run = await runCommand(term.folder, 'collect', '--lab', '3', ...args);
  const rows = term.book().work.flatMap(({ pushes }) => pushes);
  const found = rows.map(({ owner, submittedAt, repository }) => [
    owner,
    submittedAt,
    readdirSync(join(term.folder, repository), { recursive: true }).sort().join(' '),
  ]);
  return { ...run, found, term };
}

it("reads Canvas's names, and asks for the time of late work", async () => {
  const files = {
    'alderada_11_901_detector-2.ts': 'a',
    'alderada_11_902_leader.ts': 'b',
    'other_LATE_22_903_my.zip': zip({ 'a.ts': 'c', '../out.ts': 'd' }),
  };
  const first = await collect(files);
  expect([first.exitCode, first.found]).toEqual([
    1,
    [
      ['ada', '2020-02-06T22:59:00Z', 'detector.ts leader.ts'],
      ['bo', undefined, 'my my/a.ts'],
    ],
  ]);
  const second = await collect(files, 'login,submittedAt\nbo,2020-02-08 10:00\n', first.term);
  expect([second.exitCode, second.found.map(([, at]) => at)]).toEqual([
    0,
    ['2020-02-06T22:59:00Z', '2020-02-08T09:00:00Z'],
  ]);
});

it("reads Moodle's folders, with the times in its worksheet", async () => {
  const worksheet =
    'Identifier,Full name,Email address,Last modified (submission)\nParticipant 7,A. Alder,ada@example.org,"Thursday, 6 February 2020, 9:05 PM"\nParticipant 8,Bo Birch,bo@example.org,-\n';
  const { exitCode, found } = await collect({ 'A. Alder_7_assignsubmission_file/sub/a.ts': 'a' }, worksheet);
  expect([exitCode, found]).toEqual([0, [['ada', '2020-02-06T20:05:00Z', 'sub sub/a.ts']]]);
});
