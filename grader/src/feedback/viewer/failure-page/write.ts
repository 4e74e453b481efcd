/**
 * The page of a failure.
 *
 * `page-data.ts` describes its data, `fit.ts` cuts that down to the size limit, and `in-page.ts` makes it safe to embed.
 * This file writes it together with the script built from `browser/`. There, `app.tsx` shows the run and the details of a
 * step, `selection.ts` decides which step that is, and `position.ts` keeps it in the address. `layout.css` places the panes.
 */
import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import { writeFile } from '../../../files/write.ts';
import { jsonWithin, MAX_PAGE_BYTES } from './fit.ts';
import { jsonInPage, textInPage } from './in-page.ts';
import type { PageData } from './page-data.ts';

/** The built page without data, in `dist/`. */
const TEMPLATE = 'picture.html';

let template: string | undefined;

/** Writes the page for a failure atomically: a single file that works offline. */
export function writePicturePage(path: string, data: PageData): void {
  writeFile(path, picturePage(data));
}

export function picturePage(data: PageData): string {
  template ??= readFileSync(builtFile(TEMPLATE), 'utf8');
  const title = textInPage(`${data.check} – ${data.lab}`);
  // Replacement functions, because a string could contain `$&`.
  const page = template.replace('{{title}}', () => title);
  const json = data.explanation
    ? jsonWithin(data, MAX_PAGE_BYTES - Buffer.byteLength(page))
    : jsonInPage(data);
  return page.replace('{{data}}', () => json);
}
