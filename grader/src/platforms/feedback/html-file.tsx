import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { labName } from '../../course/policy/lab-id.ts';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import STYLE from './html-file.css?inline';
import { SCORES } from './lab-pages.ts';

/** The page of a lab, its pictures and any personal scores, as one file that loads nothing. HTML in the pages stays text. */
export function htmlFile(lab: string | undefined, pages: ReadonlyMap<string, string>): string {
  const html = (lab === undefined ? [SCORES] : [`${lab}.md`, SCORES])
    .flatMap((path) => pages.get(path) ?? [])
    .map((page) => micromark(page, { extensions: [gfm()], htmlExtensions: [gfmHtml()] }))
    .join('<hr>')
    .replace(/(?<=<img src=")[^"]+/g, (path) => {
      const picture = pages.get(decodeURI(path));
      return picture === undefined
        ? path
        : `data:image/svg+xml;base64,${Buffer.from(picture).toString('base64')}`;
    });
  const title = lab === undefined ? 'Feedback' : `Feedback on ${labName(lab)}`;
  return renderFile(title, <main dangerouslySetInnerHTML={{ __html: html }} />, {
    style: STYLE,
  });
}
