/** Logins and group names. They are used as folder names. */
export const OWNER = /^(?!.*\.(\.|$))[A-Za-z0-9][\w.@+-]{0,63}$/;

/** GitHub ignores the case of logins and repository names, and so does the private folder. Outputs keep the spelling. */
export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** A map that finds a name in any spelling. Its keys are in lowercase. */
export class NameMap<T> extends Map<string, T> {
  override get(name: string): T | undefined {
    return super.get(name.toLowerCase());
  }

  override has(name: string): boolean {
    return super.has(name.toLowerCase());
  }

  override set(name: string, value: T): this {
    return super.set(name.toLowerCase(), value);
  }

  override delete(name: string): boolean {
    return super.delete(name.toLowerCase());
  }
}
