import fc from 'fast-check';
import type { Nodes } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { gfm } from 'micromark-extension-gfm';
import { expect, it } from 'vitest';
import { escapeInline } from '../../../src/feedback/formats/markdown-text.ts';

const PIECES = [
  ...'\\`*_{}[]()#+-=!|~$&<>@:.1aø \n',
  '@org/team',
  '#12',
  'https://a.b',
  'www.a.b',
  ':tada:',
  '&amp;',
  '<b>',
  '👩‍💻',
];
const nodesOf = (node: Nodes): Nodes[] => [
  node,
  ...('children' in node ? node.children.flatMap(nodesOf) : []),
];

it.each([
  ['', '', ['paragraph']],
  ['# ', '', ['heading']],
  ['- ', '', ['list', 'listItem', 'paragraph']],
  ['| ', ' |\n| - |', ['table', 'tableRow', 'tableCell']],
])('keeps any text the same after "%s", without markup or mentions', (before, after, types) => {
  fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...PIECES) }), (text) => {
      fc.pre(text.trim() !== '');
      const options = { extensions: [gfm()], mdastExtensions: [gfmFromMarkdown()] };
      const nodes = nodesOf(fromMarkdown(before + escapeInline(text) + after, options));
      expect(
        nodes.map(({ type }) => type).filter((type) => !['root', 'text', 'inlineCode'].includes(type)),
      ).toEqual(types);
      expect(nodes.map((node) => ('value' in node ? node.value : '')).join('')).toBe(
        text.replace(/\s+/g, ' ').trim(),
      );
      for (const node of nodes) if (node.type === 'text') expect(node.value).not.toMatch(/@\w|#\d|:tada:/);
    }),
    { seed: 1, numRuns: 60 },
  );
});
