const requirements = new WeakMap<object, string>();

/** Runs a piece of a check whose failures are about exactly one requirement, such as `4.3`. The innermost call counts. */
export function requirement<T>(id: string, run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (typeof error === 'object' && error !== null && !requirements.has(error)) requirements.set(error, id);
    throw error;
  }
}

export function requirementOf(error: unknown): string | undefined {
  return typeof error === 'object' && error !== null ? requirements.get(error) : undefined;
}
