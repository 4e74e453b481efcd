/**
 * Thrown for errors that the user can fix, such as an invalid option. The command prints the message and
 * exits with 2.
 */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Undefined if `read` throws a `UsageError`. For callers that can go on without the value. */
export function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
