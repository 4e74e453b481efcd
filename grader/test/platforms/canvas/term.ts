/** A term whose work comes from the stand-in for Canvas. The commands are real, and the judge is the model's. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { onTestFinished, vi } from 'vitest';
import { GROUP_SET } from '../../../bench/canvas/records.ts';
import { CanvasStandIn, TOKEN } from '../../../bench/canvas/stand-in.ts';
import * as questions from '../../../src/cli/staff/ask.ts';
import { codeOf } from '../../term-model/laws/downloads.ts';
import { Play } from '../../term-model/laws/play.ts';
import { wordsOf } from '../../term-model/laws/screen.ts';
import { plainTerm } from '../../term-model/lazy/rare-terms.ts';
import { DAY, DUE, POINTS } from '../../term-model/world.ts';

export async function startCanvas() {
  const canvas = await new CanvasStandIn().start();
  onTestFinished(() => canvas.stop());
  vi.stubEnv('CANVAS_TOKEN', TOKEN);
  vi.stubEnv('CANVAS_SECOND_MS', '0');
  return canvas;
}

/** As Canvas stores a due date of 23:59. */
export const dueIn = (lab, days = 0) =>
  new Date(DUE[lab] + days * DAY + 59_000).toISOString().replace('.000', '');

export function assignLabs(canvas, labs) {
  return Object.fromEntries(
    labs.map((lab) => [
      lab,
      canvas.assign({
        name: `Lab ${lab.slice(3)}`,
        due_at: dueIn(lab),
        group_category_id: lab === 'lab4' ? GROUP_SET : null,
      }),
    ]),
  );
}

/** Ann and Bob are the group North in section A. Cyd is in section B. The folder has no roster, unless the term is on GitHub. */
export async function canvasTerm({ labs = ['lab3'], rules = {}, platform = 'canvas' } = {}) {
  const canvas = await startCanvas();
  const plain = plainTerm(labs);
  const slipDays = { free: 2, percentPerExtraDay: 10 };
  const play = new Play({
    ...plain,
    platform,
    rules: { ...plain.rules, slipDays, earlyVerdict: true, ...rules },
  });
  const { office } = play;
  onTestFinished(() => office.close());
  if (platform === 'canvas')
    for (const file of ['roster.csv', 'groups.csv', 'left.csv', 'marks.csv'])
      rmSync(join(office.folder, file), { force: true });
  const enroll = (name, more = {}) =>
    canvas.enroll({ name: `${name} Example`, email: `${name}@example.edu`, sisId: `s-${name}`, ...more });
  const people = {
    ann: enroll('ann', { group: 'North' }),
    bob: enroll('bob', { group: 'North' }),
    cyd: enroll('cyd', { group: 'South', section: 'B' }),
  };
  const assignments = assignLabs(canvas, labs);
  let revision = 0;
  const term = {
    ...{ canvas, play, office, enroll, ...people, ...assignments },
    /** Days are counted from the deadline of Lab 3. */
    on(days) {
      play.setTime(DUE.lab3 + days * DAY);
      return term;
    },
    upload(person, points, days, lab = 'lab3') {
      const code = codeOf({ lab, code: POINTS.indexOf(points), revision: points && ++revision });
      canvas.submit(assignments[lab], person, DUE.lab3 + days * DAY, { 'work.zip': zipSync(code) });
    },
    run(line) {
      play.wait();
      return office.run(...wordsOf(line.startsWith('npm') ? line : `npm run ${line.replace(/ |$/, ' -- ')}`));
    },
    /** Cron's run. */
    deadline: (more = '') => term.run(`deadline --yes --canvas ${canvas.address} ${more}`),
    /** A run in a terminal, with these answers. */
    async answering(answer) {
      const ask = vi
        .spyOn(questions, 'askInTerminal')
        .mockImplementation(async (question) => answer(question));
      return office.atTerminal(() => term.run('deadline --by ta')).finally(() => ask.mockRestore());
    },
    /** Runs the command that is printed under a label. */
    press: ({ printed }, label) =>
      term.run(
        `${new RegExp(`${label}.*:\\n +(npm .*)`).exec(printed)[1].replace("--reason ''", '--reason why')} --by ta`,
      ),
    scores: (assignment = assignments.lab3) =>
      canvas.state.people.map((one) => canvas.score(assignment, one)),
    comments: (person, assignment = assignments.lab3) =>
      canvas.submission(assignment, person).comments.map(({ files, ...one }) => ({
        ...one,
        page: Buffer.from(canvas.state.files.get(files[0]).bytes).toString(),
      })),
    writes: () => canvas.requests.filter(({ method }) => method !== 'GET').length,
  };
  return term.on(-3);
}

/** Ann is on time, Bob is a day late, and Cyd submits nothing. The slip days are over. */
export async function dueTerm(options = {}) {
  const term = await canvasTerm(options);
  term.upload(term.ann, 60, -2);
  term.upload(term.ann, 100, -1);
  term.upload(term.bob, 80, 0.5);
  return term.on(3);
}
