/** Reads the files of a site as its pages do. */
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect } from 'vitest';
import { listFiles } from '../../src/files/list.ts';
import type { CheckData, Exercise } from '../../src/playground/exercise.ts';

const EXERCISE = /<script type="application\/json" id="exercise">(.*?)<\/script>/s;
/** What only a student's repository has. */
const REPOSITORY_FILE = /RULES\.md|README\.md|(?<![\w-])(skeletons|labs|\.lab)\//;

export function exerciseOf(site: string, id: string): Exercise {
  return JSON.parse(EXERCISE.exec(readFileSync(join(site, `solve/${id}.html`), 'utf8'))[1]);
}

export function checksOf(site: string, { urls }: Exercise): CheckData {
  return JSON.parse(readFileSync(join(site, 'solve', urls.checks), 'utf8'));
}

/**
 * The addresses in pages and scripts that lead nowhere, or to the top of the host. Also the mentions of a repository's files, unless
 * they are links, or their page says where these files are.
 */
export function missingFiles(site: string): string[] {
  const read = (path: string): string => readFileSync(join(site, path), 'utf8');
  const isBroken = (from: string, address: string): boolean => {
    const [, file, anchor] = /^([^?#]*)[^#]*#?(.*)$/.exec(address);
    const target = file === '' ? from : posix.join(posix.dirname(from), decodeURIComponent(file));
    if (file.startsWith('/') || target.startsWith('..') || !existsSync(join(site, target))) return true;
    return anchor !== '' && !read(target).includes(` id="${decodeURIComponent(anchor)}"`);
  };
  const paths = listFiles(site).filter((path) => /^(?!examples\/).*\.(html|js)$/.test(path));
  const references = paths.map((path) => ({
    path,
    ...(path.endsWith('.js') ? ofScript : ofPage)(read(path)),
  }));
  expect(references.flatMap(({ addresses }) => addresses).length).toBeGreaterThan(100);
  return references.flatMap(({ path, addresses, mentions }) =>
    [...addresses.filter((address) => isBroken(path, address)), ...mentions].map((one) => `${path}: ${one}`),
  );
}

function ofScript(code: string) {
  return { addresses: code.match(/(?<=(?:from|import\(?)")\.\/[\w-]+\.js(?=")/g) ?? [], mentions: [] };
}

function ofPage(page: string) {
  const exercise: Exercise | null = JSON.parse(EXERCISE.exec(page)?.[1] ?? 'null');
  const html = page.replace(EXERCISE, '');
  const addresses = [
    ...(html.match(/(?<=<\w+ [^>]*(?:href|src)=")(?!https:|data:)[^"]*/g) ?? []),
    ...(exercise ? [exercise.site.indexUrl, ...Object.values(exercise.urls)] : []),
    ...(exercise?.stages.map(({ anchor }) => `#${anchor}`) ?? []),
  ];
  const unlinked = html.replace(/<a .*?<\/a>/gs, '');
  const text = (html.includes('<p class="note">') ? unlinked.replace(/<pre.*?<\/pre>/gs, '') : unlinked)
    .replace(/<style>.*?<\/style>/s, '')
    .replace(/<[^>]*>/g, ' ');
  return { addresses, mentions: text.split(/\s+/).filter((word) => REPOSITORY_FILE.test(word)) };
}
