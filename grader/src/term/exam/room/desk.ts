/** One tab of an examiner, and the student's window that belongs to it. */
import type { WebSocket } from 'ws';
import { parseValidJson } from '../../../files/json.ts';
import { refusalOf } from '../../replies.ts';
import { hasUnseen } from './drafts.ts';
import { examinerParts } from './examiner.tsx';
import { Action, type News, StudentAction } from './messages.ts';
import type { Session } from './session.ts';
import { stageParts } from './stage.tsx';

export class Desk {
  #examiner: WebSocket | undefined;
  #session: Session | undefined;
  #error: string | undefined;
  /** By window: what it has. */
  readonly #windows = new Map<WebSocket, News>();

  /** The queue has no session. */
  addExaminer(socket: WebSocket, session: Session | undefined): void {
    this.#examiner?.close();
    this.#leave();
    this.#examiner = socket;
    this.#session = session;
    this.#add(socket);
  }

  addStudent(socket: WebSocket): void {
    this.#add(socket);
  }

  #add(socket: WebSocket): void {
    this.#windows.set(socket, {});
    socket.on('message', (data) => {
      const isExaminer = socket === this.#examiner;
      const action = parseValidJson<Action>(String(data), isExaminer ? Action : StudentAction);
      if (action === undefined || !this.#windows.has(socket)) return;
      // An error stays until the examiner does something else. That of a text stays until the text is saved.
      const hasUnsaved = Object.keys(this.#session?.unsaved ?? {}).length > 0;
      if (isExaminer && (hasUnsaved ? action.type === 'enter' : action.type !== 'view'))
        this.#error = undefined;
      const session = this.#session;
      session
        ?.take(action, () => this.#update(action, socket))
        .catch((error: unknown) => {
          // A repair can end after the examiner has gone on to the next student.
          if (session !== this.#session) return;
          this.#error = refusalOf(error);
          this.#update();
        });
    });
    socket.on('close', () => {
      if (socket === this.#examiner) this.#leave();
      this.#windows.delete(socket);
      this.#update();
    });
    this.#update();
  }

  #leave(): void {
    if (this.#examiner !== undefined) this.#windows.delete(this.#examiner);
    try {
      if (this.#session?.seconds !== undefined) this.#session.save();
    } catch {
      // Only the seconds since the last action are lost, and no page is left to say so.
    }
    this.#examiner = undefined;
    this.#error = undefined;
    this.#session = undefined;
  }

  /** Sends what has changed through an action in the window `origin`. */
  #update(action?: Action, origin?: WebSocket): void {
    const session = this.#session;
    const view = session?.view;
    // These come with each key and scroll, and change nothing else.
    const keepsStage = action?.type === 'view' || action?.type === 'enter';
    const shown = keepsStage ? undefined : session?.shown;
    const seen = session?.sitting.seen;
    const saved = seen && { note: seen.get('note') ?? '', comment: seen.get('comment') ?? '' };
    const isOutdated = session && hasUnseen(session.sitting, session.draft);
    for (const [socket, old] of this.#windows) {
      const isExaminer = socket === this.#examiner;
      const parts = {
        ...(!keepsStage && stageParts(shown, isExaminer)),
        ...(isExaminer && session && examinerParts(session, this.#windows.size > 1, this.#error)),
      };
      const hasView = view === old.view || (action?.type === 'view' && socket === origin);
      this.#windows.set(socket, { parts: { ...old.parts, ...parts }, view });
      const news: News = {
        parts: Object.fromEntries(Object.entries(parts).filter(([id, html]) => old.parts?.[id] !== html)),
        view: hasView ? undefined : view,
        ...(isExaminer && {
          seconds: session?.seconds,
          saved,
          isOutdated,
          isStale: action?.type === 'discard',
        }),
      };
      socket.send(JSON.stringify(news));
    }
  }
}
