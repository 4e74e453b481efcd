/**
 * All files of a site: the front page, each Markdown page that students get with the labs, and for each lab a page of examples and
 * one for solving it. It works on any static host and under any path, and all but the editor works from a file.
 */
import type { Tree } from '../../course/assignment-manifest.ts';
import { hasSockets, type Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { labExamples } from '../../feedback/examples/lab-examples.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { picturePage } from '../../feedback/viewer/failure-page/write.ts';
import { findLeaks } from '../handout/leak-scan.ts';
import { rejectLeaks } from '../handout/safe-tree.ts';
import { type Secrets, withPeople } from '../handout/secrets.ts';
import { REQUIREMENT } from '../handout/staged-text.ts';
import { type Offer, withCounterparts, withLocalNote } from './commands.ts';
import { folderZip } from './folder-zip.ts';
import { renderFrontPage } from './front-page.tsx';
import { addressOf, pagePath, withEnlarging, withLinks, withNewTabs, withPictures } from './links.ts';
import { markdownHtml, textOf } from './markdown-html.ts';
import {
  examplesPath,
  FOLDER_ZIP,
  handoutPath,
  INDEX,
  LABS_ANCHOR,
  LOCAL_ANCHOR,
  MANUAL,
  RULES,
  solvePath,
  TUTORIAL_GUIDE,
} from './paths.ts';
import { readAssets, solveFiles } from './solve-pages.tsx';
import type { SiteSource } from './source.ts';
import { labTask, type Task, titleOfLab } from './tasks.ts';
import { renderTextPage } from './text-page.tsx';
import { tutorialTask } from './tutorial.ts';

/** A page for reading, as HTML whose links and pictures aren't resolved yet. */
interface Text {
  readonly html: string;
  /** What the reader can solve, and the same text as it stands beside the editor. */
  readonly solving?: { readonly task: Task; readonly html: string };
}

/** Throws `UsageError` if the site would contain `labSecrets`, or personal data of the private folder. */
export function siteTree(source: SiteSource, labSecrets: Secrets, privateFolder: string): Tree {
  const { title, repository } = source;
  const files = new Map(
    [...repository].filter(([path]) => path.startsWith('labs/') || path.startsWith(MANUAL) || path === RULES),
  );
  const texts = new Map<string, Text>();
  for (const [path, content] of files)
    if (path.endsWith('.md'))
      texts.set(pagePath(path), { html: withLocalNote(markdownHtml(content.toString('utf8'))) });
  const guide = texts.get(pagePath(TUTORIAL_GUIDE));
  const firstTask = tutorialTask(source);
  if (guide && firstTask) texts.set(pagePath(TUTORIAL_GUIDE), { ...guide, solving: firstTask });
  const players = new Map<string, PageData>();
  const labs = source.labs.map((lab) => ({ lab, examples: labExamples(lab) }));
  for (const { lab, examples } of labs) {
    const { manifest } = lab;
    texts.set(handoutPath(manifest), handoutOf(lab, examples, source));
    if (hasSockets(lab)) texts.set(solvePath(manifest.id), { html: socketsNotice(lab) });
    const site = { handoutUrl: addressOf(handoutPath(manifest), examplesPath(manifest.id)) };
    const shown = examples.map((example) => ({ ...example, site }));
    if (shown[0] !== undefined) players.set(examplesPath(manifest.id), { ...shown[0], examples: shown });
  }
  const tasks = [...texts.values()].flatMap(({ solving }) => solving?.task ?? []);

  // The scan can't read escaped text, so it also gets the pages, the pictures and the examples as their reader does.
  const drawings = new Map([...files].filter(([path]) => path.endsWith('.svg')));
  const readable = new Map([
    ...mapValues(texts, ({ html }) => textOf(html)),
    ...mapValues(drawings, (svg) => `${svg}\n${textOf(svg.toString('utf8'))}`),
    ...mapValues(players, (data) => JSON.stringify(data)),
    ...tasks.map((task) => [solvePath(task.exercise.id), JSON.stringify(task)] as const),
    [INDEX, title],
  ]);
  const secrets = withPeople(labSecrets, privateFolder);
  // Only a site for learning alone hands out the whole repository.
  const published = new Map([...(source.isCourse ? files : repository), ...mapValues(readable, toBytes)]);
  rejectLeaks(findLeaks(published, secrets));
  // The tool's own scripts know no student, but a compiler has many numbers and words that can be a student's id or login.
  const assets = readAssets();
  rejectLeaks(
    findLeaks(new Map([...assets.files].filter(([path]) => path !== assets.paths.bundler)), labSecrets),
  );

  const pages = new Map([
    [INDEX, `<h2 id="${LABS_ANCHOR}"><h2 id="${LOCAL_ANCHOR}">`],
    ...[...players.keys(), ...tasks.map(({ exercise }) => solvePath(exercise.id))].map(
      (path) => [path, ''] as const,
    ),
    ...mapValues(texts, ({ html }) => html),
  ]);
  const resolved = (html: string, path: string, shownAt: string): string =>
    withPictures(withLinks(html, path, pages, shownAt), path, files);
  const zip = source.isCourse ? undefined : folderZip(repository);
  const site = new Map([...assets.files, ...mapValues(players, (data) => toBytes(picturePage(data)))]);
  if (zip !== undefined) site.set(FOLDER_ZIP, zip);
  for (const [path, { html, solving }] of texts) {
    const solvedAt = solving && solvePath(solving.task.exercise.id);
    site.set(path, toBytes(renderTextPage(title, path, withEnlarging(resolved(html, path, path)), solvedAt)));
    if (solving === undefined || solvedAt === undefined) continue;
    const { task } = solving;
    const handout = withNewTabs(resolved(solving.html, path, solvedAt));
    const page = { task, handout, hasExamples: players.has(examplesPath(task.exercise.id)) };
    for (const file of solveFiles(page, source, assets, zip)) site.set(...file);
  }
  const entries = labs.map((entry) => ({
    ...entry,
    summary: summaryOf(pages.get(handoutPath(entry.lab.manifest)) ?? ''),
  }));
  return site.set(INDEX, toBytes(renderFrontPage({ source, labs: entries, pages })));
}

function handoutOf(lab: Lab, examples: readonly PageData[], source: SiteSource): Text {
  const { id, folder } = lab.manifest;
  const ids = examples.flatMap(({ lesson }) => lesson?.requirements.map((one) => one.id) ?? []);
  const written = source.repository.get(`labs/${folder}/README.md`) ?? `# ${escapeInline(titleOfLab(lab))}`;
  const html = markdownHtml(
    `${written}\n`.replace(REQUIREMENT, (item, number: string) =>
      ids.includes(number)
        ? item.replace('*(example)*', `*[(example)](/${examplesPath(id)}?example=${number})*`)
        : item,
    ),
  );
  const names = examples.some(({ lesson }) => lesson === undefined) ? ['correct', ...ids] : ids;
  const offer: Offer = { id, folder, hasEditor: !hasSockets(lab), examples: names };
  const reading = { html: withCounterparts(html, offer, false) };
  if (!offer.hasEditor) return reading;
  return {
    ...reading,
    solving: { task: labTask(lab, html, ids, source), html: withCounterparts(html, offer, true) },
  };
}

/** What a lab has instead of an editor if its code runs as processes. */
function socketsNotice(lab: Lab): string {
  const paragraphs = [
    `# ${escapeInline(titleOfLab(lab))}`,
    `${labName(lab.manifest.id)} can't be solved in a browser. Its programs use real sockets, which a web page can't open.`,
    `You can [read its handout](/${addressOf(handoutPath(lab.manifest), INDEX)}) here, and solve it [on your computer](/${INDEX}#${LOCAL_ANCHOR}).`,
  ];
  return markdownHtml(paragraphs.join('\n\n'));
}

/** The first paragraph of a handout that is no note, without its links. */
function summaryOf(handout: string): string {
  return /<p>(?!<strong>|<img)(.*?)<\/p>/s.exec(handout)?.[1]?.replace(/<[^>]*>/g, '') ?? '';
}

function mapValues<A, B>(map: ReadonlyMap<string, A>, change: (value: A, key: string) => B): Map<string, B> {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}

function toBytes(text: string): Buffer {
  return Buffer.from(text);
}
