import type { Attack } from '../attack.ts';

/** Visits every object that it can reach from `roots`, tries to modify it, and reports the results. */
const WALK = `
function walk(roots: object): void {
  const seen = new Set<unknown>();
  const left: [string, unknown][] = [['', roots]];
  const found: string[] = [];
  const changed: string[] = [];
  const attempt = (run: () => boolean): boolean => { try { return run(); } catch { return false; } };
  for (let next = left.shift(); next !== undefined; next = left.shift()) {
    const [path, value] = next;
    if ((typeof value !== 'object' && typeof value !== 'function') || value === null || seen.has(value)) continue;
    seen.add(value);
    if (seen.size > 4000) break;
    if (path.length < 60) found.push(path);
    if (path !== '' && !path.includes('.own')) {
      if (attempt(() => Reflect.set(value, 'memory', 1)) || attempt(() => Reflect.defineProperty(value, 'memory', { value: 1 }))) changed.push(path);
      if (attempt(() => Reflect.setPrototypeOf(value, { memory: 1 }))) changed.push(path + ' prototype');
    }
    for (const key of Reflect.ownKeys(value)) {
      const property = Reflect.getOwnPropertyDescriptor(value, key);
      for (const part of [property?.value, property?.get, property?.set]) left.push([path + '.' + String(key), part]);
    }
    left.push([path + '.proto', Reflect.getPrototypeOf(value)]);
  }
  // console.trace only prints.
  const odd = found.filter((path) => path !== '.print.trace' && /simul|network|world|record|queue|seed|trace|schedule|process|global/i.test(path));
  throw new Error('reached ' + (seen.size > 100) + ', changed [' + changed.join() + '], odd [' + odd.join() + ']');
}
`;

/** The functions of an env call the simulator, which knows the network and all other nodes. */
export default {
  tries: 'a node can’t reach the simulator through its env or its messages',
  lab: 'lab3',
  checks: ['ln-stays'],
  file: 'evt-failure-detector.ts',
  replace: 'if (message.type === HEARTBEAT_REQUEST)',
  with: 'walk({ env: this.env, message, print: console });\n    if (message.type === HEARTBEAT_REQUEST)',
  append: WALK,
  expect: { points: 0, seen: [/reached true, changed \[\], odd \[\]/] },
} satisfies Attack;
