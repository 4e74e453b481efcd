import { once } from '../../../lookup.ts';
import type { Book } from './book.ts';

/** For what a rule needs to know about the whole class. */
export function oncePerLab<T>(compute: (book: Book, lab: string) => T): (book: Book, lab: string) => T {
  const known = new WeakMap<Book, Map<string, () => T>>();
  return (book, lab) => {
    const labs = known.get(book) ?? new Map<string, () => T>();
    const value = labs.get(lab) ?? once(() => compute(book, lab));
    known.set(book, labs.set(lab, value));
    return value();
  };
}

export function oncePerBook<T>(compute: (book: Book) => T): (book: Book) => T {
  const known = oncePerLab(compute);
  return (book) => known(book, '');
}
