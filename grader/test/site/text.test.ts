import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { withLinks, withPictures } from '../../src/authoring/site/links.ts';
import { markdownHtml } from '../../src/authoring/site/markdown-html.ts';
import { Shell } from '../../src/playground/page/shell.tsx';

const PAGE = 'labs/a/README.html';
const paragraph = (html: string): string => html.replace(/^<p>|<\/p>$/g, '');

describe('raw HTML', () => {
  it.each([
    '<script>alert(1)</script>',
    'a <img src=x onerror=alert(1)>',
    '<details open ontoggle=alert(1)>',
    '<a href="javascript:alert(1)">a</a>',
    '<scr<!-- -->ipt>',
    '`<details>`',
    '```\n<details>\n```',
    '&lt;details&gt;',
  ])('stays text in %j', (markdown) => {
    const html = markdownHtml(markdown).replace(/<\/?(p|pre|code)( tabindex="0")?>/g, '');
    expect(html).toContain('&lt;');
    expect(html).not.toContain('<');
  });

  it('keeps hints folded, and leaves out comments', () => {
    const html = markdownHtml(
      '<details><summary>Hint: a < b</summary>\n\nx<sub>1</sub><!-- to do -->\n\n</details>',
    );
    expect(html).toBe('<details><summary>Hint: a &lt; b</summary>\n<p>x<sub>1</sub></p>\n</details>');
  });
});

it('gives headings the anchors of GitHub', () => {
  const html = markdownHtml('# Stage 1: `a<b` & "så"\n\n## Points\n\n## Points');
  expect(html.match(/(?<=id=")[^"]*/g)).toEqual(['stage-1-ab--så', 'points', 'points-1']);
});

it('gives no heading an id of the page for solving, and still links to it', () => {
  const exercise = { stages: [], site: {}, urls: {} };
  const shell = render(h(Shell, { exercise, handout: '' }));
  const ids = ['exercise', ...(shell.match(/(?<= id=")[^"]*/g) ?? [])];
  expect(ids).toContain('result');
  for (const id of ids) {
    const html = markdownHtml(`## ${id}\n\n[a](#${id})`);
    const own = / id="(.*?)"/.exec(html)?.[1];
    expect(ids).not.toContain(own);
    expect(withLinks(html, PAGE, new Map([[PAGE, html]]))).toContain(`<a href="#${own}">`);
  }
});

it.each([
  ['../../docs/my%20page.md#så', '<a href="../../docs/my%20page.html#s%C3%A5">a</a>'],
  ['/docs/my%20page.md#gone', '<a href="../../docs/my%20page.html">a</a>'],
  ['../b/', '<a href="../b/README.html">a</a>'],
  ['#points', '<a href="#points">a</a>'],
  ['https://example.invalid/a.md', '<a href="https://example.invalid/a.md">a</a>'],
  ['#gone', 'a'],
  ['../c/README.md', 'a'],
  ['checks/a.check.ts', 'a'],
  ['../../../docs/my%20page.md', 'a'],
  ['%FF.md', 'a'],
  ['javascript:alert(1)', 'a'],
])('turns a link to %s into %s', (address, expected) => {
  const pages = new Map([
    [PAGE, markdownHtml('# Points')],
    ['labs/b/README.html', ''],
    ['docs/my page.html', markdownHtml('# Så')],
  ]);
  expect(paragraph(withLinks(markdownHtml(`[a](${address})`), PAGE, pages))).toBe(expected);
});

it('embeds a picture of the course, and replaces any other with its description', () => {
  const files = new Map([['labs/a/run.svg', Buffer.from('<svg/>')]]);
  const shown = (address: string) =>
    paragraph(withPictures(markdownHtml(`![A run](${address})`), PAGE, files));
  expect(shown('run.svg')).toContain('<img src="data:image/svg+xml;base64,PHN2Zy8+" alt="A run">');
  expect(['gone.svg', 'https://example.invalid/run.svg'].map(shown)).toEqual(['A run', 'A run']);
});
