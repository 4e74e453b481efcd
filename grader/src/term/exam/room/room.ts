/** The server of the exam's pages. The student's window has its own port and token, so it can reach nothing else. */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { type WebSocket, WebSocketServer } from 'ws';
import { readLabOf } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { type Answer, type Handlers, serveLocally } from '../../../feedback/viewer/page/local-server.ts';
import { WANTS_REPLY } from '../../../feedback/viewer/page/reply.ts';
import { withSandbox } from '../../../jail/open.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { type Term, withEffects } from '../../gradebook/gradebook.ts';
import { replyWith } from '../../replies.ts';
import { prepareExams } from '../draw.ts';
import { printedKeys, printedQuestions } from '../print.tsx';
import { Desk } from './desk.ts';
import { type Entries, entriesOf, readDraft, type Sitting } from './drafts.ts';
import { examPage, factsOf } from './examiner.tsx';
import { recordOutcome, undoOutcome } from './outcome.ts';
import { type Agenda, agendaOf, continuing, examineeOf, needsQuestions, replayOf } from './queue.ts';
import { pathOf, queuePage } from './queue-page.tsx';
import { Session } from './session.ts';
import { studentWindow } from './stage.tsx';

interface RoomOptions {
  /** Reads the term as it is now. */
  readonly read: () => Term;
  readonly by: string;
  readonly sandbox: Sandbox['kind'];
}

/** `answer` takes a path below `exam/`. */
interface Room extends Required<Handlers> {
  readonly studentAddress: string;
  readonly close: () => Promise<void>;
}

/** In bytes. */
const MAX_MESSAGE = 100_000;

const html = (body: string): Answer => ({ type: 'text/html; charset=utf-8', body });

export async function openRoom({ read, by, sandbox }: RoomOptions): Promise<Room> {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_MESSAGE });
  const desks = new Map<string, Desk>();
  const accept =
    (add: (desk: Desk, socket: WebSocket, query: URLSearchParams) => void): Room['connect'] =>
    (request: IncomingMessage, stream, head) =>
      sockets.handleUpgrade(request, stream, head, (socket) => {
        const query = new URLSearchParams(request.url?.split('?')[1]);
        const id = query.get('desk') ?? '';
        const desk = desks.get(id) ?? new Desk();
        desks.set(id, desk);
        socket.on('error', () => socket.terminate());
        try {
          add(desk, socket, query);
        } catch {
          // The folder has become unreadable since the page was made. Loading it again says why.
          socket.terminate();
        }
      });
  /** What each exam's page has seen, by the id of its form. */
  const pages = new Map<string | null, Entries>();
  const sittingOf = (term: Term, login: string, page: string | null = null): Sitting | undefined => {
    const entry = term.students.find((one) => one.student.login === login);
    return (
      entry && { folder: term.book.folder, by, examinee: examineeOf(term, entry), seen: pages.get(page) }
    );
  };
  const student = await serveLocally({
    answer: async (path) => (path === '' ? html(studentWindow()) : undefined),
    connect: accept((desk, socket) => desk.addStudent(socket)),
  });

  const answer: Room['answer'] = async (path, form) => {
    const term = read();
    if (path === 'index.html') return html(queuePage(term, student.address));
    const [, login = '', action] = /^(.*)\.(html|print|questions|prepare|record|undo)$/.exec(path) ?? [];
    const sitting = sittingOf(term, login);
    if (sitting === undefined) return undefined;
    const agenda = agendaOf(term, sitting.examinee);
    if (form === undefined) {
      if (action === 'print' || action === 'questions') {
        const examined = { book: term.book, entry: sitting.examinee.entry };
        const { plan } = continuing(agenda, readDraft(sitting));
        if (action === 'questions') return html(printedQuestions(examined, plan));
        const questions = plan.map((one) => ({ ...one, replay: replayOf(sitting.folder, one) }));
        return html(printedKeys(examined, [factsOf(sitting, agenda)], questions));
      }
      if (action !== 'html') return undefined;
      const page = { id: randomUUID(), draft: readDraft(sitting), window: student.address };
      pages.set(page.id, entriesOf(page.draft));
      return html(examPage(term.book, sitting, agenda, page));
    }
    if (action === 'prepare') await prepare(term, agenda, sandbox);
    const decide = (): boolean => {
      // No other examiner can record an outcome between this reading and the change.
      const locked = read();
      const current = sittingOf(locked, login, form.get('form')) ?? sitting;
      if (action === 'undo') undoOutcome(locked.book, current, form.get('id') ?? '');
      return action === 'record' && recordOutcome(locked.book, current, agenda, form);
    };
    const subject = { name: `@${login}`, lab: '' };
    const { result: isRecorded, lines } = withEffects(term.book.folder, () => read().book, subject, decide);
    const next = isRecorded ? 'index.html' : pathOf(login, 'html');
    return form.has(WANTS_REPLY)
      ? replyWith({ next, message: lines.join('\n') })
      : { location: `exam/${next}` };
  };
  const connect = accept((desk, socket, query) => {
    const login = query.get('login') ?? '';
    const term = login === '' ? undefined : read();
    const sitting = term && sittingOf(term, login, query.get('form'));
    desk.addExaminer(
      socket,
      term && sitting && new Session(sitting, agendaOf(term, sitting.examinee), sandbox),
    );
  });
  const close = async (): Promise<void> => {
    for (const socket of sockets.clients) socket.terminate();
    await student.close();
  };
  return { answer, connect, studentAddress: student.address, close };
}

async function prepare(term: Term, { labs }: Agenda, kind: Sandbox['kind']): Promise<void> {
  const folder = join(term.book.folder, 'oral');
  await withSandbox(kind, async (sandbox) => {
    for (const { own, exam } of labs.filter((one) => needsQuestions(one.exam))) {
      const owner = term.labs.flatMap(({ owners }) => owners).find(({ work }) => work === own.work);
      if (owner === undefined) continue;
      const drawing = {
        sandbox,
        term,
        lab: readLabOf(term.book.course, labNumber(own.work.lab)),
        folder,
        seed: exam?.seed,
      };
      await prepareExams(drawing, owner, [own]);
    }
  });
}
