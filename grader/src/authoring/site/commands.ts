/**
 * Handouts are written for a terminal and a repository. This turns their commands and paths into links and buttons, or says that
 * they need the reader's computer. It works on the result of `markdownHtml`, and its addresses start at the top of the site.
 */
import { examplesPath, INDEX, LOCAL_ANCHOR, RULES, solvePath } from './paths.ts';

/** What a site can do for a lab. */
export interface Offer {
  readonly id: string;
  readonly folder: string;
  readonly hasEditor: boolean;
  /** The names of its examples, such as `correct` and `4.7`. */
  readonly examples: readonly string[];
}

/** A command's counterpart on the site: a page, and for a check, its word for `--only`. */
interface Counterpart {
  readonly label: string;
  readonly address: string;
  readonly only?: string;
}

const LOCAL = `/${INDEX}#${LOCAL_ANCHOR}`;
/** Links, headings and summaries match first, because they can't contain a link or a button. */
const CODE = /<(a|h\d|summary)\b.*?<\/\1>|<pre[^>]*><code[^>]*>(.*?)<\/code><\/pre>|<code>(.*?)<\/code>/gs;
const COMMAND = /^(?:npm run (lab\d+) -- )?--(?:(example)(?: ([\d.]+))?|check(?: --only (\w[\w.-]*))?)$/;
const REPOSITORY_PATH = /^(skeletons\b|(labs|harness\/src|docs|\.lab)\/)/;

/** The handout of `lab`. Beside the editor, a check starts in place. Elsewhere the command stays visible, for readers with a terminal. */
export function withCounterparts(html: string, lab: Offer, isBesideEditor: boolean): string {
  const control = ({ address, only }: Counterpart, text: string, style: string): string =>
    isBesideEditor && only !== undefined
      ? `<button type="button" data-check="${only}">${text}</button>`
      : `<a href="${address}"${style}>${text}</a>`;
  const block = (whole: string, text: string): string => {
    const lines = text.trim().split('\n');
    const controls = lines.flatMap((line) => {
      const found = counterpartOf(line, lab);
      if (found === undefined) return [];
      const button = control(found, found.label, ' class="button"');
      return `<p class="command">${button}${isBesideEditor ? '' : ` <code>${line}</code>`}</p>`;
    });
    if (controls.length === lines.length) return controls.join('\n');
    return lines.some(isCommand)
      ? `<p class="local"><a href="${LOCAL}">On your computer:</a></p>${whole}`
      : whole;
  };
  const inline = (whole: string, text: string): string => {
    const found = counterpartOf(text, lab);
    if (found !== undefined) return control(found, isBesideEditor ? found.label : whole, '');
    if (isCommand(text)) return `${whole} (<a href="${LOCAL}">on your computer</a>)`;
    const own = `skeletons/${lab.folder}/`;
    if (!lab.hasEditor || !`${text}/`.startsWith(own)) return linkedPath(whole, text);
    const name = text.length > own.length ? `<code>${text.slice(own.length)}</code>` : 'the editor';
    return isBesideEditor ? name : `<a href="/${solvePath(lab.id)}">${name}</a>`;
  };
  return replaceCode(html, block, inline);
}

/** A page of the manual. Its commands stay as they are, below a note that says where they work. */
export function withLocalNote(html: string): string {
  let isLocal = false;
  const note = (whole: string, text: string): string => {
    isLocal ||=
      text.split('\n').some(isCommand) || text.split(/\s/).some((word) => REPOSITORY_PATH.test(word));
    return whole;
  };
  const linked = replaceCode(html, note, (whole, text) => linkedPath(note(whole, text), text));
  const text = `<p class="note">The commands and paths on this page are those of the labs' folder <a href="${LOCAL}">on your computer</a>.</p>`;
  return isLocal ? linked.replace(/^(.*?<\/h1>)?/s, `$&\n${text}`) : linked;
}

type Replace = (whole: string, text: string) => string;

function replaceCode(html: string, block: Replace, inline: Replace): string {
  return html.replace(CODE, (whole, _tag, ofBlock?: string, ofLine?: string) => {
    if (ofBlock !== undefined) return block(whole, ofBlock);
    return ofLine === undefined ? whole : inline(whole, ofLine);
  });
}

function isCommand(text: string): boolean {
  return /^np[mx] \S/.test(text);
}

function linkedPath(whole: string, text: string): string {
  if (text === RULES) return `<a href="/${RULES}">${whole}</a>`;
  return REPOSITORY_PATH.test(text) ? `<a href="${LOCAL}">${whole}</a>` : whole;
}

function counterpartOf(command: string, lab: Offer): Counterpart | undefined {
  const [found, id = lab.id, isExample, requirement, word] = COMMAND.exec(command) ?? [];
  if (found === undefined || id !== lab.id) return undefined;
  if (isExample) {
    const name = requirement ?? 'correct';
    if (!lab.examples.includes(name)) return undefined;
    const label = requirement === undefined ? 'Watch the example' : `Watch example ${requirement}`;
    return { label, address: `/${examplesPath(id)}?example=${name}` };
  }
  if (!lab.hasEditor) return undefined;
  if (word === undefined) return { label: 'Check all', address: `/${solvePath(id)}`, only: '' };
  const label = /^stage\d+$/.test(word) ? `Check ${word.replace('stage', 'stage ')}` : `Check “${word}”`;
  return { label, address: `/${solvePath(id)}?only=${word}`, only: word };
}
