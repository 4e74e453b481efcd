/** A map on the disk. Each entry has its own key, so the map can be of any size. */
import type { Env } from 'harness/student';

export class Table<K, V> {
  private readonly env: Env;
  private readonly name: string;
  private readonly rows = new Map<K, number>();

  constructor(env: Env, name: string) {
    this.env = env;
    this.name = name;
  }

  loadInto(target: Map<K, V>): void {
    for (let row = 0; ; row++) {
      const entry = this.env.storage.get(`${this.name}/${row}`) as [K, V] | undefined;
      if (entry === undefined) return;
      this.rows.set(entry[0], row);
      target.set(entry[0], entry[1]);
    }
  }

  put(key: K, value: V): void {
    const row = this.rows.get(key) ?? this.rows.size;
    this.rows.set(key, row);
    this.env.storage.put(`${this.name}/${row}`, [key, value] as never);
  }
}
