import { plainText } from '../../plain-text.ts';
import type { Category } from '../../term/gradebook/attention/finding.ts';
import { HOW_TO_CONFIRM, type ListedFinding } from '../../term/gradebook/attention/list.ts';
import type { Book } from '../../term/gradebook/book/book.ts';

/** These can mean that a wrong grade is released, so none is left out. */
const ALWAYS_SHOWN: readonly Category[] = ['anomaly', 'changed'];
const MAX_OTHERS = 12;

/** Prints the folder's warnings, and one line for each finding. Returns whether there were any. */
export function printAttention(book: Book, findings: readonly ListedFinding[]): boolean {
  for (const note of book.ignored()) console.log(`Note: ${plainText(note)}`);
  const warnings = book.warnings();
  if (warnings.length + findings.length === 0) return false;
  const omitted = new Set(
    findings.filter(({ category }) => !ALWAYS_SHOWN.includes(category)).slice(MAX_OTHERS),
  );
  const lines = findings
    .filter((finding) => !omitted.has(finding))
    .map(({ owners, labs, text }) => `${[...owners, ...labs].join(', ')}: ${text}`);
  console.log('\n— Needs attention');
  for (const line of [...warnings, ...lines]) console.log(plainText(line));
  if (omitted.size > 0) console.log(`… and ${omitted.size} more in the report`);
  if (findings.some(({ category }) => category === 'anomaly')) console.log(HOW_TO_CONFIRM);
  return true;
}
