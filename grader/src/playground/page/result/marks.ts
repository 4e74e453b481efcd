/** The lines of the editor that a result points at. */
import { KINDS } from '../../../feedback/terminal/problem-block.ts';
import { deciding } from '../../../feedback/viewer/explanation/chain-view.tsx';
import type { PageData } from '../../../feedback/viewer/failure-page/page-data.ts';
import type { Mark } from '../../editor/props.ts';
import type { Finished } from '../checks.ts';

export function marksOf({ result, open }: Finished): readonly Mark[] {
  const problems = result.problems
    .filter(({ line }) => line > 0)
    .map(({ path, line, kind }) => ({ path, line, note: KINDS[kind] }));
  const place = open?.page && placeOf(open.page);
  return place ? [...problems, place] : problems;
}

/** The line to look at first: the one that a run has confirmed, or else where the excerpt begins. */
export function placeOf({ explanation, place }: PageData): Mark | undefined {
  const [mark] = explanation?.marks ?? [];
  if (mark) return { path: mark.path, line: mark.line };
  const line = deciding(explanation?.chain[0]?.lines ?? []);
  if (line) return { path: line.path, line: line.line, note: line.values.join(', ') || undefined };
  return place && { path: place.path, line: place.line };
}
