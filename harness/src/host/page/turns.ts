/** The event loop of a worker. */
/// <reference lib="dom" />
import type { Turns } from '../contract.ts';

let channel: MessageChannel | undefined;
const waiting: (() => void)[] = [];

/** Uses a message, because a browser delays repeated timers by 4 ms. */
export const nextTurn: Turns['nextTurn'] = () => {
  if (channel === undefined) {
    channel = new MessageChannel();
    channel.port1.onmessage = () => waiting.shift()?.();
  }
  channel.port2.postMessage(undefined);
  return new Promise((resolve) => waiting.push(resolve));
};

const LAST_REJECTION = Symbol('last rejection');

export const untilIdle: Turns['untilIdle'] = (start) =>
  new Promise((resolve) => {
    const rejections: unknown[] = [];
    const onUnhandled = (event: PromiseRejectionEvent): void => {
      event.preventDefault();
      if (event.reason === LAST_REJECTION) {
        removeEventListener('unhandledrejection', onUnhandled);
        resolve(rejections);
      } else rejections.push(event.reason);
    };
    addEventListener('unhandledrejection', onUnhandled);
    start();
    // A browser reports rejections in order, but in no particular turn. So one of our own marks the end.
    void nextTurn().then(() => Promise.reject(LAST_REJECTION));
  });
