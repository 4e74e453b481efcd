/**
 * The manual shows commands with their output in `console` blocks. A command follows `$ `. A line with only `…` stands for any
 * lines, and `…` within a line for any text. All else must be what the command prints, apart from spaces and line breaks.
 */
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { readPages } from './pages.ts';

/** The code blocks of a page, in order. The block of a file has its name after the language, as in `csv roster.csv`. */
export function blocksIn(text) {
  return [...text.matchAll(/^( *)```(\w*) ?([^\n]*)\n(.*?)^\1```$/gms)].map(
    ([, indent, language, file, code]) => ({
      language,
      file,
      code: code.replace(new RegExp(`^${indent}`, 'gm'), ''),
    }),
  );
}

export function isShownAs(shown, printed) {
  const words = (text) => stripVTControlCharacters(text).trim().replace(/\s+/g, ' ');
  const pieces = shown.split('…').map((piece) => words(piece).replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(`^${pieces.join('.*?')}$`).test(words(printed));
}

/**
 * Goes through a page as its reader does. `save(name, text)` gets each file, and `run(command)` each command. It returns what the
 * command printed, which is compared unless the page shows no output for it. `isRead` chooses sections by their headings.
 */
export async function followPage(path, { run, save }, isRead = (_heading) => true) {
  const [{ text }] = readPages(path);
  const sections = text.split(/^(?=## )/m).filter((one) => isRead(/^#* ?(.*)/.exec(one)[1]));
  for (const { language, file, code } of blocksIn(sections.join(''))) {
    if (file !== '') await save(file, code);
    if (language !== 'console') continue;
    for (const exchange of code.split(/^\$ /m).slice(1)) {
      const [command, ...lines] = exchange.trimEnd().split('\n');
      const [shown, printed] = [lines.join('\n'), await run(command)];
      if (shown !== '' && !isShownAs(shown, printed)) expect.soft(printed, `${path}: ${command}`).toBe(shown);
    }
  }
}
