/** The words and commands for the steps of a plan. */

import { labNumber } from '../../course/policy/lab-id.ts';
import { quote } from '../../course/shell-text.ts';
import { formatCount } from '../../plain-text.ts';
import { formatChange, isFetched } from '../gradebook/gradebook.ts';
import type { LabFacts, TermFacts } from './facts.ts';
import { lacksRepositories } from './lab-plan.ts';
import type { NextStep } from './next-step.ts';
import { formatAfter, formatDay, labNames, someNames } from './next-step.ts';
import type { Job, Step, Task } from './step.ts';
import { isSearch, kindOf, labsIn, loginsIn } from './step.ts';

type Command = NextStep['commands'][number];

/** The sentences of these tasks name their labs. All others are followed by them. */
const NAME_THEIR_LABS: readonly Task[] = ['watch', 'unblock', 'form-groups', 'hand-out', 'check-handout'];

export function describeJob(term: TermFacts, job: Job): NextStep {
  const [step] = job;
  const labs = labsOf(term, job);
  const text = step.hasFailed ? failureText(term, job) : taskText(term, job);
  return {
    steps: job,
    kind: step.hasFailed && !isSearch(step) ? 'decide' : kindOf(step),
    text: labs.length === 0 || NAME_THEIR_LABS.includes(step.task) ? text : `${text} (${labNames(labs)})`,
    commands: commandsFor(term, step, labs),
    at: step.at,
    because: step.task === 'watch' || step.task === 'retry' ? text : undefined,
  };
}

/** Beside the next step, a wait says when to run `deadline` again. */
export function describeChore(term: TermFacts, job: Job): NextStep {
  const chore = describeJob(term, job);
  if (chore.at === undefined) return chore;
  const reason = chore.because === undefined ? '' : `, because ${chore.because}`;
  return { ...chore, text: `run again ${formatAfter(chore.at, term.timeZone)}${reason}` };
}

function labsOf(term: TermFacts, steps: readonly Step[]): LabFacts[] {
  return term.labs.filter(({ lab }) => labsIn(steps).includes(lab));
}

export function taskText(term: TermFacts, job: Job): string {
  const { timeZone } = term;
  const [{ task, closesAt = 0 }] = job;
  const labs = labsOf(term, job);
  const owners = job.flatMap((step) => step.owners);
  const students = formatCount(loginsIn(job).length, 'student');
  const names = someNames(loginsIn(job));
  switch (task) {
    case 'collect':
      return labs.every(({ isUnderway }) => isUnderway) ? 'collect again' : 'collect the work';
    case 'withdraw':
      return `withdraw the old access of ${names}`;
    case 'grade':
      return `grade ${formatCount(owners.length, 'submission')}`;
    case 'release':
      return `release ${formatCount(job.flatMap(({ logins }) => logins).length, 'score')}`;
    case 'tell':
      return `tell ${students} whether they pass`;
    case 'publish':
      return `publish ${formatCount(owners.length, 'page')}`;
    case 'archive-again':
      return 'finish the term in its own folder, and make a new archive';
    case 'settle-rules':
      return rulesQuestion(term);
    case 'fetch-again':
      return `fetch the work of ${someNames(owners)} again, or say that no more will come`;
    case 'decide':
      return `decide ${formatCount(owners.length, 'case')}`;
    case 'unblock':
      return `look at ${students} held back in ${labNames(labs)}`;
    case 'fix-files':
      return 'correct the files that need attention';
    case 'close-cases':
      return 'settle what needs attention';
    case 'connect':
      return 'collect the work';
    case 'find-work':
      return 'collect the work, or say that none will come';
    case 'download':
    case 'download-last':
      return term.usesFolders ? 'add new work to the folder, and collect it' : 'get a new download';
    case 'confirm-download':
      return `say whether more work has come from ${someNames(owners)}`;
    case 'form-groups':
      return `list the groups of ${labNames(labs)} in groups.csv, and then hand it out`;
    case 'hand-out':
      return `hand out ${labNames(labs)}`;
    case 'check-handout':
      return `hand out ${labNames(labs)}, unless students have it`;
    case 'watch': {
      const repairs = job.filter(({ logins }) => logins.length > 0);
      return repairs.length > 0
        ? `${students} can still repair ${labNames(labsOf(term, repairs))}`
        : `late work can still come for ${labNames(labs)}`;
    }
    case 'retry':
      return 'a step of the last run failed';
    case 'await-deadline':
      return `due ${formatDay(Math.min(...labs.map(({ deadline }) => deadline)), timeZone)}`;
    case 'await-release':
      return `release ${formatAfter(Math.min(...labs.map(({ freeUntil }) => freeUntil)), timeZone)}`;
    case 'await-close':
      return `work is accepted until ${formatDay(closesAt, timeZone)}`;
    case 'approve':
      return `record the approvals of ${students}`;
    case 'prepare-exam':
      return `prepare the oral exam of ${students}`;
    case 'fix-roster':
      return `fix ${formatCount(term.gapCount, 'problem')} of the roster`;
    case 'enter-approval':
      return `record the approvals for ${names}`;
    case 'enter-exam':
      return `record the oral exam or a final absence for ${names}`;
    case 'enter-score':
      return `replace an exemption with a carried-over score for ${names}`;
    case 'enter-marks':
      return `fill in marks.csv (the score, or \`absent\`) for ${names}`;
    case 'done':
      return term.students.length === 1
        ? 'The grade is final'
        : `All ${term.students.length} grades are final`;
  }
}

function failureText(term: TermFacts, job: Job): string {
  const [step] = job;
  const names = someNames([...new Set(job.flatMap(({ owners }) => owners))]);
  if (isSearch(step))
    return `say where the work is, because ${term.usesGitHub || !term.usesCanvas ? 'no repository was found' : 'Canvas has no upload'}`;
  if (step.task === 'fetch-again' && labsOf(term, job).every(({ sources }) => sources.join() === 'canvas'))
    return `look for ${names} in Canvas, or say that no more work will come`;
  if (step.task === 'fetch-again')
    return `restore access to the repository of ${names}, or say that no more work will come`;
  return `fix the error that the last run printed when it tried to ${step.task} for ${names}`;
}

const DEADLINE: Command = ['deadline'];
const CONNECT: Command = ['deadline', '--org NAME'];
const SERVE: Command = ['report', '--serve'];
const FINAL_ABSENCE: Command = [
  'adjust',
  '--student LOGIN --kind oral-absent --value final --reason TEXT',
  'Only for a student who missed the exam, and gets no other date',
];
const NO_MORE_WORK = 'Only if no more work will come';

function commandsFor(term: TermFacts, step: Step, labs: readonly LabFacts[]): Command[] {
  const complete = (when: string, more = ''): Command[] =>
    labs.map((lab) => ['complete', labOption(lab) + more, when]);
  switch (step.task) {
    case 'archive-again':
    case 'done':
      return [];
    case 'settle-rules':
      return [DEADLINE];
    case 'fetch-again':
      return [
        DEADLINE,
        ...step.owners.flatMap((owner) => complete(NO_MORE_WORK, ` --student ${quote(owner)}`)),
      ];
    case 'connect':
      return [...searchCommands(term, step), ...withDownloads(term, labs)];
    case 'find-work':
      return [...searchCommands(term, step), ...withDownloads(term, labs), ...complete(NO_MORE_WORK)];
    case 'download':
      return withDownloads(term, labs);
    case 'download-last':
    case 'confirm-download':
      return [...withDownloads(term, labs), ...complete('Only if you have already collected all work')];
    case 'form-groups':
    case 'hand-out':
    case 'check-handout':
      return labs.flatMap((lab) => handOutCommands(term, lab));
    case 'watch': {
      const downloads = withDownloads(
        term,
        labs.filter(({ sources }) => !sources.some(isFetched)),
      );
      return downloads.length < labs.length ? [DEADLINE, ...downloads] : downloads;
    }
    case 'await-deadline':
    case 'await-release':
    case 'await-close':
      return collectCommands(term, labs);
    case 'prepare-exam':
      return [['oral']];
    case 'enter-exam':
      return [SERVE, FINAL_ABSENCE];
    case 'approve':
    case 'enter-approval':
    case 'enter-score':
      return [SERVE];
    default:
      return [kindOf(step) === 'decide' ? SERVE : DEADLINE];
  }
}

/** Brings the work that has come by the end of a wait. A lab without a source is expected where the others came from. */
function collectCommands(term: TermFacts, labs: readonly LabFacts[]): Command[] {
  const downloads = labs.filter(({ sources, isUnderway }) =>
    sources.length === 0 ? !term.usesGitHub && !term.usesCanvas && !isUnderway : !sources.some(isFetched),
  );
  if (downloads.length < labs.length) return [DEADLINE, ...withDownloads(term, downloads)];
  const isUnknown = !term.usesGitHub && term.labs.every(({ sources }) => sources.length === 0);
  return [...(isUnknown ? [CONNECT] : []), ...withDownloads(term, downloads)];
}

function searchCommands({ labs, usesGitHub, usesCanvas }: TermFacts, { hasFailed }: Step): Command[] {
  if (usesCanvas && !usesGitHub) return hasFailed ? [] : [DEADLINE];
  if (hasFailed) return [['deadline', '--org NAME --names PATTERN']];
  const sources = labs.flatMap((one) => one.sources);
  if (sources.length === 0) return [CONNECT];
  return sources.includes('github') ? [DEADLINE] : [];
}

function handOutCommands(term: TermFacts, lab: LabFacts): Command[] {
  const create: Command = ['repositories', `create ${term.usesGitHub ? '' : '--org NAME '}${labOption(lab)}`];
  if (lacksRepositories(term, lab)) return [create];
  const mayUseGitHub =
    term.usesGitHub || (!term.usesCanvas && term.labs.every(({ sources }) => sources.length === 0));
  const earlier = term.labs.filter(({ dueAt }) => dueAt < lab.dueAt);
  // Labs that are due together are handed out by one command each, and only the first of these makes the folder.
  const first = term.labs.find(({ dueAt }) => dueAt === lab.dueAt);
  const hasFolder = first !== lab || earlier.some(({ sources }) => !sources.includes('github'));
  const handout: Command = ['handout', `--${hasFolder ? 'update' : 'out'} FOLDER ${labOption(lab)}`];
  return [...(mayUseGitHub ? [create] : []), handout];
}

function withDownloads({ usesFolders }: TermFacts, labs: readonly LabFacts[]): Command[] {
  const from = `--from ${usesFolders ? 'FOLDER' : 'FILE'}`;
  return labs.map((lab) => ['deadline', `${labOption(lab)} ${from}${lab.hadTimes ? ' --times FILE' : ''}`]);
}

function labOption({ lab }: LabFacts): string {
  return `--lab ${labNumber(lab)}`;
}

function rulesQuestion({ ruleChanges, rulesFile, labs, students }: TermFacts): string {
  const waiting = labs.filter(({ waitsForRules }) => waitsForRules);
  const logins = students.flatMap(({ login, waitsForRules }) => (waitsForRules ? login : []));
  const sentences = [
    `say in a terminal whether the edit of ${rulesFile} applies to this term (${ruleChanges.map(formatChange).join('; ')})`,
    waiting.length === 0
      ? 'Until then, the term goes on under its saved rules'
      : `${labNames(waiting)} ${waiting.length === 1 ? 'waits' : 'wait'} for your answer, and students get no news or scores`,
  ];
  if (logins.length > 0)
    sentences.push(`A yes can change the grade of ${someNames(logins)}, so it can't become final`);
  return sentences.join('. ');
}
