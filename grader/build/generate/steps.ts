/** The kinds of generated files, and the words of `npm run generate` that choose them. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { outdatedSkeletons } from '../../src/authoring/lab/skeletons.ts';
import { readManifest } from '../../src/course/catalogue.ts';
import { displacedLabs, numberOfFolder } from '../../src/course/lab-folders.ts';
import { unlessInvalid } from '../../src/usage-error.ts';
import { readFiles } from './files.ts';

export interface Step {
  readonly word: string;
  readonly title: string;
  /** The arguments of `node`. */
  readonly args: readonly string[];
  /** Globs of the files that it writes. */
  readonly outputs: readonly string[];
  /** The files whose edits it would destroy. Default: all of `outputs`. */
  readonly replaced?: () => readonly string[];
  readonly duration?: string;
  /** What to check if its files change. */
  readonly review?: string;
}

const byTests = (...filters: string[]): string[] => [
  'node_modules/vitest/vitest.mjs',
  'run',
  ...filters,
  '--update',
];

/** In order: a step reads nothing that a later one writes. */
export function stepsOf(root: string): Step[] {
  const labs = readdirSync(join(root, 'solutions-private')).filter(
    (name) => /^lab\d+-/.test(name) && !displacedLabs(root).includes(name),
  );
  return [
    {
      word: 'schema',
      title: 'Schema of course.json',
      args: byTests('policy/course.test'),
      outputs: ['labs/course.schema.json'],
    },
    ...labs.flatMap((folder) => stepsOfLab(root, folder)),
    {
      word: 'terms',
      title: 'Transcripts of terms',
      args: byTests('age/transcripts', 'term-model/transcripts'),
      outputs: ['grader/test/gradebook/age/*.txt', 'grader/test/term-model/transcripts/*.txt'],
      // People write the commands in these files, and the step renews only what they print.
      replaced: () => [],
    },
  ];
}

function stepsOfLab(root: string, folder: string): Step[] {
  const word = folder.replace(/-.*/, '');
  const name = word.replace('lab', 'Lab ');
  const own = `solutions-private/${folder}`;
  const recordings = [
    ...['example.json', 'examples.json', 'pictures/*.svg'].map((path) => `labs/${folder}/${path}`),
    `${own}/example/runs.json`,
  ];
  const ifItHas = (path: string, step: Step): Step[] => (existsSync(join(root, own, path)) ? [step] : []);
  return [
    {
      word,
      title: `Starter code, examples and pictures of ${name}`,
      args: ['grader/bin/run.mjs', 'skeletons', '--lab', word],
      outputs: [`skeletons/${folder}/**`, `labs/${folder}/given.json`, ...recordings],
      replaced: () => [...replacedStarterCode(root, folder), ...readFiles(root, recordings).keys()],
    },
    ...ifItHas('test/demo-lines.txt', {
      word,
      title: 'Lines that the demo shows',
      args: byTests('cli/demo.'),
      outputs: [`${own}/test/demo-lines.txt`],
      review: 'The demo publishes these lines. Check that the handout states each of them.',
    }),
    ...ifItHas('test/pushes.txt', {
      word,
      title: 'Transcript of pushes',
      args: byTests('workflows/pushes'),
      outputs: [`${own}/test/pushes.txt`],
    }),
    ...ifItHas('test/transcripts', {
      word,
      title: `Screens of ${name}'s mistakes`,
      args: byTests(`${word}-screens`),
      outputs: [`${own}/test/transcripts/*.txt`, `${own}/test/shown-lines.txt`],
      duration: 'a few minutes',
      review: 'Check that each statement is true, and that no report has lost its faulty line.',
    }),
  ];
}

function replacedStarterCode(root: string, folder: string): string[] {
  // The step itself reports a broken lab.
  const manifest = unlessInvalid(() => readManifest(numberOfFolder(folder)));
  const outdated = manifest && unlessInvalid(() => outdatedSkeletons(root, [{ manifest }]));
  return (outdated ?? []).map(({ path }) => path);
}
