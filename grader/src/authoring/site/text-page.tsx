/** The frame of a page for reading. */
import type { ComponentChildren } from 'preact';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import THEME from '../../feedback/viewer/page/theme.css?inline';
import COMMANDS_STYLE from './commands.css?inline';
import { addressOf } from './links.ts';
import { textOf } from './markdown-html.ts';
import { INDEX } from './paths.ts';
import STYLE from './site.css?inline';

export const TEXT_STYLE: string = THEME + STYLE + COMMANDS_STYLE;

export function titleOf(html: string): string | undefined {
  const heading = /<h1 .*?<\/h1>/s.exec(html)?.[0];
  return heading && textOf(heading);
}

/** `solvedAt` is the page that shows the same text beside an editor. */
export function renderTextPage(siteTitle: string, path: string, html: string, solvedAt?: string): string {
  const content: ComponentChildren = (
    <>
      <nav aria-label="Site">
        <a href={addressOf(INDEX, path)}>{siteTitle}</a>
        {solvedAt !== undefined && (
          <a href={addressOf(solvedAt, path)} class="button primary">
            Solve it in your browser
          </a>
        )}
      </nav>
      <main dangerouslySetInnerHTML={{ __html: html }} />
    </>
  );
  return renderFile(titleOf(html) ?? siteTitle, content, { style: TEXT_STYLE });
}
