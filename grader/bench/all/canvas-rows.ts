/** `deadline` for a lab on Canvas. The stand-in answers at once, so the number of requests says more about a real course than the time. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writeTree } from '../../src/files/write.ts';
import { CanvasStandIn, TOKEN } from '../canvas/stand-in.ts';
import { loginsOf } from '../gradebook/term.ts';
import { measure } from '../measure.ts';
import { run } from '../program.ts';
import type { Measured, Row, Turn } from './row.ts';
import { copyFirstResult, referenceTerm } from './terms.ts';

export const CANVAS_ROWS: readonly Row[] = [
  {
    name: 'deadline on Canvas: release',
    kind: 'batch',
    grows: 'students',
    measure: (turn) => measureRun(turn, 1),
  },
  {
    name: 'deadline on Canvas: nothing new',
    kind: 'batch',
    grows: 'students',
    measure: (turn) => measureRun(turn, 2),
  },
];

/** Measures the first or second `deadline` after the work is collected and graded. */
async function measureRun(turn: Turn, number: 1 | 2): Promise<Measured | undefined> {
  const { checkout, scratch, size } = turn;
  if (!readFileSync(join(checkout, 'docs/for-teachers/canvas.md'), 'utf8').includes('CANVAS_TOKEN'))
    return undefined;
  const folder = join(scratch, 'private');
  const files = new Map(referenceTerm(3)(size));
  // Work is still accepted, as it is during a term.
  const course = {
    ...JSON.parse(files.get('course.json') ?? ''),
    lastDay: `${new Date().getFullYear() + 1}-04-22T23:59`,
    oralExam: undefined,
  };
  writeTree(folder, [
    ['course.json', JSON.stringify(course)],
    [
      'roster.csv',
      ['login,email,section', ...loginsOf(size).map((login) => `${login},${login}@example.org,A`)].join('\n'),
    ],
  ]);

  const canvas = await new CanvasStandIn().start();
  const lab = canvas.assign({ name: 'Lab 3' });
  for (const login of loginsOf(size)) {
    const own = [...files].filter(([path]) => path.startsWith(`uploads/lab3/${login}/`));
    const student = canvas.enroll({ name: login, email: `${login}@example.org` });
    canvas.submit(
      lab,
      student,
      Date.parse('2020-02-19T12:00Z'),
      Object.fromEntries(own.map(([path, text]) => [basename(path), Buffer.from(text)])),
    );
  }
  const options = { env: { CANVAS_TOKEN: TOKEN } };
  const deadline = (): Promise<void> =>
    run(checkout, ['deadline', '--yes', '--by', 'TA', '--private', folder], options);
  try {
    await run(checkout, ['collect', '--lab', '3', '--canvas', canvas.address, '--private', folder], options);
    await copyFirstResult(folder, turn);
    if (number === 2) await deadline();
    canvas.requests.length = 0;
    const cost = await measure(deadline);
    return { ...cost, note: `${canvas.requests.length} requests` };
  } finally {
    canvas.stop();
  }
}
