/** The texts, examples and tasks of a site, before they become pages. */
import type { Tree } from '../../course/assignment-manifest.ts';
import { hasSockets, type Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { labExamples } from '../../feedback/examples/lab-examples.ts';
import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { REQUIREMENT } from '../handout/staged-text.ts';
import { type Offer, withCounterparts, withLocalNote } from './commands.ts';
import { addressOf, pagePath } from './links.ts';
import { markdownHtml } from './markdown-html.ts';
import {
  examplesPath,
  handoutPath,
  INDEX,
  LOCAL_ANCHOR,
  MANUAL,
  RULES,
  solvePath,
  TUTORIAL_GUIDE,
} from './paths.ts';
import type { SiteSource } from './source.ts';
import { labTask, type Task, titleOfLab } from './tasks.ts';
import { tutorialTask } from './tutorial.ts';

/** A page for reading, as HTML whose links and pictures aren't resolved yet. */
interface Text {
  readonly html: string;
  /** What the reader can solve, and the same text as it stands beside the editor. */
  readonly solving?: { readonly task: Task; readonly html: string };
}

export interface Contents {
  /** The files of the repository that texts and pictures come from. */
  readonly files: Tree;
  /** By the path of their page. */
  readonly texts: ReadonlyMap<string, Text>;
  /** The data of each page of examples, by its path. */
  readonly players: ReadonlyMap<string, PageData>;
  readonly tasks: readonly Task[];
}

export function contentsOf(source: SiteSource): Contents {
  const isShown = (path: string): boolean =>
    path.startsWith('labs/') || path.startsWith(MANUAL) || path === RULES;
  const files = new Map([...source.repository].filter(([path]) => isShown(path)));
  const texts = new Map<string, Text>();
  for (const [path, content] of files)
    if (path.endsWith('.md'))
      texts.set(pagePath(path), { html: withLocalNote(markdownHtml(content.toString('utf8'))) });
  const guide = texts.get(pagePath(TUTORIAL_GUIDE));
  const firstTask = tutorialTask(source);
  if (guide && firstTask) texts.set(pagePath(TUTORIAL_GUIDE), { ...guide, solving: firstTask });
  const players = new Map<string, PageData>();
  for (const lab of source.labs) {
    const { manifest } = lab;
    const examples = labExamples(lab);
    texts.set(handoutPath(manifest), handoutOf(lab, examples, source));
    if (hasSockets(lab)) texts.set(solvePath(manifest.id), { html: socketsNotice(lab) });
    const site = { handoutUrl: addressOf(handoutPath(manifest), examplesPath(manifest.id)) };
    const shown = examples.map((example) => ({ ...example, site }));
    if (shown[0] !== undefined) players.set(examplesPath(manifest.id), { ...shown[0], examples: shown });
  }
  return { files, texts, players, tasks: [...texts.values()].flatMap(({ solving }) => solving?.task ?? []) };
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
