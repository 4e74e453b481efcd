import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile, SubmissionError, toolRoot } from 'harness/runtime';
import { type Lab, readLabOf } from '../../../course/catalogue.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { starterCodeOf } from '../../../course/starter-code.ts';
import { formatJson } from '../../../files/json.ts';
import { withSandbox } from '../../../jail/open.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { formatCount } from '../../../plain-text.ts';
import { readGradedFiles } from '../../../submissions/graded-files.ts';
import { ourSolutions } from '../../../submissions/our-solutions.ts';
import { UnreadableSubmission } from '../../../submissions/selection.ts';
import {
  type Book,
  COMPARISON_SCHEMA,
  changeFolder,
  formerPartners,
  labsOf,
  sourceOf,
  termOf,
  writeReport,
} from '../../../term/gradebook/gradebook.ts';
import { type Comparison, compare } from '../../../term/similarity/compare.ts';
import { pageOf, similarityPages } from '../../../term/similarity/pages.tsx';
import { cleanText, type Submission } from '../../../term/similarity/submission.ts';
import { tokensInSandbox } from '../../../term/similarity/tokens-in-sandbox.ts';
import { UsageError } from '../../../usage-error.ts';

interface SimilarityOptions {
  readonly book: Book;
  /** Such as `lab4`. */
  readonly lab: string;
  /** A folder with submissions of earlier years: `<year>/<pseudonym>/files`. */
  readonly earlier?: string | undefined;
  /** Default: `similarity/labN` in the private folder. */
  readonly out?: string | undefined;
  /** Pairs at or above it are marked for review, 0 to 1. */
  readonly threshold: number;
  readonly sandbox: Sandbox['kind'];
}

/** Files of the harness that students often copy from. */
const HARNESS_FILES = ['node.ts', 'message.ts', 'not-implemented.ts', 'student.ts'];

/**
 * `similarity --lab N`: compares all counted submissions of a lab and writes a report for
 * staff. Returns the exit code.
 */
export function similarityCommand(options: SimilarityOptions): Promise<number> {
  return withSandbox(options.sandbox, (sandbox) => writeComparison(sandbox, options));
}

async function writeComparison(
  sandbox: Sandbox,
  { book, lab: id, earlier, out, threshold }: SimilarityOptions,
): Promise<number> {
  const lab = readLabOf(book.course, labNumber(id));
  const notes: string[] = [];
  const ours = ourSolutions(lab).map(({ name, files }) => ({
    id: `our/${name}`,
    name: `our/${name}`,
    people: [],
    earlier: true,
    files,
  }));
  const submissions = [
    ...(await readTerm(sandbox, book, lab, notes)),
    ...ours,
    ...(earlier === undefined ? [] : readEarlierYears(earlier, lab, book, notes)),
  ];
  if (submissions.filter((work) => !work.earlier).length === 0)
    throw new UsageError(`No submission for ${id} can be read.\n${notes.join('\n')}`);
  if (out === undefined) requireOpenPairs(book, id, submissions, notes);
  const given = readPublicCode(lab);
  const tokens = await tokensInSandbox(
    sandbox,
    [...submissions.map(({ files }) => files), given].map((files) =>
      files.map(({ text }) => cleanText(text)),
    ),
  );
  const comparison = compare(submissions, given, (text) => tokens.get(text), threshold);
  const files = reportFiles(book, lab, comparison, notes);
  const folder =
    out === undefined
      ? changeFolder(book.folder, () => writeReport(join(book.folder, 'similarity', id), files))
      : writeReport(out, files);
  for (const note of notes) console.log(note);
  console.log(
    `Compared ${submissions.length - ours.length} submissions${ours.length === 0 ? '' : `, also with ${formatCount(ours.length, 'solution')} of the course`}. ${comparison.forReview} of ${comparison.compared} pairs need attention: ${join(folder, 'index.html')}`,
  );
  return 0;
}

function* reportFiles(
  book: Book,
  { manifest: { id, title } }: Lab,
  comparison: Comparison,
  notes: readonly string[],
): Generator<[string, string]> {
  const { submissions, threshold, compared, excluded, pairs } = comparison;
  yield* similarityPages(id, title, comparison, notes, ({ left, right }) =>
    formerPartners(book, id, [left.people, right.people]),
  );
  yield [
    'report.json',
    formatJson({
      schema: COMPARISON_SCHEMA,
      lab: id,
      threshold,
      works: submissions.map(({ name, earlier }) => ({ name, earlier })),
      compared,
      excluded,
      notes,
      pairs: pairs.map((pair, rank) => ({
        left: pair.left.name,
        right: pair.right.name,
        similarity: pair.similarity,
        overlap: pair.overlap,
        page: pageOf(pair, rank),
      })),
    }),
  ];
}

/** A comparison replaces the last one, so a pair that it leaves out would count as decided. */
function requireOpenPairs(
  book: Book,
  lab: string,
  submissions: readonly Submission[],
  notes: readonly string[],
): void {
  const isCompared = (owner: string): boolean =>
    submissions.some(({ name }) => name === owner || name.startsWith(`${owner} (`));
  const lacking = labsOf(termOf(book).students, [lab])
    .flatMap(({ findings }) => findings)
    .flatMap(({ category, owners = [] }) => (category === 'similar' ? owners : []))
    .filter((owner) => !isCompared(owner));
  if (lacking.length === 0) return;
  throw new UsageError(
    [
      `Nothing was written: this comparison lacks ${[...new Set(lacking)].join(', ')}, whose similar code still needs a decision.`,
      ...notes,
      'Decide that under Needs attention, or include the work again. Earlier years need --earlier.',
    ].join('\n'),
  );
}

/** Reads the counted submissions of all students and groups. */
async function readTerm(sandbox: Sandbox, book: Book, lab: Lab, notes: string[]): Promise<Submission[]> {
  const submissions: Submission[] = [];
  const entry = termOf(book).labs.find(({ id }) => id === lab.manifest.id);
  for (const owner of entry?.owners ?? []) {
    for (const { grading, key } of owner.counted) {
      const commit = grading.commit ?? key;
      const source = sourceOf(book, owner.work, commit);
      const name =
        owner.counted.length === 1 ? owner.work.owner : `${owner.work.owner} (${commit.slice(0, 7)})`;
      if (source === undefined) {
        notes.push(
          `${name}: not compared. submissions.csv has no repository for the commit ${commit.slice(0, 12)}.`,
        );
        continue;
      }
      try {
        const { files } = await readGradedFiles(sandbox, source, commit, lab);
        submissions.push({
          id: `${owner.work.owner} ${commit}`,
          name,
          people: owner.work.members,
          earlier: false,
          files,
        });
      } catch (error) {
        if (!(error instanceof UnreadableSubmission)) throw error;
        notes.push(`${name}: not compared. ${error.message}`);
      }
    }
  }
  return submissions;
}

/** Reads `<year>/<pseudonym>/…`. Throws `UsageError` if a pseudonym is a login or group of this year. */
function readEarlierYears(folder: string, lab: Lab, book: Book, notes: string[]): Submission[] {
  if (!existsSync(folder)) throw new UsageError(`Folder not found: ${folder}`);
  const names = new Set(
    [...book.students.map(({ login }) => login), ...book.work.map(({ owner }) => owner)].map((name) =>
      name.toLowerCase(),
    ),
  );
  return foldersIn(folder).flatMap((year) =>
    foldersIn(join(folder, year)).flatMap((pseudonym): Submission[] => {
      if (names.has(pseudonym.toLowerCase())) {
        throw new UsageError(
          `${join(folder, year, pseudonym)} is named after a student or group of this year. Use pseudonyms for earlier submissions.`,
        );
      }
      const name = `${year}/${pseudonym}`;
      try {
        const { files } = readSubmission(join(folder, year, pseudonym), lab.manifest.files);
        return [{ id: name, name, people: [], earlier: true, files }];
      } catch (error) {
        if (!(error instanceof SubmissionError)) throw error;
        notes.push(`${name}: not compared. ${error.message}`);
        return [];
      }
    }),
  );
}

function foldersIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map(({ name }) => name)
    .sort();
}

/** Reads the starter code and harness files, which all students may copy. */
function readPublicCode(lab: Lab): readonly SourceFile[] {
  const harness = HARNESS_FILES.map((name) => join(toolRoot(), 'harness', 'src', name))
    .filter(existsSync)
    .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
  return [...starterCodeOf(lab).map(({ path, text }) => ({ path: `skeleton/${path}`, text })), ...harness];
}
