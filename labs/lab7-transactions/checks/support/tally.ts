import type { Monitor, ObservedStep, SentMessage } from 'harness/author';
import { formatId } from '../../labels.ts';
import type { Request } from '../interface.ts';
import { answerOf } from './requests.ts';

/** A long run mostly repeats its first messages. */
const MAX_SENT = 500;

/** Keeps the requests and messages of a run, and counts its answers and steps. */
export class Tally implements Monitor {
  stepCount = 0;
  /** The first messages, also the lost ones. */
  readonly sent: SentMessage[] = [];
  readonly #requestsById = new Map<string, Request>();
  readonly #answerCountsById = new Map<string, number>();

  /** Each request so far, once. */
  get requests(): Request[] {
    return [...this.#requestsById.values()];
  }

  addRequest(request: Request): Request {
    this.#requestsById.set(formatId(request), request);
    return request;
  }

  /** Each copy of a request can get its own answer. */
  countAnswers(request: Request): number {
    return this.#answerCountsById.get(formatId(request)) ?? 0;
  }

  step({ node, effects, done }: ObservedStep): undefined {
    this.stepCount++;
    for (let index = 0; index < done; index++) {
      const effect = effects[index];
      if (effect?.type === 'send' && this.sent.length < MAX_SENT)
        this.sent.push({ from: node, to: effect.to, message: effect.message });
      const answer = effect?.type === 'emit' ? answerOf(effect.indication) : undefined;
      if (answer === undefined) continue;
      const id = formatId(answer);
      this.#answerCountsById.set(id, (this.#answerCountsById.get(id) ?? 0) + 1);
    }
    return undefined;
  }
}
