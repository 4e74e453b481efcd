/** Node's event loop. */
import type { Turns } from '../contract.ts';

export const nextTurn: Turns['nextTurn'] = () => new Promise((resolve) => setImmediate(resolve));

export const untilIdle: Turns['untilIdle'] = (start) => {
  const rejections: unknown[] = [];
  const onUnhandled = (error: unknown): void => {
    rejections.push(error);
  };
  return new Promise((resolve) => {
    // Between two immediates, Node runs all microtasks and reports unhandled rejections, but handles no timers or input.
    setImmediate(() => {
      process.on('unhandledRejection', onUnhandled);
      start();
    });
    setImmediate(() => {
      process.off('unhandledRejection', onUnhandled);
      resolve(rejections);
    });
  });
};
