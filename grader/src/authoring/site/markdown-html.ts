/**
 * Turns the Markdown of a course into HTML, with the anchors that GitHub gives its headings. A requirement's anchor is its number.
 * Raw HTML stays text, apart from comments and a few tags without attributes. So each tag in the result is ours, and
 * patterns can find it.
 */
import { micromark, type Options } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';

type HtmlExtension = NonNullable<Options['htmlExtensions']>[number];
type Handler = NonNullable<NonNullable<HtmlExtension['enter']>['htmlFlow']>;

const ESCAPED_COMMENT = /&lt;!--.*?--&gt;/gs;
const ESCAPED_HARMLESS_TAG = /&lt;(\/?(?:details|summary|b|i|em|strong|code|kbd|sub|sup|br)) ?\/?&gt;/g;
const CHARACTERS: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&amp;': '&',
};

/** The page for solving has these ids beside those of its handout. */
const PAGE_IDS = /^(exercise|bar|screen|handout|workbench|result|root|editor-keys|editor-panel)$/;

const startRawHtml: Handler = function () {
  this.buffer();
};
const endRawHtml: Handler = function () {
  this.raw(this.resume().replace(ESCAPED_COMMENT, '').replace(ESCAPED_HARMLESS_TAG, '<$1>'));
};
const RAW_HTML: HtmlExtension = {
  enter: { htmlFlow: startRawHtml, htmlText: startRawHtml },
  exit: { htmlFlow: endRawHtml, htmlText: endRawHtml },
};

export function markdownHtml(markdown: string): string {
  const anchors = new Set<string>();
  return micromark(markdown, { extensions: [gfm()], htmlExtensions: [gfmHtml(), RAW_HTML] })
    .replace(/<(h[1-6])>(.*?)<\/\1>/gs, (_, tag: string, heading: string) => {
      const anchor = newAnchor(textOf(heading), anchors);
      anchors.add(anchor);
      return `<${tag} id="${idOfAnchor(anchor)}">${heading}</${tag}>`;
    })
    .replace(/<li>(?=\s*(?:<p>)?<strong>(\d{1,3}\.\d+)<\/strong>)/g, '<li id="$1">')
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">'); // They may scroll, also with the keyboard.
}

/** A heading such as “Result” must not take the id of a part of the page. No other anchor has a colon. */
export function idOfAnchor(anchor: string): string {
  return anchor.replace(PAGE_IDS, 'heading:$1');
}

/** The text that a reader sees in the result of `markdownHtml`, or in a part of it. */
export function textOf(html: string): string {
  return html.replace(/<[^>]*>/g, '').replace(/&\w+;/g, (name) => CHARACTERS[name] ?? name);
}

function newAnchor(heading: string, taken: ReadonlySet<string>): string {
  const base = heading
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
  let anchor = base;
  for (let count = 1; taken.has(anchor); count++) anchor = `${base}-${count}`;
  return anchor;
}
