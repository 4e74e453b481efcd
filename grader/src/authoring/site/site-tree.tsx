/** The site of a course: an index, each Markdown page that students get with the labs, and a page of examples for each lab. */
import type { Tree } from '../../course/assignment-manifest.ts';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { labExamples } from '../../feedback/examples/lab-examples.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { picturePage } from '../../feedback/viewer/failure-page/write.ts';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import THEME from '../../feedback/viewer/page/theme.css?inline';
import { findLeaks } from '../handout/leak-scan.ts';
import { rejectLeaks } from '../handout/safe-tree.ts';
import type { Secrets } from '../handout/secrets.ts';
import { REQUIREMENT } from '../handout/staged-text.ts';
import { addressOf, type Pages, pagePath, withEnlarging, withLinks, withPictures } from './links.ts';
import { markdownHtml, textOf } from './markdown-html.ts';
import STYLE from './site.css?inline';

export const INDEX = 'index.html';
const MANUAL = 'docs/for-students/';
/** As in `docs/README.md`. Pages that a course adds come last. */
const READING_ORDER: readonly string[] = [
  'getting-started',
  'your-computer',
  'typescript',
  'primer',
  'tutorial',
  'env',
  'reading-a-sheet',
  'runs',
  'points',
  'cluster',
  'own-tests',
  'questions',
];

/** `assignment` has the files that students get for `labs`. Throws `UsageError` if the site would contain secrets. */
export function siteTree(title: string, labs: readonly Lab[], assignment: Tree, secrets: Secrets): Tree {
  const files = new Map(
    [...assignment].filter(([path]) => path.startsWith('labs/') || path.startsWith(MANUAL)),
  );
  rejectLeaks(findLeaks(files, secrets));
  const texts = new Map<string, string>();
  for (const [path, content] of files)
    if (path.endsWith('.md')) texts.set(pagePath(path), markdownHtml(content.toString('utf8')));
  const examples = new Map<string, PageData>();
  const sections: string[] = [];
  for (const lab of labs) {
    const runs = labExamples(lab);
    const handout = files.get(`labs/${lab.manifest.folder}/README.md`)?.toString('utf8');
    if (handout !== undefined)
      texts.set(handoutPath(lab), markdownHtml(withExampleLinks(handout, lab, runs)));
    const site = {
      handoutUrl: addressOf(handout === undefined ? INDEX : handoutPath(lab), examplesPath(lab)),
    };
    const shown = runs.map((run) => ({ ...run, site }));
    if (shown[0] !== undefined) examples.set(examplesPath(lab), { ...shown[0], examples: shown });
    sections.push(labSection(lab, runs));
  }
  texts.set(
    INDEX,
    markdownHtml([`# ${escapeInline(title)}`, ...sections, manualSection(texts)].join('\n\n')),
  );

  // The scan can't read escaped text, so it also gets the pages, the pictures and the examples as their reader does.
  const drawings = new Map([...files].filter(([path]) => path.endsWith('.svg')));
  const readable = new Map([
    ...mapValues(texts, textOf),
    ...mapValues(drawings, (svg) => textOf(svg.toString('utf8'))),
    ...mapValues(examples, (data) => JSON.stringify(data)),
  ]);
  rejectLeaks(findLeaks(mapValues(readable, toBytes), secrets));

  const players = mapValues(examples, picturePage);
  const pages = new Map([...texts, ...players]);
  const documents = mapValues(texts, (html, path) =>
    renderPage(title, path, withEnlarging(withPictures(withLinks(html, path, pages), path, files))),
  );
  return mapValues(new Map([...documents, ...players]), toBytes);
}

function handoutPath({ manifest }: Lab): string {
  return `labs/${manifest.folder}/README.html`;
}

function examplesPath({ manifest }: Lab): string {
  return `examples/${manifest.id}.html`;
}

function withExampleLinks(handout: string, lab: Lab, runs: readonly PageData[]): string {
  const ids = runs.flatMap(({ lesson }) => lesson?.requirements.map(({ id }) => id) ?? []);
  return `${handout}\n`.replace(REQUIREMENT, (item, id: string) =>
    ids.includes(id)
      ? item.replace('*(example)*', `*[(example)](/${examplesPath(lab)}?example=${id})*`)
      : item,
  );
}

/** A lab's part of the index, in Markdown. */
function labSection(lab: Lab, runs: readonly PageData[]): string {
  const { id, title } = lab.manifest;
  const heading = `## [${labName(id)}: ${escapeInline(title)}](${addressOf(handoutPath(lab), INDEX)})`;
  if (runs.length === 0) return heading;
  const items = runs.map(({ lesson, check, title: story }) => {
    const address = `${examplesPath(lab)}?example=${lesson?.requirements[0]?.id ?? 'correct'}`;
    return `- [**${lesson ? check : 'Correct run'}** ${escapeInline(story)}](${address})`;
  });
  return [heading, '<details><summary>Examples</summary>', items.join('\n'), '</details>'].join('\n\n');
}

/** The manual's part of the index, in Markdown. */
function manualSection(texts: Pages): string {
  const items = [...texts]
    .filter(([path]) => path.startsWith(MANUAL))
    .sort(([a], [b]) => placeInManual(a) - placeInManual(b))
    .map(([path, html]) => `- [${escapeInline(titleOf(html) ?? path)}](<${addressOf(path, INDEX)}>)`);
  return `## The manual\n\n${items.join('\n')}`;
}

function placeInManual(path: string): number {
  const place = READING_ORDER.findIndex((name) => path === `${MANUAL}${name}.html`);
  return place === -1 ? READING_ORDER.length : place;
}

function titleOf(html: string): string | undefined {
  const heading = /<h1 .*?<\/h1>/s.exec(html)?.[0];
  return heading && textOf(heading);
}

function renderPage(course: string, path: string, html: string): string {
  const content = (
    <>
      {path !== INDEX && (
        <nav aria-label="Course">
          <a href={addressOf(INDEX, path)}>{course}</a>
        </nav>
      )}
      <main dangerouslySetInnerHTML={{ __html: html }} />
    </>
  );
  return renderFile(titleOf(html) ?? course, content, { style: THEME + STYLE });
}

function mapValues<A, B>(map: ReadonlyMap<string, A>, change: (value: A, key: string) => B): Map<string, B> {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}

function toBytes(text: string): Buffer {
  return Buffer.from(text);
}
