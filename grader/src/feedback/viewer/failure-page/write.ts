import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import { writeFile } from '../../../files/write.ts';
import { jsonInPage, textInPage } from './in-page.ts';
import type { PageData } from './page-data.ts';

/** The built page without data, in `dist/`. */
const TEMPLATE = 'picture.html';

let template: string | undefined;

/** Creates the page for a failure: a single file that works offline. */
function picturePage(data: PageData): string {
  template ??= readFileSync(builtFile(TEMPLATE), 'utf8');
  const title = textInPage(`${data.check} – ${data.lab}`);
  // Replacement functions, because a string could contain `$&`.
  return template.replace('{{title}}', () => title).replace('{{data}}', () => jsonInPage(data));
}

/** Writes the page for a failure atomically. */
export function writePicturePage(path: string, data: PageData): void {
  writeFile(path, picturePage(data));
}
