import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';

export function oncePerBook<T>(compute: (book: Book) => T): (book: Book) => T {
  const known = oncePerLab(compute);
  return (book) => known(book, '');
}
