/** What students and learners wait for. Their commands run in a repository that the checkout writes, without hidden checks. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { git } from '../../src/git.ts';
import { SLOWEST_BUGS } from '../commands.ts';
import { measure } from '../measure.ts';
import { run, whileRunning } from '../program.ts';
import { type Code, ownFiles, seededBug, style, writeFiles } from './code.ts';
import type { Row, Turn } from './row.ts';

const WAITING = /^Waiting for a change/;
const WRONG_LAB4 = seededBug('learn-only-to-itself');

export const STUDENT_ROWS: readonly Row[] = [
  ...[1, 2, 3, 4, 5, 6, 7].map((lab) => labRow(lab, '--check')),
  labRow(4, '--check', 'another style', style('variants/spread-news')),
  labRow(5, '--check', 'another style', style('variants/gossip')),
  labRow(5, '--check', 'nearly right', seededBug(SLOWEST_BUGS.lab5), true),
  labRow(4, '--check', 'failing', WRONG_LAB4, true),
  labRow(5, '--check', 'failing', seededBug('drops-reports'), true),
  labRow(5, '--check --only stage1'),
  labRow(4, '--test'),
  ...['--example', '--help'].map(
    (option): Row => ({ ...labRow(4, option), kind: 'click', grows: undefined }),
  ),
  {
    name: 'lab4 --check --watch: after a fix',
    kind: 'command',
    grows: 'code',
    measure: async (turn) => {
      const root = await freshRepository(turn);
      writeLab(root, 4, WRONG_LAB4, turn.size);
      return whileRunning(root, ['lab4', '--check', '--watch'], async (until) => {
        await until(WAITING);
        return measure(async () => {
          writeLab(root, 4, readReference, turn.size);
          await until(/^✓/);
          await until(WAITING);
        });
      });
    },
  },
  {
    name: 'feedback: a push of Lab 4, after Lab 3',
    kind: 'batch',
    grows: 'code',
    measure: async (turn) => {
      const root = await freshRepository(turn, ['handout', '--lab', '3,4', '--out']);
      writeLab(root, 3, readReference, turn.size);
      await run(root, ['feedback']);
      writeLab(root, 4, readReference, turn.size);
      return measure(() => run(root, ['feedback']));
    },
  },
  {
    name: 'learn',
    kind: 'command',
    measure: ({ checkout, scratch }) => measure(() => run(checkout, ['learn', join(scratch, 'labs')])),
  },
  {
    name: 'start',
    kind: 'click',
    measure: async (turn) => {
      const root = await freshRepository(turn);
      return measure(() => run(root, ['start']));
    },
  },
];

function labRow(
  lab: number,
  options: string,
  label = '',
  code: Code = readReference,
  isWrongCode = false,
): Row {
  return {
    name: `lab${lab} ${options}${label && `: ${label}`}`,
    kind: 'command',
    grows: 'code',
    measure: async (turn) => {
      const root = await freshRepository(turn);
      writeLab(root, lab, code, turn.size);
      return measure(() => run(root, [`lab${lab}`, ...options.split(' ')], { isWrongCode }));
    },
  };
}

/** The repository that a command writes to the folder after `args`, with packages. */
function installed({ checkout, shared }: Turn, args: readonly string[]): Promise<string> {
  return shared(args.join(' '), async (root) => {
    await run(checkout, [...args, root]);
    symlinkSync(join(checkout, 'node_modules'), join(root, 'node_modules'), 'junction');
    await run(root, ['lab3', '--help']);
  });
}

/** With the starter code, and without saved failures, which would add runs. */
async function freshRepository(turn: Turn, args: readonly string[] = ['learn']): Promise<string> {
  const root = await installed(turn, args);
  git(root, ['checkout', '--', 'skeletons']);
  git(root, ['clean', '-fdx', '--', 'skeletons', '.lab']);
  return root;
}

function writeLab(root: string, number: number, code: Code, count: number): void {
  const lab = readLab(number);
  writeFiles(join(root, 'skeletons', lab.manifest.folder), ownFiles(lab, code, count));
}
