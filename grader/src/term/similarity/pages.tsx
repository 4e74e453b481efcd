import type { ComponentChildren } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { renderDocument } from '../../feedback/viewer/page/document.tsx';
import { SCRIPT } from '../../feedback/viewer/page/script.ts';
import { STYLE } from '../../feedback/viewer/page/style.ts';
import { plainText } from '../../plain-text.ts';
import type { CommonCode, Comparison, SimilarPair } from './compare.ts';
import type { Rows } from './fingerprints.ts';
import type { Concatenation } from './submission.ts';

const MAX_FRAGMENTS = 40;

const CAUTION =
  'Similar code is a reason to compare two submissions, not proof of copying. There are few ways to write a short function, and permitted collaboration looks the same. Talk to the students before you decide.';

/** A pair in the list of pairs. */
interface Listed extends SimilarPair {
  readonly page: string;
  readonly fragmentCount: number;
  readonly partners: string;
}

/** The name of the page of the pair with this rank. Pairs without common code come last, and have none. */
export function pageOf({ overlap }: SimilarPair, rank: number): string | undefined {
  return overlap === 0 ? undefined : `pair-${String(rank + 1).padStart(3, '0')}.html`;
}

/** Renders the pages with their file names, one at a time: one for each pair, and the list of pairs. */
export function* similarityPages(
  lab: string,
  title: string,
  comparison: Comparison,
  notes: readonly string[],
  partnersOf: (pair: SimilarPair) => readonly string[],
): Generator<[string, string]> {
  const pairs: Listed[] = [];
  for (const [rank, pair] of comparison.pairs.entries()) {
    const page = pageOf(pair, rank);
    if (page === undefined) continue;
    const code = comparison.commonCodeOf(pair);
    const listed = {
      ...pair,
      page,
      fragmentCount: code.fragments.length,
      partners: partnersOf(pair).join('; '),
    };
    pairs.push(listed);
    yield [
      page,
      renderPage(`${pair.left.name} and ${pair.right.name}`, <PairView pair={listed} code={code} />),
    ];
  }
  yield [
    'index.html',
    renderPage(`Similarity, ${title}`, <Overview {...{ lab, title, comparison, pairs, notes }} />),
  ];
}

function renderPage(title: string, body: ComponentChildren): string {
  return renderDocument(title, body, { style: STYLE, script: SCRIPT });
}

function percent(similarity: number): string {
  return `${(Math.floor(similarity * 1000) / 10).toFixed(1)} %`;
}

function Overview({
  lab,
  title,
  comparison,
  pairs,
  notes,
}: {
  readonly lab: string;
  readonly title: string;
  readonly comparison: Comparison;
  readonly pairs: readonly Listed[];
  readonly notes: readonly string[];
}) {
  const { submissions, threshold, compared, forReview, excluded } = comparison;
  const unparsed = submissions
    .map((submission) => ({ name: submission.name, paths: comparison.unparsedOf(submission) }))
    .filter(({ paths }) => paths.length > 0);
  return (
    <>
      <h1>
        Similar code · {labName(lab)} · {title}
      </h1>
      <p>{CAUTION}</p>
      <p>
        Compared {compared} pairs of {submissions.length} submissions, and skipped {excluded} pairs with a
        common author. {forReview} pairs are at or above the threshold of {percent(threshold)}.
        {compared > pairs.length ? ` This page lists the ${pairs.length} most similar pairs.` : ''}
      </p>
      {notes.map((note) => (
        <p class="warn">{plainText(note)}</p>
      ))}
      {unparsed.map(({ name, paths }) => (
        <p class="warn">
          {plainText(`${name}: ${paths.join(', ')} not compared, because parsing failed or timed out`)}
        </p>
      ))}
      <DataTable
        id="pairs"
        label="Pairs"
        rows={pairs}
        columns={[
          {
            title: 'Submissions',
            cell: (pair) => (
              <>
                <a href={pair.page}>
                  {plainText(pair.left.name)} and {plainText(pair.right.name)}
                </a>
                {pair.partners && <small class="soft"> {pair.partners}</small>}
              </>
            ),
          },
          {
            title: 'Similarity',
            fit: 'w',
            cell: ({ similarity }) => (
              <>
                <span class="meter" style={`--part:${similarity * 100}`} />
                {percent(similarity)}
                {similarity >= threshold ? <span class="tag warn"> needs attention</span> : null}
              </>
            ),
            sort: ({ similarity }) => similarity,
          },
          { title: 'Common fragments', numeric: true, cell: (pair) => pair.fragmentCount },
        ]}
      />
    </>
  );
}

function PairView({ pair, code }: { readonly pair: Listed; readonly code: CommonCode }) {
  const { left, right, similarity, partners } = pair;
  const { fragments } = code;
  return (
    <>
      <p>
        <a href="index.html">All pairs</a>
      </p>
      <h1>
        {plainText(left.name)} and {plainText(right.name)}: {percent(similarity)}
      </h1>
      <p>{CAUTION}</p>
      {partners && <p class="warn">{partners}, so their common code may come from there.</p>}
      {fragments.length > MAX_FRAGMENTS ? (
        <p>
          The {MAX_FRAGMENTS} longest of {fragments.length} fragments.
        </p>
      ) : null}
      {fragments.slice(0, MAX_FRAGMENTS).map((fragment, i) => (
        <section>
          <h2>Fragment {i + 1}</h2>
          <div class="plots">
            <Code name={left.name} text={code.left} rows={fragment.left} />
            <Code name={right.name} text={code.right} rows={fragment.right} />
          </div>
        </section>
      ))}
    </>
  );
}

function Code({
  name,
  text,
  rows,
}: {
  readonly name: string;
  readonly text: Concatenation;
  readonly rows: Rows;
}) {
  const origin = text.origins[rows.from];
  const lines = text.lines.slice(rows.from, rows.to + 1);
  return (
    <figure>
      <figcaption>{plainText(`${name}  ${origin?.path ?? ''}:${origin?.line ?? ''}`)}</figcaption>
      <pre>
        {lines
          .map((line, i) => {
            const at = text.origins[rows.from + i];
            const header = i > 0 && at?.line === 1 ? `── ${plainText(at.path)}\n` : '';
            return `${header}${String(at?.line ?? '').padStart(4)}  ${plainText(line)}`;
          })
          .join('\n')}
      </pre>
    </figure>
  );
}
