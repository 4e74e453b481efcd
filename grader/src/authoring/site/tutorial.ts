/** The tutorial as a site's first task. Its code blocks that name a file become the files in the editor. */
import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { practiceLab } from '../../course/practice-lab.ts';
import { SELF_STUDY } from '../../course/self-study.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import { isTestFile } from '../../submissions/file-rules.ts';
import { withoutPassages } from '../handout/course-passages.ts';
import { markdownHtml } from './markdown-html.ts';
import { INDEX, LABS_ANCHOR, solvePath, TUTORIAL } from './paths.ts';
import type { SiteSource } from './source.ts';
import { type Task, textIn, titleOfLab } from './tasks.ts';

const TITLE = 'Tutorial: your first node';
const FILE_BLOCK = /^```ts\n\/\/ tutorial\/(\S+\.ts)\n(.*?)^```\n/gms;
const TEST_COMMAND = /<pre[^>]*><code>npm run lab\d+ -- --test --impl tutorial\n<\/code><\/pre>/g;

/** The labs that can follow the tutorial, by their folders. */
const NEXT_LABS: Readonly<Record<string, string>> = {
  'lab3-failure-detector': 'It goes on with nodes, messages and timers.',
  'lab1-getting-started': 'Begin here if TypeScript is new to you.',
};

/** The task and its text as HTML. Undefined if a course's own manual has no tutorial with a node and a scenario. */
export function tutorialTask(source: SiteSource): { readonly task: Task; readonly html: string } | undefined {
  const text = withoutPassages((source.tutorial ?? '').replaceAll('\r\n', '\n'), 'terminal');
  const starter = [...text.matchAll(FILE_BLOCK)].map(
    ([, path = '', text = '']): SourceFile => ({ path, text }),
  );
  const testCount = starter.filter(({ path }) => isTestFile(path)).length;
  if (testCount === 0 || testCount === starter.length) return undefined;
  const shown = text
    .replace(/^# .*/, `# ${TITLE}`)
    .replace(
      FILE_BLOCK,
      (_, path: string) =>
        `The editor has this ${isTestFile(path) ? 'scenario' : 'node'} in its tab \`${path}\`.\n`,
    );
  const html = markdownHtml(`${shown}\n${nextSteps(source.labs)}`).replace(
    TEST_COMMAND,
    '<p class="command"><button type="button" data-check="">Check</button></p>',
  );
  return { task: taskOf(starter, source), html };
}

function taskOf(starter: readonly SourceFile[], { repository }: SiteSource): Task {
  const lab = practiceLab({ id: 'lab1', folder: 'lab1-tutorial' }, TUTORIAL);
  return {
    exercise: {
      id: TUTORIAL,
      title: TITLE,
      folder: TUTORIAL,
      stages: [],
      starter,
      given: [],
      patterns: lab.manifest.files,
      hasOwnTests: true,
    },
    checks: {
      lab,
      // A course's rules are about points, and the tutorial has none.
      course: SELF_STUDY,
      exampleIds: [],
      studentModule: textIn(repository, 'dist/student.js'),
      hasOwnTests: true,
    },
  };
}

function nextSteps(labs: readonly Lab[]): string {
  const items = Object.entries(NEXT_LABS).flatMap(([folder, reason]) =>
    labs
      .filter(({ manifest }) => manifest.folder === folder)
      .map((lab) => `- [${escapeInline(titleOfLab(lab))}](/${solvePath(lab.manifest.id)}). ${reason}\n`),
  );
  return `## What next\n\n${items.join('')}- [All labs](/${INDEX}#${LABS_ANCHOR})\n`;
}
