import { createLab } from '../../../authoring/lab/new-lab.ts';
import { commandLine } from '../../../course/command-line.ts';
import { displacedLabs } from '../../../course/lab-folders.ts';
import { table } from '../../../terminal-text.ts';

/** `ds-labs new-lab`: creates a lab in the course `root`. Returns the exit code. */
export function newLabCommand(root: string, name: string): number {
  const { id, folder } = createLab(root, name);
  console.log(`Created ${id}, a small lab on reliable broadcast to turn into your own:
${table([
  [`  labs/${folder}/`, 'handout, manifest, public checks'],
  [`  skeletons/${folder}/`, 'starter code'],
  [`  solutions-private/${folder}/`, 'solution, hidden check, mutants, example'],
])}

Added it to labs/course.json with "grading": "practice". It is handed out and scored
like the other labs, but changes no grade and uses no slip days. To make it count,
set its "grading" and "deadline" there. The sample solution comes with this tool,
so change the task first.

Next:
${table([
  [`  ${commandLine(id, '--check --solution')}`, 'check the solution'],
  [`  ${commandLine('audit', id)}`, 'test the checks'],
  [`  ${commandLine('skeletons')}`, 'update the starter code and the example'],
])}`);
  for (const ours of displacedLabs(root).filter((one) => one.startsWith(`${id}-`)))
    console.log(`\nAll commands now ignore our optional lab ${ours}, which has the same number.`);
  return 0;
}
