/**
 * All files of a site: the front page, each Markdown page that students get with the labs, and for each lab a page of examples and
 * one for solving it. It works on any static host and under any path, and all but the editor works from a file.
 */
import type { Tree } from '../../course/assignment-manifest.ts';
import { picturePage } from '../../feedback/viewer/failure-page/write.ts';
import { findLeaks } from '../handout/leak-scan.ts';
import { rejectLeaks } from '../handout/safe-tree.ts';
import { type Secrets, withPeople } from '../handout/secrets.ts';
import { type Contents, contentsOf } from './contents.ts';
import { folderZip } from './folder-zip.ts';
import { renderFrontPage } from './front-page.tsx';
import { type Pages, withEnlarging, withLinks, withNewTabs, withPictures } from './links.ts';
import { textOf } from './markdown-html.ts';
import {
  examplesPath,
  FOLDER_ZIP,
  handoutPath,
  INDEX,
  LABS_ANCHOR,
  LOCAL_ANCHOR,
  solvePath,
} from './paths.ts';
import { readAssets, solveFiles } from './solve-pages.tsx';
import type { SiteSource } from './source.ts';
import { renderTextPage } from './text-page.tsx';

/** Throws `UsageError` if the site would contain `labSecrets`, or personal data of the private folder. */
export function siteTree(source: SiteSource, labSecrets: Secrets, privateFolder: string): Tree {
  const contents = contentsOf(source);
  const { files, texts, players } = contents;
  const secrets = withPeople(labSecrets, privateFolder);
  // Only a site for learning alone hands out the whole repository.
  const published = [source.isCourse ? files : source.repository, readableOf(contents, source.title)];
  rejectLeaks(published.flatMap((tree) => findLeaks(tree, secrets)));
  // The tool's own scripts know no student, but a compiler has many numbers and words that can be a student's id or login.
  const assets = readAssets();
  const scripts = new Map([...assets.files].filter(([path]) => path !== assets.paths.bundler));
  rejectLeaks(findLeaks(scripts, labSecrets));

  const pages = pagesOf(contents);
  const resolved = (html: string, path: string, shownAt: string): string =>
    withPictures(withLinks(html, path, pages, shownAt), path, files);
  const zip = source.isCourse ? undefined : folderZip(source.repository);
  const site = new Map([...assets.files, ...mapValues(players, (data) => toBytes(picturePage(data)))]);
  if (zip !== undefined) site.set(FOLDER_ZIP, zip);
  for (const [path, { html, solving }] of texts) {
    const solvedAt = solving && solvePath(solving.task.exercise.id);
    const text = withEnlarging(resolved(html, path, path));
    site.set(path, toBytes(renderTextPage(source.title, path, text, solvedAt)));
    if (solving === undefined || solvedAt === undefined) continue;
    const { task } = solving;
    const handout = withNewTabs(resolved(solving.html, path, solvedAt));
    const page = { task, handout, hasExamples: players.has(examplesPath(task.exercise.id)) };
    for (const file of solveFiles(page, source, assets, zip)) site.set(...file);
  }
  const labs = source.labs.map((lab) => {
    const path = handoutPath(lab.manifest);
    const examples = players.get(examplesPath(lab.manifest.id))?.examples ?? [];
    return { lab, examples, summary: withLinks(summaryOf(pages.get(path) ?? ''), path, pages, INDEX) };
  });
  return site.set(INDEX, toBytes(renderFrontPage({ source, labs, pages })));
}

/** The scan can't read escaped text, so it also gets the pages, the pictures and the data as their reader does. */
function readableOf({ files, texts, players, tasks }: Contents, title: string): Tree {
  const drawings = new Map([...files].filter(([path]) => path.endsWith('.svg')));
  const readable = new Map([
    ...mapValues(texts, ({ html }) => textOf(html)),
    ...mapValues(drawings, (svg) => textOf(svg.toString('utf8'))),
    ...mapValues(players, (data) => JSON.stringify(data)),
    ...tasks.map((task) => [solvePath(task.exercise.id), JSON.stringify(task)] as const),
    [INDEX, title],
  ]);
  return mapValues(readable, toBytes);
}

/** All that a link can lead to. Only the texts and the front page have anchors. */
function pagesOf({ texts, players, tasks }: Contents): Pages {
  const others = [...players.keys(), ...tasks.map(({ exercise }) => solvePath(exercise.id))];
  return new Map([
    [INDEX, `<h2 id="${LABS_ANCHOR}"><h2 id="${LOCAL_ANCHOR}">`],
    ...others.map((path) => [path, ''] as const),
    ...mapValues(texts, ({ html }) => html),
  ]);
}

/** The first paragraph of a handout that is no note and has no picture, without the links to its own headings. */
function summaryOf(handout: string): string {
  const paragraphs = [...handout.matchAll(/<p>(.*?)<\/p>/gs)].map(([, html = '']) => html);
  const first = paragraphs.find((html) => !/^<strong>|<img /.test(html)) ?? '';
  return first.replace(/<a href="#[^>]*>(.*?)<\/a>/gs, '$1');
}

function mapValues<A, B>(map: ReadonlyMap<string, A>, change: (value: A, key: string) => B): Map<string, B> {
  return new Map([...map].map(([key, value]) => [key, change(value, key)]));
}

function toBytes(text: string): Buffer {
  return Buffer.from(text);
}
