/** The links and pictures of a page. A link to something that the site lacks becomes its text, and so does such a picture. */
import { posix } from 'node:path';
import { unescape as decodePercents } from 'node:querystring';
import type { Tree } from '../../course/assignment-manifest.ts';
import { idOfAnchor, textOf } from './markdown-html.ts';

/** The HTML of each page, by its path in the site. */
export type Pages = ReadonlyMap<string, string>;

const LINK = /<a href="([^"]*)"([^>]*)>(.*?)<\/a>/gs;
const PICTURE = /<img src="([^"]*)" alt="([^"]*)"[^>]*>/g;
const OTHER_SITE = /^([a-z][a-z\d+.-]*:|\/\/)/i;
const PICTURE_TYPES: Readonly<Record<string, string>> = {
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.avif': 'image/avif',
};

export function pagePath(markdownPath: string): string {
  return markdownPath.replace(/\.md$/, '.html');
}

/** The relative address of the file `to` on the page `from`. */
export function addressOf(to: string, from: string): string {
  return posix
    .relative(posix.dirname(`/${from}`), `/${to}`)
    .split('/')
    .map(encodeURIComponent)
    .join('/');
}

/** Points the links in `html`, which is the page `path`, at the `pages` of the site. `shownAt` is another page that shows this text. */
export function withLinks(html: string, path: string, pages: Pages, shownAt: string = path): string {
  return html.replace(LINK, (link, address: string, attributes: string, text: string) => {
    if (OTHER_SITE.test(address)) return link;
    const [, file = '', query = '', written = ''] = /^([^?#]*)(\?[^#]*)?(?:#(.*))?$/.exec(address) ?? [];
    const anchor = idOfAnchor(written);
    const named = file === '' ? path : resolveAddress(file, path);
    const target = [pagePath(named), `${named}/README.html`].find((one) => pages.has(one));
    if (target === undefined) return text;
    const hasAnchor = anchor !== '' && pages.get(target)?.includes(` id="${decodePercents(anchor)}"`);
    if (target === path) return hasAnchor ? `<a href="#${anchor}"${attributes}>${text}</a>` : text;
    return `<a href="${addressOf(target, shownAt)}${query}${hasAnchor ? `#${anchor}` : ''}"${attributes}>${text}</a>`;
  });
}

/** Opens each link to another page in a new tab, so that the editor and its result stay. */
export function withNewTabs(html: string): string {
  return html.replace(/<a href="(?!#)[^"]*"/g, '$& target="_blank"');
}

/** Embeds the pictures, since an SVG file that is opened by itself could run a script. */
export function withPictures(html: string, path: string, files: Tree): string {
  return html.replace(PICTURE, (_, address: string, description: string) => {
    const file = resolveAddress(address.replace(/[?#].*/, ''), path);
    const type = PICTURE_TYPES[posix.extname(file).toLowerCase()];
    const content = files.get(file);
    if (type === undefined || content === undefined) return description;
    return `<img src="data:${type};base64,${content.toString('base64')}" alt="${description}">`;
  });
}

/** Lets a tap enlarge each picture that is no link. A checkbox does that without a script. */
export function withEnlarging(html: string): string {
  return html.replace(/<a .*?<\/a>|(<img [^>]*>)/gs, (link, picture?: string) =>
    picture === undefined
      ? link
      : `<label class="figure"><span class="enlarge"><input type="checkbox"> Enlarge, then swipe sideways</span> <span class="frame" tabindex="0">${picture}</span></label>`,
  );
}

/** As on GitHub, an address that starts with a slash starts at the root of the course. */
function resolveAddress(address: string, from: string): string {
  const start = address.startsWith('/') ? '.' : posix.dirname(from);
  return posix.join(start, decodePercents(textOf(address))).replace(/\/$/, '');
}
