import type { Book, OwnerWork } from '../../book/book.ts';
import type { Search } from '../../tables/collected.ts';

/** What `collect` saw when it last finished a search for this work. Undefined if it never did. */
export function lastSearch(book: Book, { lab, owner }: OwnerWork): Search | undefined {
  return book.searchesOf(lab, owner).find(({ isPending }) => !isPending);
}
