import { exitUnlessHandled } from './process-tree.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const cleanups = new Set<() => void>();

/**
 * Calls `cleanup` if this process exits or is interrupted. Returns a function that cancels this. Call it as soon as possible: while a
 * signal has a listener, Ctrl+C can't stop synchronous code.
 */
export function cleanUpAtExit(cleanup: () => void): () => void {
  if (cleanups.size === 0) setListeners('on');
  cleanups.add(cleanup);
  return () => {
    cleanups.delete(cleanup);
    if (cleanups.size === 0) setListeners('off');
  };
}

function setListeners(method: 'on' | 'off'): void {
  process[method]('exit', cleanUp);
  for (const signal of SIGNALS) process[method](signal, interrupt);
}

function cleanUp(): void {
  for (const cleanup of cleanups) cleanup();
  cleanups.clear();
  setListeners('off');
}

function interrupt(signal: NodeJS.Signals): void {
  cleanUp();
  exitUnlessHandled(signal);
}
