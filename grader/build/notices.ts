/** The licenses of bundled packages, most of which require their notice in each copy. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NOTICES_HEADING } from '../src/course/tool.ts';
import { type BuiltFile, ROOT } from './bundle.ts';

const NOTICE_FILE = /^(licen[cs]e|copying|notice)\b/i;

/** The notices for all packages in these files. Packages with the same text share it. Throws if one doesn't name its license. */
export function noticesOf(built: readonly BuiltFile[]): string {
  const folders = built
    .flatMap(([, , , sources = []]) => sources)
    // esbuild also lists the files that it leaves out for browsers.
    .filter((path) => !path.startsWith('(disabled):'))
    .flatMap((path) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  const namesByText = new Map<string, Set<string>>();
  for (const folder of [...new Set(folders)].sort().map((path) => join(ROOT, path))) {
    const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const files = readdirSync(folder).filter((file) => NOTICE_FILE.test(file));
    if (files.length === 0 && license === undefined)
      throw new Error(`${name} is bundled, but has no license`);
    const texts = files
      .sort()
      .map((file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trim());
    const holder = author?.name ?? author ?? `the authors of ${name}`;
    const text =
      texts.join('\n\n') || `Copyright ${holder}\nLicense: ${license}. The package has no license file.`;
    namesByText.set(text, (namesByText.get(text) ?? new Set<string>()).add(`${name} ${version}`));
  }
  const sections = [...namesByText].map(([text, names]) => `${[...names].join('\n')}\n\n${text}`);
  return `${[NOTICES_HEADING, ...sections].join(`\n\n${'-'.repeat(80)}\n`)}\n`;
}
