import type { Course } from '../../course/policy/course.ts';
import type { Platform } from '../../course/rules/platform.ts';
import { courseRules } from '../../course/rules/rules.ts';
import { escapeInline } from './markdown-text.ts';

/** Publishing needs the page once for each repository. */
const pages = new WeakMap<Course, { readonly key: string; readonly page: string }>();

/** The rules of a course in Markdown. */
export function rulesPage(course: Course, platforms: readonly Platform[] = []): string {
  const key = platforms.join();
  const known = pages.get(course);
  const page = known?.key === key ? known.page : render(course, platforms);
  pages.set(course, { key, page });
  return page;
}

function render(course: Course, platforms: readonly Platform[]): string {
  const row = (cells: readonly string[]): string => `| ${cells.map(formatCell).join(' | ')} |`;
  const blocks = courseRules(course, platforms).flatMap(({ title, table, rules }) => [
    `## ${title}`,
    ...(table === undefined
      ? []
      : [[row(table.header), `|${' --- |'.repeat(table.header.length)}`, ...table.rows.map(row)].join('\n')]),
    rules.map((rule) => `- ${escapeInline(rule)}`).join('\n'),
  ]);
  return `# Rules: ${escapeInline(course.title)}\n\n${blocks.join('\n\n')}\n`;
}

/** A number can't start a list in a cell, so its period needs no escape. */
function formatCell(text: string): string {
  return escapeInline(text).replace(/^(\d+)\\\./, '$1.');
}
