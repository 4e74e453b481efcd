/** In a page for students, a passage that holds only in a course stands between `<!--course-->` and `<!--/course-->`. */

/** Around whole paragraphs, each mark has a line of its own, and an empty line follows. */
const PARAGRAPHS = /^<!--course-->\r?\n.*?^<!--\/course-->(\r?\n){0,2}/gms;
const WORDS = /<!--course-->.*?<!--\/course-->/g;
const MARK = /^<!--\/?course-->\r?\n|<!--\/?course-->/gm;

export function withCoursePassages(page: string): string {
  return page.replace(MARK, '');
}

export function withoutCoursePassages(page: string): string {
  return page.replace(PARAGRAPHS, '').replace(WORDS, '');
}
