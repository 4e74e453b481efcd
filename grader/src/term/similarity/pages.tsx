import type { ComponentChildren } from 'preact';
import { labName } from '../../course/policy/lab-id.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { renderDocument } from '../../feedback/viewer/page/document.tsx';
import { SCRIPT } from '../../feedback/viewer/page/script.ts';
import { STYLE } from '../../feedback/viewer/page/style.ts';
import { plainText } from '../../plain-text.ts';
import type { Comparison, Rows, SimilarPair } from './compare.ts';
import type { Concatenation } from './submission.ts';

/** This many pairs have a page, and all at or above the threshold. The JSON file contains the others. */
const MIN_PAIRS = 60;
const MAX_FRAGMENTS = 40;

const CAUTION =
  'Similar code is a reason to compare two submissions, not proof of copying. There are few ways to write a short function, and permitted collaboration looks the same. Talk to the students before you decide.';

/** The pairs that have a page, the most similar first. */
export function pairsWithPage({ pairs }: Comparison, threshold: number): readonly SimilarPair[] {
  return pairs.filter(
    ({ overlap, similarity }, i) => overlap > 0 && (i < MIN_PAIRS || similarity >= threshold),
  );
}

/** Renders the pages by file name: one for each pair, and the list of pairs. */
export function similarityPages(
  lab: string,
  title: string,
  comparison: Comparison,
  threshold: number,
  notes: readonly string[],
): ReadonlyMap<string, string> {
  const pairs = pairsWithPage(comparison, threshold);
  return new Map([
    [
      'index.html',
      renderPage(
        `Similarity, ${title}`,
        <Overview {...{ lab, title, comparison, pairs, threshold, notes }} />,
      ),
    ],
    ...pairs.map((pair, i): [string, string] => [
      pairPath(i),
      renderPage(
        `${pair.left.name} and ${pair.right.name}`,
        <PairView pair={pair} comparison={comparison} />,
      ),
    ]),
  ]);
}

function renderPage(title: string, body: ComponentChildren): string {
  return renderDocument(title, body, { style: STYLE, script: SCRIPT });
}

export function pairPath(i: number): string {
  return `pair-${String(i + 1).padStart(3, '0')}.html`;
}

function percent(similarity: number): string {
  return `${(Math.floor(similarity * 1000) / 10).toFixed(1)} %`;
}

function Overview({
  lab,
  title,
  comparison,
  pairs,
  threshold,
  notes,
}: {
  readonly lab: string;
  readonly title: string;
  readonly comparison: Comparison;
  readonly pairs: readonly SimilarPair[];
  readonly threshold: number;
  readonly notes: readonly string[];
}) {
  const { texts, excluded } = comparison;
  const unparsed = [...texts].filter(([, text]) => text.unparsed.length > 0);
  const above = comparison.pairs.filter(({ similarity }) => similarity >= threshold).length;
  return (
    <>
      <h1>
        Similar code · {labName(lab)} · {title}
      </h1>
      <p>{CAUTION}</p>
      <p>
        Compared {comparison.pairs.length} pairs of {texts.size} submissions, and skipped {excluded} pairs
        with a common author. {above} pairs are at or above the threshold of {percent(threshold)}.
        {comparison.pairs.length > pairs.length
          ? ` This page lists the ${pairs.length} most similar pairs, and report.json lists all.`
          : ''}
      </p>
      {notes.map((note) => (
        <p class="warn">{plainText(note)}</p>
      ))}
      {unparsed.map(([submission, text]) => (
        <p class="warn">
          {plainText(
            `${submission.name}: ${text.unparsed.join(', ')} not compared, because parsing failed or timed out`,
          )}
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
              <a href={pairPath(pairs.indexOf(pair))}>
                {plainText(pair.left.name)} and {plainText(pair.right.name)}
              </a>
            ),
          },
          {
            title: 'Similarity',
            fit: 'w',
            cell: ({ similarity }) => (
              <>
                <span class="meter" style={`--part:${similarity * 100}`} />
                {percent(similarity)}
                {similarity >= threshold ? <span class="tag warn"> review</span> : null}
              </>
            ),
            sort: ({ similarity }) => similarity,
          },
          { title: 'Common fragments', numeric: true, cell: (pair) => pair.fragments().length },
        ]}
      />
    </>
  );
}

function PairView({ pair, comparison }: { readonly pair: SimilarPair; readonly comparison: Comparison }) {
  const { left, right, similarity } = pair;
  const [one, other] = [comparison.texts.get(left), comparison.texts.get(right)];
  const fragments = pair.fragments();
  if (one === undefined || other === undefined) return null;
  return (
    <>
      <p>
        <a href="index.html">All pairs</a>
      </p>
      <h1>
        {plainText(left.name)} and {plainText(right.name)}: {percent(similarity)}
      </h1>
      <p>{CAUTION}</p>
      {fragments.length > MAX_FRAGMENTS ? (
        <p>
          The {MAX_FRAGMENTS} longest of {fragments.length} fragments.
        </p>
      ) : null}
      {fragments.slice(0, MAX_FRAGMENTS).map((fragment, i) => (
        <section>
          <h2>Fragment {i + 1}</h2>
          <div class="plots">
            <Code name={left.name} text={one} rows={fragment.left} />
            <Code name={right.name} text={other} rows={fragment.right} />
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
