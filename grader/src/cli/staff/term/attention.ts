import { commandLine } from '../../../course/command-line.ts';
import { plainText } from '../../../plain-text.ts';
import { COPY_OF_OURS } from '../../../submissions/our-solutions.ts';
import {
  type Book,
  type Category,
  commandOf,
  type GivenOptions,
  type ListedFinding,
  needsAttention,
  offersOf,
  type StudentLab,
} from '../../../term/gradebook/gradebook.ts';

/** These can mean that a wrong grade is released, so none is left out. */
const ALWAYS_SHOWN: readonly Category[] = ['anomaly', 'failure', 'changed'];
const MAX_OTHERS = 12;

export function printAttention(book: Book, listed: readonly ListedFinding[], given: GivenOptions): void {
  for (const line of attentionLines(book, listed, given)) console.log(line);
}

/** The folder's warnings, and each finding with the commands that settle it. */
export function attentionLines(book: Book, listed: readonly ListedFinding[], given: GivenOptions): string[] {
  const waiting = listed.filter(({ waitsFor }) => waitsFor !== undefined);
  const warnings = book.warnings().map(({ text }) => text);
  return [
    ...book.ignored().map((note) => `Note: ${plainText(note)}`),
    ...section('Held back for now (nothing to decide)', listLines(book, waiting, given)),
    ...section('Needs attention', [...warnings, ...listLines(book, listed.filter(needsAttention), given)]),
  ];
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`\n— ${title}`, ...lines.map((line) => plainText(line))];
}

function listLines(book: Book, findings: readonly ListedFinding[], given: GivenOptions): string[] {
  const omitted = new Set(
    findings.filter(({ category }) => !ALWAYS_SHOWN.includes(category)).slice(MAX_OTHERS),
  );
  const lines = findings
    .filter((finding) => !omitted.has(finding))
    .flatMap((finding) => findingLines(book, finding, given));
  const more = omitted.size > 0 ? [`… and ${omitted.size} more in the report`] : [];
  return [...lines, ...more];
}

/** A finding, and the commands that settle it. */
export function findingLines(
  book: Book,
  finding: ListedFinding,
  given: GivenOptions,
  namesHeld = holdsGroup(finding),
): string[] {
  const logins = new Set(finding.cases.map(({ one }) => one.login));
  return [
    // With a line break, a student's file name could pose as a command.
    `${[...finding.owners, ...finding.labs].join(', ')}: ${finding.text.replaceAll('\n', ' ')}`,
    ...(namesHeld ? [`  Held back: ${[...logins].join(', ')}`] : []),
    ...offersOf(book, finding).flatMap((offer) => [`  ${offer.label}:`, `    ${commandOf(offer, given)}`]),
  ];
}

function holdsGroup({ isBlocking, owners, cases }: ListedFinding): boolean {
  return isBlocking && cases.some(({ one }) => !owners.includes(one.login));
}

/** An upload that is too late is graded like any other, so staff would otherwise expect its points to count. */
export function ignoredUploadLines(listed: readonly ListedFinding[]): string[] {
  const lines = listed
    .filter(({ kind }) => kind === 'too-late')
    .map(({ owners, labs, text }) => plainText(`Note: ${[...owners, ...labs].join(', ')}: ${text}`));
  if (lines.length === 0) return [];
  return [
    ...lines,
    `To count such an upload, enter an extension, or a resit with \`${commandLine('resit')}\` and --from.`,
  ];
}

/** Names the work that is identical to a solution of the course. That holds no one back. */
export function copyLines(labs: readonly StudentLab[]): string[] {
  const lines = labs.flatMap(({ work, graded }) =>
    (graded?.result.flags ?? []).flatMap((flag) =>
      flag.startsWith(COPY_OF_OURS) ? `Note: ${work.owner}, ${work.lab}: ${flag}` : [],
    ),
  );
  return [...new Set(lines)].map((line) => plainText(line));
}
