/** Such as `1 node` or `3 nodes`. */
export function formatNodeCount(count: number): string {
  return count === 1 ? '1 node' : `${count} nodes`;
}
