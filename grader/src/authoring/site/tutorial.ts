/** The tutorial as a site's first task. Its code blocks that name a file become the starter code and the scenario. */
import type { SourceFile } from 'harness/runtime';
import { withoutPassages } from '../handout/course-passages.ts';
import { markdownHtml } from './markdown-html.ts';
import { INDEX, LABS_ANCHOR, TUTORIAL } from './paths.ts';
import type { Task } from './tasks.ts';

const TITLE = 'Tutorial: your first node';
const FILE_BLOCK = /^```ts\n\/\/ tutorial\/(\S+\.ts)\n(.*?)^```\n/gms;
const TEST_COMMAND = /<pre[^>]*><code>npm run lab\d+ -- --test --impl tutorial\n<\/code><\/pre>/g;

/** The task and its text as HTML. Undefined if a course's own tutorial has no starter code. */
export function tutorialTask(markdown: string): { readonly task: Task; readonly html: string } | undefined {
  const text = withoutPassages(markdown.replaceAll('\r\n', '\n'), 'terminal');
  const files = [...text.matchAll(FILE_BLOCK)].map(
    ([, path = '', text = '']): SourceFile => ({ path, text }),
  );
  const starter = files.filter(({ path }) => !isScenario(path));
  if (starter.length === 0) return undefined;
  const shown = text
    .replace(/^# .*/, `# ${TITLE}`)
    .replace(FILE_BLOCK, (block, path: string) =>
      isScenario(path)
        ? `<details><summary>The code of this scenario</summary>\n\n${block}\n</details>\n`
        : `The editor has this node, in \`${path}\`.\n`,
    );
  const html = markdownHtml(`${shown}\nThen [choose a lab](/${INDEX}#${LABS_ANCHOR}).\n`).replace(
    TEST_COMMAND,
    '<p class="command"><button type="button" data-check="">Check</button></p>',
  );
  const exercise = {
    id: TUTORIAL,
    title: TITLE,
    folder: TUTORIAL,
    stages: [],
    starter,
    given: [],
    patterns: ['**/*.ts'],
  };
  return { task: { exercise }, html };
}

function isScenario(path: string): boolean {
  return path.endsWith('.test.ts');
}
