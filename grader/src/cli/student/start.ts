/** `npm start` in a learner's repository: the points of each lab's last check, and the next command. It runs no check. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { FULL_POINTS, type Lab, labNumbers, readLab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { isSelfStudy } from '../../course/self-study.ts';
import { sha256 } from '../../files/hash.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import { table } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import { begunLabs } from './changed-labs.ts';
import { readProgress, versionOf } from './progress-record.ts';

export interface Standing {
  readonly lab: Lab;
  readonly text: string;
  readonly isDone: boolean;
  /** The time of the last check or edit, in ms since 1970; 0 if there was none. */
  readonly workedAt: number;
  /** The first unfinished stage, if the last check is current. */
  readonly nextStage?: string | undefined;
}

export function start(root: string): number {
  if (!isSelfStudy(root))
    throw new UsageError('`start` works only in a folder that `learn` made:  npm run learn -- ../my-labs');
  const labs = labNumbers().map(readLab);
  const faults = new Map(labs.map((lab) => [lab, whyUnreadable(lab)]));
  const readable = labs.filter((lab) => faults.get(lab) === undefined);
  const begun = begunLabs(root, readable);
  const standings = labs.map((lab): Standing => {
    const text = faults.get(lab);
    if (text === undefined) return standingOf(root, lab, begun.includes(lab));
    return { lab, text, isDone: false, workedAt: readProgress(root, lab).checkedAt ?? 0 };
  });
  const rows = standings.map(({ lab: { manifest }, text, isDone }) => [
    `${isDone ? '✓' : ' '} ${labName(manifest.id)}: ${manifest.title}`,
    text,
  ]);
  console.log(`${table(rows)}\n`);
  const chosen = nextLab(standings);
  const next = chosen?.manifest;
  const stage = standings.find(({ lab }) => lab === chosen)?.nextStage;
  const args = stage === undefined ? '--check' : `--check --only ${stage}`;
  if (next === undefined) console.log('You have finished all labs. README.md says what else you can do.');
  else console.log(`Handout:  labs/${next.folder}/README.md\nNext:     ${commandLine(next.id, args)}`);
  return 0;
}

/** The lab that she last worked on, or else the first after it that isn't done. After the last lab comes the first. */
export function nextLab(standings: readonly Standing[]): Lab | undefined {
  const times = standings.map(({ workedAt }) => workedAt);
  const last = times.indexOf(Math.max(...times));
  return [...standings.slice(last), ...standings].find(({ isDone }) => !isDone)?.lab;
}

function whyUnreadable(lab: Lab): string | undefined {
  const folder = skeletonFolder(lab);
  if (!existsSync(folder)) return 'its folder in skeletons/ is missing';
  try {
    readStudentFiles(folder, lab);
    return undefined;
  } catch (error) {
    const isSystemError = error instanceof Error && 'syscall' in error;
    if (error instanceof UsageError || isSystemError) return 'unreadable files; --check says why';
    throw error;
  }
}

function standingOf(root: string, lab: Lab, isBegun: boolean): Standing {
  const folder = skeletonFolder(lab);
  const { files } = readStudentFiles(folder, lab);
  const edited = isBegun ? files.filter(({ path }) => !lab.manifest.given.includes(path)) : [];
  const { checkedAt = 0, score, unsafe, isDamaged } = readProgress(root, lab);
  const workedAt = Math.max(checkedAt, ...edited.map(({ path }) => statSync(join(folder, path)).mtimeMs));
  const harm = unsafe === undefined ? '' : `, unsafe in ${unsafe}`;
  if (score === undefined) {
    const text = workedAt === 0 ? 'not begun' : `no full check yet${harm}`;
    return { lab, text: isDamaged ? 'damaged record; check again' : text, isDone: false, workedAt };
  }
  const hashes = files.map(({ path, text }) => ({ path, sha256: sha256(text) }));
  const isCurrent = score.version === versionOf(lab, hashes);
  const text = `${score.points} of ${FULL_POINTS} points${harm}${isCurrent ? '' : ', changed since'}`;
  const nextStage = isCurrent ? score.nextStage : undefined;
  const isDone = isCurrent && score.points === FULL_POINTS && unsafe === undefined;
  return { lab, text, isDone, workedAt, nextStage };
}
