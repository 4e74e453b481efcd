import type { PhrasingContent } from 'mdast';
import { type Options, toMarkdown } from 'mdast-util-to-markdown';
import { plainText } from '../../plain-text.ts';

/** Markup that GitHub adds to CommonMark, and characters that could end the Markdown around the text. */
const OPTIONS: Options = {
  unsafe: [...'|~$#]<'].map((character) => ({ character, inConstruct: 'phrasing' })),
};

const WORD = /([\w@#:/.+%?=&-]+)/;
/** GitHub finds mentions, references, addresses and emoji codes after it has removed all escapes. It skips only code. */
const LINKED = /@[\w.-]|#\d|\bgh-\d|:\/\/|www\.|:(?!\d\d:)[\w+-]+:/i;

/** Text as one line of Markdown: without links, mentions, HTML or other markup. */
export function escapeInline(text: string): string {
  // Emoji and some scripts need the two joiners.
  const line = text
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/[^\u200c\u200d]+/g, plainText);
  const children: PhrasingContent[] = [];
  for (const value of line.split(WORD).filter((part) => part !== '')) {
    const last = children.at(-1);
    if (LINKED.test(value)) children.push({ type: 'inlineCode', value });
    else if (last?.type === 'text') last.value += value;
    else children.push({ type: 'text', value });
  }
  return toMarkdown({ type: 'paragraph', children }, OPTIONS).trimEnd();
}

export function formatCodeBlock(text: string): string {
  return toMarkdown({ type: 'code', lang: 'text', value: plainText(text) }).trimEnd();
}
