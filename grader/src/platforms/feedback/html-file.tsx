import { micromark } from 'micromark';
import { gfm, gfmHtml } from 'micromark-extension-gfm';
import { labName } from '../../course/policy/lab-id.ts';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import { SCORES } from './lab-pages.ts';

const STYLE = `body{font:16px/1.5 system-ui;max-width:56rem;margin:28px auto;padding:0 16px;overflow-wrap:break-word}
table{border-collapse:collapse;display:block;overflow:auto}td,th{border:1px solid #ccc;padding:4px 12px}
pre{background:#f5f6f8;padding:16px;overflow:auto;font-size:14px}img{max-width:100%}hr{margin:40px 0}`;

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
