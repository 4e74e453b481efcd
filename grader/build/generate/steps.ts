/** The kinds of generated files, and what each depends on. In doubt, a file is an input: that only costs time. */
import { findFiles, withImports } from './files.ts';

export interface Step {
  readonly title: string;
  /** The arguments of `node`. */
  readonly args: readonly string[];
  /** Lists the files that it reads. A step that takes seconds has no list, and always runs. */
  readonly inputs?: () => readonly string[];
  /** Globs of the files that it writes. */
  readonly outputs: readonly string[];
  readonly duration?: string;
  /** What to check if its files change. */
  readonly review?: string;
}

const SHOWN_BY = 'solutions-private/*/shown-by.json';
const DEMO_LINES = 'solutions-private/*/demo-lines.txt';
const screensOf = (lab: string): string[] => [
  `solutions-private/${lab}/transcripts/*.txt`,
  `solutions-private/${lab}/shown-lines.txt`,
];

/** The labs, and the tool that runs them. */
const SHARED = [
  '{package,package-lock,tsconfig}.json',
  '{harness,grader}/package.json',
  '{harness,grader}/src/**',
  'grader/bin/{build,run,start}.mjs',
  '{labs,skeletons}/**',
  'solutions-private/lab*/**',
];
const NOT_SHARED = [
  // Students' commands import none of this, as architecture.test.ts makes sure.
  'grader/src/{term,authoring,platforms,cli/staff}/**',
  'solutions-private/*/test/**',
  SHOWN_BY,
  DEMO_LINES,
  ...screensOf('*'),
];

/** The number of the lab that a file belongs to. No lab uses the files of another one. */
function labOf(path: string): string | undefined {
  return /\/lab(\d+)-/.exec(path)?.[1];
}

/** In order: a step reads nothing that a later one writes. */
export function stepsOf(root: string): Step[] {
  const testsOf = (word: string): string[] =>
    findFiles(root, ['grader/test/**/*.test.ts']).filter((path) => path.includes(word));
  const inputsOf = (modules: readonly string[], ...globs: string[]): string[] => [
    ...findFiles(root, SHARED, NOT_SHARED),
    ...withImports(root, ['grader/build/dist.ts', ...modules]),
    ...findFiles(root, globs),
  ];
  const update = (word: string): string[] => ['node_modules/vitest/vitest.mjs', 'run', word, '--update'];
  const byTests = (word: string, ...globs: string[]): Pick<Step, 'args' | 'inputs'> => ({
    args: update(word),
    inputs: () => inputsOf(testsOf(word), ...globs),
  });
  const screens = (number: string): Step => ({
    title: `Screens of Lab ${number}'s mistakes`,
    args: update(`lab${number}-screens`),
    inputs: () =>
      inputsOf(testsOf(`lab${number}-screens`)).filter((path) => (labOf(path) ?? number) === number),
    outputs: screensOf(`lab${number}-*`),
    duration: 'a few minutes',
    review: 'Check that each statement is true, and that no report has lost its faulty line.',
  });
  const released: Step = {
    title: 'Lists of released files',
    args: update('package/released'),
    outputs: ['grader/course-template/released/*', 'solutions-private/releases/*'],
  };

  return [
    {
      title: 'Schema of course.json',
      args: update('policy/course.test'),
      outputs: ['labs/course.schema.json'],
    },
    {
      title: 'Starter code, examples and pictures',
      args: ['grader/bin/run.mjs', 'skeletons'],
      inputs: () => inputsOf(['grader/src/cli/staff/authoring/skeletons.ts'], SHOWN_BY),
      outputs: [
        'skeletons/**',
        'labs/*/example.json',
        'labs/*/examples.json',
        'labs/*/given.json',
        'labs/*/pictures/*.svg',
        'solutions-private/*/example/runs.json',
      ],
    },
    {
      title: 'Lines that the demo shows',
      ...byTests('cli/demo.', 'grader/src/**'),
      outputs: [DEMO_LINES],
      review: 'The demo publishes these lines. Check that the handout states each of them.',
    },
    {
      title: 'Transcripts of outdated results',
      ...byTests('age/transcripts', 'grader/src/**'),
      outputs: ['grader/test/gradebook/age/*.txt'],
    },
    {
      title: 'Transcripts of terms',
      ...byTests('term-model/transcripts', 'grader/src/**'),
      outputs: ['grader/test/term-model/transcripts/*.txt'],
    },
    {
      title: 'Transcript of pushes',
      ...byTests('workflows/pushes', 'grader/{handout,vitest}/**'),
      outputs: ['solutions-private/*/test/pushes.txt'],
    },
    ...testsOf('-screens.')
      .flatMap((path) => labOf(path) ?? [])
      .map(screens),
    // A fork deletes this test, so that its files are never listed as ours.
    ...(testsOf('package/released').length > 0 ? [released] : []),
  ];
}
