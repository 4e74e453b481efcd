import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { extname, join, sep } from 'node:path';
import { type Answer, type LocalServer, serveLocally } from '../../feedback/viewer/page/local-server.ts';
import { now } from '../../files/times.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { UsageError } from '../../usage-error.ts';
import { openRoom } from '../exam/room/room.ts';
import { membersOf } from '../gradebook/actions/adjust.ts';
import { recordAttempt } from '../gradebook/actions/attempts.ts';
import { decide, parseRequestName } from '../gradebook/actions/decide.ts';
import { needsRelease, release, wasRevealed } from '../gradebook/actions/release.ts';
import { openBook } from '../gradebook/book/book.ts';
import { rememberResults } from '../gradebook/results/results.ts';
import { changeFolder } from '../gradebook/tables/change.ts';
import { readPolicy } from '../gradebook/tables/policy.ts';
import { termOf } from '../gradebook/term.ts';
import { type SiteOptions, siteOf } from '../pages/site.ts';
import { workPath } from '../pages/site-view.tsx';

interface ServeOptions extends Pick<SiteOptions, 'repositoryUrl'> {
  /** The private folder. */
  readonly folder: string;
  /** Who makes the decisions. */
  readonly by: string;
  /** For the code that oral exams run. */
  readonly sandbox?: Sandbox['kind'];
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.pdf': 'application/pdf',
};

/**
 * Serves the report on this machine. Each page shows the current contents of the private folder, and its forms change them.
 * The paths are those of the private folder, so that links to packets and comparisons work as in the written report.
 */
export async function serveReport({
  folder,
  by,
  repositoryUrl,
  sandbox = 'bubblewrap',
}: ServeOptions): Promise<LocalServer> {
  const results = rememberResults();
  const read = () => {
    const { course, text } = readPolicy(folder);
    return { book: openBook(folder, course, { results }), policyText: text };
  };
  const options: SiteOptions = { ...(repositoryUrl && { repositoryUrl }), isServed: true };
  const room = await openRoom({ read: () => termOf(read().book), by, sandbox });

  const answer = async (path: string, form?: URLSearchParams): Promise<Answer | undefined> => {
    if (path === '') return { location: 'report/index.html' };
    if (path.startsWith('exam/')) return room.answer(path.slice('exam/'.length), form);
    const name = path.startsWith('report/') ? path.slice('report/'.length) : undefined;
    if (name === undefined) return form === undefined ? fileIn(folder, path) : undefined;
    if (form !== undefined) return changeFolder(folder, () => submit(name, form));
    const { book, policyText } = read();
    const page = siteOf(termOf(book), policyText, options).get(name);
    return page && { type: TYPES['.html'] ?? '', body: page() };
  };

  const serverId = randomUUID();
  /** A form that is sent again changes nothing. */
  const submit = (name: string, form: URLSearchParams): Answer | undefined => {
    const { book } = read();
    const field = (key: string) => form.get(key)?.trim() ?? '';
    const lab = field('lab');
    const at = now();
    if (name === 'release') {
      const term = termOf(book);
      const isRepeated = book.releases.some((one) => one.lab === lab) && !needsRelease(term, lab);
      if (!isRepeated) release(book, { lab, by, at, reveal: wasRevealed(term, lab) });
      return { location: `report/labs/${lab}.html` };
    }
    const owner = field('owner');
    if (name === 'approve') {
      const kind = field('outcome');
      if (kind !== 'approved' && kind !== 'not-approved')
        throw new UsageError('Nothing was recorded: choose an outcome.');
      const logins = [...new Set(form.getAll('member'))];
      const stranger = logins.find((login) => !membersOf(book, owner, lab).includes(login));
      if (stranger !== undefined)
        throw new UsageError(`Nothing was recorded: ${stranger} is not in ${owner}. Reload the page.`);
      const attendees = logins.map((login) => ({ login, commit: field(`commit-${login}`) }));
      const key = JSON.stringify([field('form') || serverId, lab, kind, logins, field('comment')]);
      recordAttempt(book, attendees, { lab, kind, reason: field('comment'), by, at }, key);
      return { location: `report/${workPath({ lab, owner })}#approval` };
    }
    if (name !== 'adjust' && name !== 'lift') return undefined;
    const reason = [field('check'), field('comment')].filter(Boolean).join(': ');
    const change =
      name === 'lift'
        ? ({ kind: 'lift-limit', value: field('commit') } as const)
        : ({ kind: 'points', value: field('points') } as const);
    const row = { ...change, lab, reason, by, at };
    const members = membersOf(book, owner, lab);
    // Nothing is recorded if the grades of these students can't be read.
    for (const login of members) book.recordOf(login);
    const request = parseRequestName(field('request') || undefined);
    const key = JSON.stringify([field('form') || serverId, lab, owner, row.value, reason, request]);
    decide(folder, book.course, { ...row, name: owner, request }, key);
    return { location: `report/${workPath({ lab, owner })}#adjustments` };
  };
  const server = await serveLocally({ answer, connect: room.connect });
  return { ...server, close: () => room.close().then(server.close) };
}

/** A page of the oral exams or of the comparison of submissions. */
function fileIn(folder: string, path: string): Answer | undefined {
  const type = TYPES[extname(path)];
  const file = join(folder, path);
  if (type === undefined || !existsSync(file)) return undefined;
  const isPublished = ['oral', 'similarity'].some((name) =>
    realpathSync(file).startsWith(join(realpathSync(folder), name) + sep),
  );
  return isPublished ? { type, body: readFileSync(file) } : undefined;
}
