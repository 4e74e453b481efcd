import type { Monitor, ObservedStep, SentMessage } from 'harness/author';
import { formatId } from '../../labels.ts';
import type { Request } from '../interface.ts';
import { answerOf } from './requests.ts';

/** A long run mostly repeats its first messages. */
const MAX_SENT = 500;

/** Keeps the requests and messages of a run, notes which requests are answered, and counts the steps. */
export class Tally implements Monitor {
  stepCount = 0;
  /** The first messages, also the lost ones. */
  readonly sent: SentMessage[] = [];
  readonly #requestsById = new Map<string, Request>();
  readonly #answeredIds = new Set<string>();

  /** Each request so far, once. */
  get requests(): Request[] {
    return [...this.#requestsById.values()];
  }

  addRequest(request: Request): Request {
    this.#requestsById.set(formatId(request), request);
    return request;
  }

  isAnswered(request: Request): boolean {
    return this.#answeredIds.has(formatId(request));
  }

  step({ node, effects, done }: ObservedStep): undefined {
    this.stepCount++;
    for (let index = 0; index < done; index++) {
      const effect = effects[index];
      if (effect?.type === 'send' && this.sent.length < MAX_SENT)
        this.sent.push({ from: node, to: effect.to, message: effect.message });
      const answer = effect?.type === 'emit' ? answerOf(effect.indication) : undefined;
      if (answer !== undefined) this.#answeredIds.add(formatId(answer));
    }
    return undefined;
  }
}
