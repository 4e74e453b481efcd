import { relative } from 'node:path';
import { modesOf } from 'harness/runtime';
import { type Lab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import type { Course } from '../../course/policy/course.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { formatDeadline } from '../../feedback/terminal/score-text.ts';
import { latenessNow } from '../../judging/score/lateness-now.ts';
import { paragraph, row, type Terminal, table } from '../../terminal-text.ts';

/** The output of `npm run labN` without options: parts with points, the deadline if it is known, and the commands. */
export function describeLab(lab: Lab, course: Course, terminal: Terminal): string {
  const { manifest } = lab;
  const where = relative(process.cwd(), skeletonFolder(lab));
  const parts = manifest.parts.map((part) => {
    const checks = lab.expected.filter((check) => check.part === part.id);
    const points = checks.reduce((sum, check) => sum + check.points, 0);
    const bonus = part.bonus === true ? ' (bonus, not counted)' : '';
    return row(terminal, `  ${part.title}${bonus}`, `${points} points`, '    ');
  });
  const hidden =
    lab.staff || course.isSelfStudy
      ? []
      : [
          row(
            terminal,
            '  Hidden checks, run when your work is graded',
            `${lab.hiddenPoints} points`,
            '    ',
          ),
        ];
  const commands = [
    ...(manifest.example === undefined
      ? []
      : [['--example', 'see a correct run, before you write any code']]),
    ['--check', 'check your code'],
    ['--check --watch', 'check again after each change'],
    ['--replay CHECK', 'repeat a failure'],
    ...(modesOf(manifest).includes('simulated') ? [['--explore', 'step through runs of your code']] : []),
    ...(lab.cluster === undefined ? [] : [['--cluster', 'run your nodes as real processes']]),
    ...Object.keys(manifest.servers ?? {})
      .slice(0, 1)
      .map((name) => [`--serve ${name} 8080`, 'run your server']),
    ['--test', 'run your own tests (*.test.ts)'],
    ['--help', 'all options'],
  ].map(([options, what = '']) => [`  ${commandLine(manifest.id, options)}`, terminal.colour.dim(what)]);
  const deadline = formatDeadline(latenessNow(course, manifest.id));
  return [
    terminal.colour.bold(`${labName(manifest.id)}: ${manifest.title}`),
    paragraph(terminal, `Your files: ${where}\nHandout:    labs/${manifest.folder}/README.md`, '  '),
    '',
    terminal.colour.bold('Parts'),
    ...parts,
    ...hidden,
    '',
    ...(deadline === '' ? [] : [paragraph(terminal, deadline, ''), '']),
    terminal.colour.bold('Commands'),
    table(commands),
  ].join('\n');
}
