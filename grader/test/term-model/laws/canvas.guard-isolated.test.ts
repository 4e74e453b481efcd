/** A term gets the same grades from Canvas as from a folder that staff collect after each upload. */
import '../mocks.ts';
import { join } from 'node:path';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect } from 'vitest';
import { assignLabs, startCanvas } from '../../platforms/canvas/term.ts';
import { localTime } from '../world.ts';
import { codeOf, userIdOf } from './downloads.ts';
import { lawsAbout } from './law.ts';
import { allGrades, Play } from './play.ts';
import { END, ownerOf, STUDENTS, terms, timeOf } from './terms.ts';

const fileOf = (work) =>
  work.form === 'pdf'
    ? { 'report.pdf': Buffer.from(`%PDF ${work.revision}`) }
    : { 'work.zip': zipSync(codeOf(work)) };

/** `deliver` brings one upload to the platform. */
async function playWith(term, source, deliver, look) {
  const play = new Play({ ...term, platform: 'canvas' });
  play.source = (lab) => ['--lab', lab.slice(3), ...source(play, lab)];
  try {
    for (const event of term.events.toSorted((a, b) => timeOf(a) - timeOf(b))) {
      // Staff would have no folder before the first upload.
      if (event.kind === 'deadline' && !play.works.some(({ lab }) => lab === event.lab)) continue;
      await play.events([event]);
      if (event.kind === 'work') await deliver(play, event);
    }
    play.setTime(END);
    await play.finish();
    return look(play);
  } finally {
    play.office.close();
  }
}

function fromFolder(term) {
  const source = ({ office }, lab) => [
    '--from',
    join(office.home, lab),
    '--times',
    join(office.home, `${lab}.csv`),
  ];
  return playWith(
    term,
    source,
    async (play, work) => {
      const { office, works } = play;
      const { lab, who } = work;
      const contents = work.form === 'pdf' ? fileOf(work) : codeOf(work);
      office.write(`../${lab}/${ownerOf(who, lab)}.zip`, zipSync(contents));
      const times = new Map(
        works.filter((one) => one.lab === lab).map((one) => [ownerOf(one.who, lab), localTime(timeOf(one))]),
      );
      office.write(`../${lab}.csv`, ['login,submittedAt,lab', ...[...times].map((row) => `${row},${lab}`)]);
      await play.run('collect', ...play.source(lab));
    },
    allGrades,
  );
}

async function fromCanvas(term, reach) {
  const canvas = await startCanvas();
  canvas.state.latePercent = 10;
  const people = Object.fromEntries(
    STUDENTS.map((who) => [
      who,
      canvas.enroll({ id: String(userIdOf(term, who)), name: who, group: ownerOf(who, 'lab4') }),
    ]),
  );
  const assignments = assignLabs(canvas, term.labs);
  return playWith(
    term,
    () => ['--canvas', canvas.address],
    (_, work) => canvas.submit(assignments[work.lab], people[work.who], timeOf(work), fileOf(work)),
    (play) => {
      for (const { id: lab, grading } of term.rules.labs)
        for (const who of STUDENTS) {
          const { released, open } = play.lab(who, lab);
          if (grading !== 'points' || open !== '' || !/^\d/.test(released)) continue;
          expect(canvas.score(assignments[lab], people[who]), `${who}'s ${lab} in Canvas`).toBe(
            Number(released),
          );
          reach('score in Canvas');
        }
      return allGrades(play);
    },
  );
}

/** A folder can't show that the same files were uploaded again, so each upload has its own code. */
const withOwnCode = terms.map((term) => ({
  ...term,
  events: term.events.map((one, index) => (one.kind === 'work' ? { ...one, revision: index + 1 } : one)),
}));

lawsAbout(withOwnCode, 12, ['extension', 'resit', 'two labs'])(
  'Canvas gives the grades of a folder',
  fc.constant(undefined),
  async (term, _, reach) => expect(await fromCanvas(term, reach)).toEqual(await fromFolder(term)),
  ['score in Canvas'],
);
