/** The lines of the editor that a result points at. */
import { KINDS } from '../../../feedback/terminal/problem-kinds.ts';
import type { Mark } from '../../editor/props.ts';
import type { Finished } from '../parts/checks.ts';

/** The editor draws them as mistakes. An excerpt also has lines that are right, so it marks none. */
export function marksOf({ result, open }: Finished): readonly Mark[] {
  const problems = result.problems
    .filter(({ line }) => line > 0)
    .map(({ path, line, kind }) => ({ path, line, note: KINDS[kind] }));
  const confirmed = open?.page?.explanation?.marks ?? [];
  const { kind, place } = result.checks.find(({ id }) => id === open?.name)?.failure ?? {};
  const thrown = kind === 'thrown' && place ? [{ ...place, note: 'The run stopped here.' }] : [];
  return [...problems, ...(confirmed.length > 0 ? confirmed : thrown)];
}
