/** One tab of an examiner, and the student's window that belongs to it. */
import type { WebSocket } from 'ws';
import { parseValidJson } from '../../../files/json.ts';
import { examinerParts } from './examiner.tsx';
import { Action, type News, StudentAction } from './messages.ts';
import type { Session } from './session.ts';
import { stageParts } from './stage.tsx';

export class Desk {
  #examiner: WebSocket | undefined;
  #session: Session | undefined;
  #error: string | undefined;
  /** By window: the HTML that it has. */
  readonly #windows = new Map<WebSocket, Readonly<Record<string, string>>>();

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
      this.#error = undefined;
      this.#session
        ?.take(action, () => this.#update(action.type === 'view' ? socket : undefined))
        .catch((error: unknown) => {
          this.#error = error instanceof Error ? error.message : String(error);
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
    this.#session = undefined;
  }

  /** Sends what has changed. The window in which the view was changed has it already. */
  #update(origin?: WebSocket): void {
    const session = this.#session;
    const stage = origin === undefined ? stageParts(session?.shown) : {};
    const hasWindow = this.#windows.size > 1;
    for (const [socket, old] of this.#windows) {
      if (socket === origin) continue;
      const isExaminer = socket === this.#examiner && origin === undefined;
      const parts = {
        ...stage,
        ...(isExaminer && session && examinerParts(session, hasWindow, this.#error)),
      };
      this.#windows.set(socket, { ...old, ...parts });
      const news: News = {
        parts: Object.fromEntries(Object.entries(parts).filter(([id, html]) => old[id] !== html)),
        view: session?.view,
        seconds: isExaminer ? session?.seconds : undefined,
      };
      socket.send(JSON.stringify(news));
    }
  }
}
