import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { extname, join, posix, sep } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { labNumber } from '../../course/policy/lab-id.ts';
import { type Answer, type LocalServer, serveLocally } from '../../feedback/viewer/page/local-server.ts';
import { WANTS_REPLY } from '../../feedback/viewer/page/reply.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { UsageError } from '../../usage-error.ts';
import { openRoom } from '../exam/room/room.ts';
import { openBook, readPolicy, rememberResults, termOf } from '../gradebook/gradebook.ts';
import { ChangeLine } from '../pages/frame/activity.tsx';
import { workPath } from '../pages/frame/site-view.tsx';
import { type SiteOptions, siteOf } from '../pages/site.ts';
import { refusalOf, replyWith } from '../replies.ts';
import { fieldOf } from './forms.ts';
import { type Grade, type Result, UndoLog } from './undo-log.ts';

interface ServeOptions extends Pick<SiteOptions, 'repositoryUrl' | 'given'> {
  /** The private folder. */
  readonly folder: string;
  /** Who makes the decisions. */
  readonly by: string;
  /** For the code that oral exams and grading run. */
  readonly sandbox?: Sandbox['kind'];
  /** Replaces the grading of submissions. */
  readonly grade?: Grade;
}

interface ReportServer extends LocalServer {
  /** The student's window of an exam has a port of its own. */
  readonly studentAddress: string;
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.pdf': 'application/pdf',
};

/** Addresses that take a form of their own name, for programs. Each gives the page to show next. */
const ROUTES = new Map<string, (work: { readonly lab: string; readonly owner: string }) => string>([
  ['release', ({ lab }) => `labs/${lab}.html`],
  ['approve', (work) => `${workPath(work)}#approval`],
  ['adjust', (work) => `${workPath(work)}#adjustments`],
  ['lift', (work) => `${workPath(work)}#adjustments`],
]);

/**
 * Serves the report on this machine. Each page shows the current contents of the private folder, and its forms change them.
 * The paths are those of the private folder, so that links to packets and comparisons work as in the written report.
 */
export async function serveReport({
  folder,
  by,
  repositoryUrl,
  given = {},
  sandbox = 'bubblewrap',
  grade = async (lab, student) => {
    const { batch } = await import('../grading/batch.ts');
    const options = { private: folder, labs: String(labNumber(lab)), student, sandbox, pseudonyms: false };
    return (await batch(readPolicy(folder).course, options)) === 0;
  },
}: ServeOptions): Promise<ReportServer> {
  const results = rememberResults();
  const read = () => {
    const { course, text } = readPolicy(folder);
    return { book: openBook(folder, course, { results }), policyText: text };
  };
  const options: SiteOptions = { ...(repositoryUrl && { repositoryUrl }), given, isServed: true };
  const room = await openRoom({ read: () => termOf(read().book), by, sandbox });
  const history = new UndoLog(folder, () => read().book, by, grade);

  const site = (result: Result = {}): ReturnType<typeof siteOf> => {
    const { book, policyText } = read();
    return siteOf(termOf(book), policyText, { ...options, activity: { ...history.activity, ...result } });
  };
  const page = (name: string, result?: Result): Answer | undefined => {
    const body = name.endsWith('.html') ? site(result).get(name)?.() : undefined;
    return body === undefined ? undefined : { type: TYPES['.html'] ?? '', body };
  };

  const submit = async (name: string, form: URLSearchParams): Promise<Answer | undefined> => {
    const next = ROUTES.get(name)?.({ lab: fieldOf(form, 'lab'), owner: fieldOf(form, 'owner') });
    if (next === undefined && !form.has('action')) return undefined;
    const result = history.submit(next === undefined ? fieldOf(form, 'action') : name, form);
    if (next !== undefined) return { location: `report/${next}` };
    // Grading begins before the next page is rendered, because it may find nothing left to do.
    await setImmediate();
    if (!form.has(WANTS_REPLY)) return page(name, result) ?? { location: 'report/index.html' };
    if (result.isIdle) throw new UsageError(`${result.message} Reload the page to see it.`);
    const { change } = result;
    return replyWith({
      ...result,
      // A new login, for example, takes away the page that sent the form.
      next: site().has(name) ? undefined : posix.relative(posix.dirname(`/${name}`), '/index.html'),
      change: change && { id: change.id, html: render(h(ChangeLine, change)) },
    });
  };

  const route = async (path: string, form?: URLSearchParams): Promise<Answer | undefined> => {
    if (path === '') return { location: 'report/index.html' };
    if (path.startsWith('exam/')) return room.answer(path.slice('exam/'.length), form);
    const name = path.startsWith('report/') ? path.slice('report/'.length) : undefined;
    if (name === undefined) return form === undefined ? fileIn(folder, path) : undefined;
    return form === undefined ? page(name) : submit(name, form);
  };
  const answer: typeof route = (path, form) =>
    route(path, form).catch((error: unknown) => {
      throw form === undefined ? error : new UsageError(refusalOf(error));
    });
  const server = await serveLocally({ answer, connect: room.connect }).catch(async (error: unknown) => {
    await room.close();
    throw error;
  });
  return {
    ...server,
    studentAddress: room.studentAddress,
    close: () =>
      room
        .close()
        .then(server.close)
        .then(() => history.grading),
  };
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
