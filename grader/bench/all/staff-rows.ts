/** The commands that staff wait for. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { writeTree } from '../../src/files/write.ts';
import { measureIdleDeadline } from '../gradebook/deadline.ts';
import { canvasExport } from '../gradebook/term.ts';
import { measure } from '../measure.ts';
import { run } from '../program.ts';
import { ownFiles, writeFiles } from './code.ts';
import type { Row } from './row.ts';
import {
  GRADED_TERM,
  LINKED_TRACE,
  OLD_TERM,
  SIMILAR_TERM,
  type Term,
  UNGRADED_TERM,
  UNLINKED_TRACE,
  WHOLE_TERM,
} from './terms.ts';

export const STAFF_ROWS: readonly Row[] = [
  commandRow('init', 'command', 'init @course'),
  commandRow('handout', 'command', 'handout --out @labs --lab 1,2,3,4,5'),
  {
    name: 'handout --site',
    kind: 'batch',
    measure: async ({ checkout, scratch, shared }) => {
      // The first site of a checkout also builds its scripts.
      await shared('first site', (folder) => run(checkout, ['handout', '--site', folder, '--lab', '3']));
      return measure(() => run(checkout, ['handout', '--site', scratch]));
    },
  },
  {
    name: 'grade: one Lab 4',
    kind: 'batch',
    grows: 'code',
    measure: ({ checkout, scratch, size }) => {
      mkdirSync(join(scratch, 'private'));
      writeFiles(join(scratch, 'code'), ownFiles(readLab(4), readReference, size));
      return measure(() => run(checkout, argsOf('grade @code --lab 4 --private @private', scratch)));
    },
  },
  { ...termRow('grade batch: one new Lab 4', 'batch', 'grade batch', UNGRADED_TERM), grows: undefined },
  termRow('grade batch: nothing new', 'batch', 'grade batch', GRADED_TERM),
  termRow('oral: one student', 'command', 'oral --lab 3 --student student0 --seed 1', GRADED_TERM),
  termRow('similarity', 'batch', 'similarity --lab 4', SIMILAR_TERM),
  termRow('publish: to files', 'batch', 'publish --lab 4', SIMILAR_TERM),
  termRow('upgrade', 'batch', 'upgrade', OLD_TERM),
  termRow('slip', 'command', 'slip --student student0 --at 2020-04-16T12:00'),
  termRow('release', 'command', 'release --lab 5 --by TA'),
  termRow('adjust', 'command', 'adjust --student student0 --lab 3 --points +1 --reason regrade --by TA'),
  termRow('enter', 'command', 'enter exemption --student student0 --lab 1 --reason ill --by TA'),
  termRow('confirm', 'command', 'confirm --student group4 --lab 5 --reason seen --by TA'),
  termRow('canvas', 'command', 'canvas @export.csv --out @filled.csv --only lab1', async (turn) => {
    writeTree(turn.scratch, [canvasExport(turn.size)]);
    return WHOLE_TERM(turn);
  }),
  termRow('moodle', 'command', 'moodle --out @moodle.csv --only lab1'),
  termRow('student', 'command', 'student student0'),
  termRow('archive', 'batch', 'archive --to @archive'),
  termRow('purge', 'batch', 'purge --before 2021-01-01 --yes'),
  termRow('report', 'batch', 'report'),
  { ...termRow('report: one trace with links', 'command', 'report', LINKED_TRACE), grows: 'steps' },
  { ...termRow('report: one trace without links', 'command', 'report', UNLINKED_TRACE), grows: 'steps' },
  {
    name: 'deadline: nothing new',
    kind: 'batch',
    grows: 'students',
    measure: async ({ scratch, checkout, size }) => {
      const cost = await measureIdleDeadline(scratch, checkout, size);
      return { ...cost, note: `${cost.countedRequests} of ${cost.requests} requests count` };
    },
  },
];

/** A word such as `@site` is a path in the turn's folder. */
function argsOf(line: string, scratch: string): string[] {
  return line.split(' ').map((word) => (word.startsWith('@') ? join(scratch, word.slice(1)) : word));
}

function commandRow(name: string, kind: Row['kind'], line: string): Row {
  return {
    name,
    kind,
    measure: ({ checkout, scratch }) => measure(() => run(checkout, argsOf(line, scratch))),
  };
}

function termRow(name: string, kind: Row['kind'], line: string, term: Term = WHOLE_TERM): Row {
  return {
    name,
    kind,
    grows: 'students',
    measure: async (turn) => {
      const args = [...argsOf(line, turn.scratch), '--private', await term(turn)];
      return measure(() => run(turn.checkout, args));
    },
  };
}
