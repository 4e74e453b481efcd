/** The lines below a result that leaves nothing to fix: the next stage, or what is left to try at full points. */
import { join, relative } from 'node:path';
import { courseRoot } from 'harness/runtime';
import stringWidth from 'string-width';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { cloneWithSolution } from '../../course/learners-clone.ts';
import { isLearnersLab } from '../../course/self-study.ts';
import { quote, separator } from '../../course/shell-text.ts';
import { scopeOf } from '../../feedback/questions/planted-bugs.ts';
import { currentFinding } from '../../feedback/terminal/findings.ts';
import { realPath } from '../../files/real-path.ts';
import { stageNamed } from '../../judging/plan/choose-checks.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { Result } from '../../judging/result/schema.ts';
import { paragraph, type Terminal, table } from '../../terminal-text.ts';
import { type CheckFlags, commandFor } from './check-flags.ts';
import { idleOptions } from './lacking-options.ts';

/** Returns '' while the result itself has the next step. Commands and paths are never wrapped, so that they can be copied. */
export function nextSteps(lab: Lab, flags: CheckFlags, result: Result, terminal: Terminal): string {
  if (flags.replay !== undefined || !isClean(result)) return '';
  if (flags.only !== undefined) return flags.watch ? nextStage(lab, flags, result, terminal) : '';
  const { folder } = result.submission;
  const ofClone = isLearnersLab(folder) ? stepsInClone(lab, folder) : [];
  return [...leftToTry(lab, flags, result, terminal), ...ofClone].join('\n');
}

function isClean(result: Result): boolean {
  if (!wasJudged(result) || result.points < result.of) return false;
  if (result.limit !== undefined || result.provisional) return false;
  const finding = currentFinding(result);
  return finding === undefined || finding.isWarning === true;
}

function nextStage(lab: Lab, flags: CheckFlags, { checks }: Result, terminal: Terminal): string {
  const current = stageNamed(lab, flags.only);
  if (current === undefined) return '';
  if (checks.some(({ stage, verdict }) => stage === current.id && verdict !== 'pass')) return '';
  const { stages = [] } = lab.manifest;
  // `--only` refuses a stage that has no checks here.
  const next = stages
    .slice(stages.indexOf(current) + 1)
    .find(({ id }) => lab.expected.some(({ stage }) => stage === id));
  const number = next && stages.indexOf(next) + 1;
  const text = next ? `Next is stage ${number}: ${next.title}.` : 'Next is the whole check.';
  const command = commandFor(lab, flags, next ? `--check --watch --only stage${number}` : '--check');
  return `${paragraph(terminal, `${text} Press Ctrl+C, and run:`, '')}\n  ${command}`;
}

function leftToTry(lab: Lab, flags: CheckFlags, result: Result, terminal: Terminal): string[] {
  // A course can drop the stages in which students write a node.
  const hasNodes = result.checks.some(({ steps = 0 }) => steps > 0);
  // Only `--check` takes the group's own earlier lab.
  const withoutOwn = { ...flags, own: undefined };
  const rows: [options: string, flags: CheckFlags, purpose: string][] = [];
  if (hasNodes && scopeOf(lab, () => true).checks.length > 0)
    rows.push(['--quiz', withoutOwn, 'answer a question about your code']);
  if (hasNodes && lab.cluster !== undefined)
    rows.push(['--cluster', withoutOwn, 'run your nodes as real processes']);
  if (!flags.deep && !idleOptions(lab).includes('deep'))
    rows.push(['--check --deep', flags, 'search longer for rare bugs']);
  if (rows.length === 0) return [];
  const cells = rows.map(([options, itsFlags, purpose]): [string, string] => [
    `  ${commandFor(lab, itsFlags, options)}`,
    terminal.colour.dim(purpose),
  ]);
  const commands = cells.map(([command]) => command);
  // A line for each command would push the warning above them out of a small terminal.
  if (hasWarning(result)) {
    const names = rows.map(([options]) => options).join(', ');
    return [`Left to try: ${names}. For example:`, ...commands.slice(0, 1)];
  }
  const lines = table(cells).split('\n');
  const fits = lines.every((line) => stringWidth(line) <= terminal.width);
  return ['Left to try:', ...(fits ? lines : commands)];
}

function hasWarning(result: Result): boolean {
  const { warnings = [] } = result;
  return warnings.length > 0 || currentFinding(result)?.isWarning === true;
}

/** For a person who learns alone. If the command runs in her clone, the hidden checks have just passed. */
function stepsInClone(lab: Lab, folder: string): string[] {
  const compare = (labFolder: string): string[] => [
    'Compare your code with the reference:',
    `  ${quote(join(labFolder, 'solution'))}`,
  ];
  if (lab.staff) return compare(relative('', privateFolder(lab)));
  const clone = cloneWithSolution(courseRoot(), lab);
  if (clone === undefined) return [];
  const impl = quote(relative(clone, realPath(folder)));
  return [
    'Run the hidden checks in your clone:',
    `  cd ${quote(relative('', clone))}`,
    `  npm run ${lab.manifest.id} ${separator()} --check --impl ${impl}`,
    // An absolute path is right both before and after the `cd`.
    ...compare(privateFolder(lab, clone)),
  ];
}
