/** A file runs when its first node is made. This tells its errors from those of the node's constructor. */
const errors = new WeakSet<object>();

export function runTopLevel(file: () => unknown): unknown {
  try {
    return file();
  } catch (error) {
    errors.add(Object(error));
    throw error;
  }
}

/** Names the code that threw `error` while a node was made. */
export function throwerOf(error: unknown): string {
  return errors.has(Object(error)) ? 'the top-level code of a file' : 'the constructor';
}
