/**
 * The steps that are left in a term.
 *
 * `facts.ts` reads the term, and `planOf` turns these facts into steps. It reads no file and no clock. `lab-plan.ts` has the steps of
 * one lab; this file adds those of the whole term, and picks the next one. `deadline` carries out the steps that have a `task`, and
 * plans again whenever it has changed a fact. "Next", the overview and report.json show what remains.
 */

import { labName } from '../../course/policy/lab-id.ts';
import { counted } from '../../plain-text.ts';
import { groupBy } from '../lookup.ts';
import type { EntryFacts, LabFacts, TermFacts } from './facts.ts';
import type { LabPlan } from './lab-plan.ts';
import {
  hearsEarly,
  isEarlyIn,
  isRepairing,
  isWatched,
  labOption,
  labPlan,
  lacksRepositories,
  withDownload,
} from './lab-plan.ts';
import type { NextStep, Task } from './next-step.ts';
import {
  byUrgency,
  decision,
  endOfDay,
  formatAfter,
  labNames,
  someNames,
  update,
  wait,
} from './next-step.ts';

export interface Plan {
  readonly labs: readonly LabPlan[];
  readonly isFinal: boolean;
  readonly next: NextStep;
  /** What must not wait for `next`, which can take days. */
  readonly also: readonly NextStep[];
}

export function planOf(term: TermFacts): Plan {
  const labs = term.labs.map((lab) => labPlan(term, lab));
  const isFinal =
    term.gapCount === 0 &&
    term.students.every(({ lacks }) => lacks === undefined) &&
    studentsWho(term, (one) => one.isDisputed).count === 0;
  if (term.isArchive) {
    const text = 'finish the term in its own folder, and make a new archive';
    return { labs, isFinal, next: isFinal ? done(term) : { kind: 'update', text, commands: [] }, also: [] };
  }
  const handOuts = toHandOut(term);
  // A student pays for each day of a repair, so the daily run comes before a new lab.
  const hasRepairs = studentsWho(term, (one) => isRepairing(term, one)).count > 0;
  const steps = [
    ...toRepeatTomorrow(term),
    ...merged(labs),
    ...(term.hasWarnings ? [decision('correct the files that need attention')] : []),
    ...(hasRepairs ? [] : handOuts.filter(({ kind }) => kind === 'hand-out')),
    ...toFinish(term),
  ].sort(byUrgency);
  const [next = isFinal ? done(term) : decision('decide the open cases')] = steps;
  const chores = [
    ...handOuts,
    ...toUnblock(term),
    ...(next.kind === 'enter' ? steps.filter(({ kind }) => kind === 'enter') : toApprove(term)),
    ...toPrepare(term),
  ];
  const also = [...chores.filter((one) => one !== next), ...reminder(term, next, steps)];
  return { labs, isFinal, next, also: next.kind === 'done' ? [] : also };
}

/** The labs in which `deadline` has this to do. */
export function labsWith({ labs }: Plan, task: Task): string[] {
  return labs.flatMap(({ lab, steps }) => (steps.some((step) => step.task === task) ? lab : []));
}

function done({ students: { length } }: TermFacts): NextStep {
  return {
    kind: 'done',
    text: length === 1 ? 'The grade is final' : `All ${length} grades are final`,
    commands: [],
  };
}

/** One step for all labs that have it. */
function merged(labs: readonly LabPlan[]): NextStep[] {
  const all = labs.flatMap(({ lab, steps }) => steps.map((step) => ({ lab, step })));
  return [...groupBy(all, ({ step }) => JSON.stringify(step)).values()].map((same) => ({
    ...same[0].step,
    text: `${same[0].step.text} (${labNames(same)})`,
  }));
}

function studentsWho(
  term: TermFacts,
  fits: (one: EntryFacts, lab: LabFacts) => boolean,
): { count: number; labs: LabFacts[] } {
  const loginsIn = (lab: LabFacts): string[] =>
    lab.entries.flatMap((one) => (fits(one, lab) ? one.login : []));
  const labs = term.labs.filter((lab) => loginsIn(lab).length > 0);
  return { count: new Set(labs.flatMap(loginsIn)).size, labs };
}

function toRepeatTomorrow(term: TermFacts): NextStep[] {
  const { labs } = studentsWho(term, (one) => isWatched(term, one));
  if (labs.length === 0) return [];
  const repairs = studentsWho(term, (one) => isRepairing(term, one));
  const because =
    repairs.count > 0
      ? `${counted(repairs.count, 'student')} can still repair ${labNames(repairs.labs)}`
      : `late work can still come for ${labNames(labs)}`;
  const downloads = labs.filter(({ sources }) => !sources.includes('github')).map(withDownload);
  const step = wait(because, endOfDay(term.now, term.timeZone));
  return [
    { ...step, because, commands: [...(downloads.length < labs.length ? step.commands : []), ...downloads] },
  ];
}

/** A step that takes staff several days must not hide the date of the next run. */
function reminder({ timeZone }: TermFacts, next: NextStep, steps: readonly NextStep[]): NextStep[] {
  const first = steps.find(({ kind }) => kind === 'wait');
  if (first?.at === undefined || first === next || next.kind === 'update') return [];
  const reason = first.because === undefined ? '' : `, because ${first.because}`;
  return [{ ...first, text: `run again ${formatAfter(first.at, timeZone)}${reason}` }];
}

/** Students need a lab once the one before it is due. */
function toHandOut(term: TermFacts): NextStep[] {
  const soonest = Math.min(...term.labs.flatMap(({ dueAt }) => (term.now <= dueAt ? dueAt : [])));
  return term.labs
    .filter(({ dueAt, isHandedOut }) => dueAt === soonest && !isHandedOut)
    .map((lab): NextStep => {
      const text = `hand out ${labName(lab.lab)}`;
      const create = [
        'repositories',
        `create ${term.usesGitHub ? '' : '--org NAME '}${labOption(lab)}`,
      ] as const;
      if (lacksRepositories(term, lab)) return { kind: 'hand-out', text, commands: [create] };
      const mayUseGitHub = term.usesGitHub || term.labs.every(({ sources }) => sources.length === 0);
      return {
        kind: 'enter',
        text: `${text}, unless students have it`,
        commands: [...(mayUseGitHub ? [create] : []), ['handout', `--out FOLDER ${labOption(lab)}`]],
      };
    });
}

/** Before a release, students may still settle a case themselves. But they use up slip days without a verdict. */
function toUnblock(term: TermFacts): NextStep[] {
  const { count, labs } = studentsWho(
    term,
    (one, lab) =>
      isEarlyIn(term, lab) &&
      hearsEarly(term, one) &&
      one.dueAt < term.now &&
      one.isHeldBack &&
      one.needsDecision,
  );
  return count === 0 ? [] : [decision(`look at ${counted(count, 'student')} held back in ${labNames(labs)}`)];
}

function toApprove(term: TermFacts): NextStep[] {
  const { count, labs } = studentsWho(term, (one) => one.needsApproval);
  const text = `record the approvals of ${counted(count, 'student')} (${labNames(labs)})`;
  return count === 0 ? [] : [{ ...decision(text), kind: 'enter' }];
}

function toPrepare({ students }: TermFacts): NextStep[] {
  const { length } = students.filter(({ needsQuestions }) => needsQuestions);
  const text = `prepare the oral exam of ${counted(length, 'student')}`;
  return length === 0 ? [] : [{ kind: 'enter', text, commands: [['oral']] }];
}

/** In the order in which a term gets to them. */
const TO_ENTER = [
  ['approval', 'record the approvals'],
  ['exam', 'record the oral exam or a final absence'],
  ['score', 'replace an exemption with a carried-over score'],
  ['marks', 'fill in marks.csv (0 to 100, or `absent`)'],
] as const;

const FINAL_ABSENCE = ['adjust', '--student LOGIN --kind oral-absent --value final --reason TEXT'] as const;

/** What remains when the labs are final. */
function toFinish({ students, gapCount }: TermFacts): NextStep[] {
  const entries = TO_ENTER.flatMap(([what, job]): NextStep[] => {
    const logins = students.flatMap(({ login, lacks }) => (lacks === what ? login : []));
    if (logins.length === 0) return [];
    const step = (what === 'marks' ? update : decision)(`${job} for ${someNames(logins)}`);
    return [what === 'exam' ? { ...step, commands: [...step.commands, FINAL_ABSENCE] } : step];
  });
  const roster = gapCount > 0 ? [update(`fix ${counted(gapCount, 'problem')} of the roster`)] : [];
  return [...roster, ...entries].map((step) => ({ ...step, kind: 'enter' }));
}
