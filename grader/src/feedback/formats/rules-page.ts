import type { Course } from '../../course/policy/course.ts';
import { courseRules } from '../../course/rules/rules.ts';
import { escapeInline } from './markdown-text.ts';

/** Publishing needs the page once for each repository. */
const pages = new WeakMap<Course, string>();

/** The rules of a course in Markdown. */
export function rulesPage(course: Course): string {
  const page = pages.get(course) ?? render(course);
  pages.set(course, page);
  return page;
}

function render(course: Course): string {
  const row = (cells: readonly string[]): string => `| ${cells.map(formatCell).join(' | ')} |`;
  const blocks = courseRules(course).flatMap(({ title, table, rules }) => [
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
