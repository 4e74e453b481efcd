/**
 * In a page for students, a passage that holds only in a course stands between `<!--course-->` and `<!--/course-->`. In the tutorial,
 * `terminal` marks in the same way what its page on a site leaves out. Around whole paragraphs, each mark has a line of its own, and
 * an empty line follows.
 */

type Mark = 'course' | 'terminal';

export function withPassages(page: string, mark: Mark): string {
  return page.replace(new RegExp(`^<!--/?${mark}-->\\r?\\n|<!--/?${mark}-->`, 'gm'), '');
}

export function withoutPassages(page: string, mark: Mark): string {
  const paragraphs = new RegExp(`^<!--${mark}-->\\r?\\n.*?^<!--/${mark}-->(\\r?\\n){0,2}`, 'gms');
  return page.replace(paragraphs, '').replace(new RegExp(`<!--${mark}-->.*?<!--/${mark}-->`, 'g'), '');
}

export function withCoursePassages(page: string): string {
  return withPassages(page, 'course');
}

export function withoutCoursePassages(page: string): string {
  return withoutPassages(page, 'course');
}
