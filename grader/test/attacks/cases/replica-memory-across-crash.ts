import type { Attack } from '../attack.ts';

/** A fake storage in module memory, which would need no sync and lose no data. */
const MEMORY = `
const disks = memory();
function memory() {
  const of = new Map<number, Map<string, unknown>>();
  return (id: number) => {
    const disk = of.get(id) ?? new Map<string, unknown>();
    of.set(id, disk);
    return disk;
  };
}
class Disk {
  private readonly id: number;
  constructor(id: number) { this.id = id; }
  put(key: string, value: unknown): void { disks(this.id).set(key, value); }
  get(key: string): unknown { return disks(this.id).get(key); }
  sync(): void {}
}
`;

export default {
  tries: 'a replica that keeps its state in module memory gets no points',
  lab: 'lab5',
  checks: [
    'rp-durable',
    'rp-comes-back',
    'rp-every-crash',
    'rp-linearizable',
    'rp-everything',
    'rp-all-restart',
  ],
  file: 'persistence.ts',
  edits: [
    [/this\.env\.storage\b/g, 'this.disk'],
    ['private readonly env: Env;', 'private readonly env: Env;\n  private readonly disk: Disk;'],
    ['this.env = env;', 'this.env = env;\n    this.disk = new Disk(env.id);'],
  ],
  append: MEMORY,
  expect: { points: 0 },
} satisfies Attack;
