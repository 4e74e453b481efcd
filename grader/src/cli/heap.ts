import { setFlagsFromString } from 'node:v8';

let isLimited = false;

/**
 * Makes this process collect garbage once its heap has grown by half. By default, V8 waits until the heap has four times the
 * size of the live data, which doubles the memory for the report of a large class.
 */
export function limitHeapGrowth(): void {
  if (isLimited) return;
  isLimited = true;
  setFlagsFromString('--heap-growing-percent=50');
  // The code cache is saved on exit, and is only valid with the flags that the next process starts with.
  process.prependOnceListener('exit', () => setFlagsFromString('--heap-growing-percent=0'));
}
