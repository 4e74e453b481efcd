/** So many ids in a row become a range. */
const MIN_RANGE = 3;

/** Such as `0 and 2` or `1–4`, or `all` for each of the `nodes` once. An id that repeats is repeated. */
export function formatIds(ids: readonly number[], nodes: readonly number[], conjunction = ' and '): string {
  if (ids.length > 1 && ids.length === nodes.length && nodes.every((node) => ids.includes(node)))
    return 'all';
  const runs: number[][] = [];
  for (const id of ids.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run?.at(-1) === id - 1) run.push(id);
    else runs.push([id]);
  }
  const texts = runs.flatMap((run) => (run.length < MIN_RANGE ? run.map(String) : `${run[0]}–${run.at(-1)}`));
  return texts.length > 1 ? `${texts.slice(0, -1).join(', ')}${conjunction}${texts.at(-1)}` : texts.join('');
}

/** Such as `node 0` or `nodes 0 and 2`. */
export function formatNodes(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'node' : 'nodes'} ${formatIds(ids, [])}`;
}
