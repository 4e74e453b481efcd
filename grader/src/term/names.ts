import { sha256 } from '../files/hash.ts';
import { normalized } from '../plain-text.ts';

/** Logins and group names. They are used as folder names. */
export const OWNER = /^(?!.*\.(\.|$))[A-Za-z0-9][\w.@+-]{0,63}$/;

/** GitHub ignores the case of logins and repository names, and so does the private folder. Outputs keep the spelling. */
export function sameName(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** A name that fits a folder and a repository. It depends on no other group, so a hash stands in for lost letters. */
export function groupName(title: string): string {
  const plain = normalized(title, 'NFKD').toLowerCase().replace(/\p{M}/gu, '');
  const words: string[] = plain.slice(0, 50).match(/[a-z0-9]+/g) ?? [];
  const isWhole = words.length > 0 && words.join('') === plain.replace(/[^\p{L}\p{N}]/gu, '');
  return (isWhole ? words : [...words, sha256(plain).slice(0, 6)]).join('-');
}

/** The name for what staff wrote: "Lab Group 1" becomes `lab-group-1`. A valid name stays as it is, and so does an empty cell. */
export function ownerName(text: string): string {
  return text === '' || OWNER.test(text) ? text : groupName(text.replace(/\s+/g, ' '));
}

/** Whether the argument of a command names this student or group. `@login` never means a group. */
export function isCalled(owner: string, given: string): boolean {
  return !given.startsWith('@') && (sameName(owner, given) || sameName(owner, ownerName(given)));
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
