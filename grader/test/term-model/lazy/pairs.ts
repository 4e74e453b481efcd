/** Pairs who work on a branch. One writes the file that decides the points, and her partner writes another one on the default branch. */
import fc from 'fast-check';
import type { Play } from '../laws/play.ts';
import { type Login, record, STUDENTS, type Timed, timed, timeOf, type Work } from '../laws/terms.ts';
import type { LabId } from '../world.ts';
import { labPage, noticeIn, personalPage } from './pages.ts';

const ADVICE = { merge: /\bmerge (it|the branch)\b/i, 'going back': /going back to an earlier version/i };
type Move = keyof typeof ADVICE;

/** Its files depend on what the repository has by then. */
export interface Step extends Timed {
  readonly who: Login;
  readonly does: 'branch' | 'other file' | 'comment' | Move;
  /** Of a push to the branch. */
  readonly code?: number;
  readonly isAdvised?: boolean;
}

export interface Pair {
  readonly who: Login;
  readonly lab: LabId;
  /** What they do without reading a page. */
  readonly plan: readonly Pick<Step, 'does' | 'day' | 'code'>[];
  /** They follow each advice once, on the first morning from `readsFromDay` on that has it. */
  readonly follows: readonly Move[];
  readonly readsFromDay: number;
}

const oneOf = fc.constantFrom;
const branch = record({ does: oneOf('branch'), day: oneOf(-1, 0, 0, 0, 1, 3), code: oneOf(1, 1, 3, 5, 5) });
const other = fc.oneof(
  branch,
  record({ does: oneOf('other file'), day: oneOf(0, 0, 2) }),
  record({ does: oneOf('comment'), day: oneOf(0, 0, 2) }),
  record({ does: oneOf('merge'), day: oneOf(1, 3, 6, 9) }),
);

export const pairs: fc.Arbitrary<Pair[]> = fc.uniqueArray(
  record<Pair>({
    who: oneOf('ann', 'ann', 'cyd'),
    lab: oneOf('lab4', 'lab4', 'lab3'),
    plan: fc.tuple(branch, fc.array(other, { maxLength: 3 })).map((all) => all.flat()),
    follows: oneOf<Move[]>(['merge'], ['merge'], ['merge', 'going back'], ['going back']),
    readsFromDay: oneOf(0, 0, 2, 4, 7),
  }),
  { maxLength: 2, selector: ({ who }) => who },
);

/** Returns a function that lets the pairs read their pages in the morning, and returns their steps of that day. */
export function pairsWith(all: readonly Pair[], play: Play): () => Step[] {
  const left = all.map(({ follows }) => new Set(follows));
  return () =>
    all.flatMap(({ who, lab, plan, readsFromDay }, i) => {
      const { day } = timed(lab, Date.now());
      const page = noticeIn(personalPage(play, who), lab) + labPage(play, who, lab);
      const move = [...left[i]].find((one) => day >= readsFromDay && ADVICE[one].test(page));
      left[i].delete(move);
      const steps = [
        ...plan.filter((one) => one.day === day),
        ...(move ? [{ does: move, isAdvised: true }] : []),
      ];
      return steps.map((one, j) => ({ ...one, who, lab, day, minute: 250 + 10 * i + j }));
    });
}

type Files = Pick<Work, 'code' | 'revision' | 'otherFile' | 'comment'>;

const filesOf = ({ code = 0, revision = 0, otherFile, comment }: Partial<Files> = {}): Files => ({
  code,
  revision,
  otherFile,
  comment,
});

/** The push that a step makes. Undefined if there is nothing to merge or to go back to. */
export function workOf(play: Play, { does, code, ...step }: Step): Work | undefined {
  const { who, lab } = step;
  const owner = play.ownerOf(who, lab);
  const partner = STUDENTS.find((one) => one !== who && play.ownerOf(one, lab) === owner) ?? who;
  const works = play.works.filter(
    (one) => one.lab === lab && play.ownerOf(one.who, lab, timeOf(one)) === owner,
  );
  const main = works.filter(({ isOnBranch }) => !isOnBranch);
  const head: Work = { ...step, kind: 'work', form: 'loose', ...filesOf(main.at(-1)) };
  const fresh = 1000 + play.works.length;
  switch (does) {
    case 'branch':
      return { ...head, code, revision: fresh, isOnBranch: true };
    case 'other file':
      return { ...head, who: partner, otherFile: fresh };
    case 'comment':
      // A late comment in starter code is no submission.
      if (head.code === 0 && !head.otherFile && timeOf(step) > play.due[lab]) return undefined;
      return { ...head, who: partner, comment: fresh };
    case 'going back': {
      const earlier = main.findLast((one) => one.code !== 0 && one.revision !== head.revision);
      return earlier && { ...head, ...filesOf(earlier), move: does };
    }
    case 'merge': {
      if (!play.hasUnmergedWork(who, lab)) return undefined;
      const tip = works.findLast(({ isOnBranch }) => isOnBranch);
      const base = filesOf(main.findLast((one) => timeOf(one) < timeOf(tip)));
      // If both sides have changed the code of a file, the merged file is new.
      return {
        ...head,
        code: tip.code,
        revision: base.revision === head.revision ? tip.revision : fresh,
        move: does,
      };
    }
  }
}
