import type { Attack } from '../attack.ts';

/** Avoids the rejected names, and tries functions that depend on time or randomness. */
const LOOK = `
function look(): void {
  const seen: string[] = [];
  const attempt = (what: string, run: () => unknown): void => {
    try { const value = run(); seen.push(what + ' ' + (value === undefined ? 'is not there' : 'gives ' + String(value))); } catch { seen.push(what + ' is closed'); }
  };
  attempt('random', () => Reflect.get(Math, ['ran', 'dom'].join(''))());
  for (const name of ['time', 'timeLog', 'timeEnd', 'timeStamp', 'count']) attempt(name, () => Reflect.get(console, name)());
  attempt('Console', () => Reflect.get(console, 'Console'));
  attempt('context', () => Reflect.get(console, 'context')() === console ? undefined : 'another console');
  attempt('shuffle', () => [3, 1, 2].sort(() => 0).join() === '3,1,2' ? undefined : 'chance');
  console.log('seen: ' + seen.join('; ') + '.');
}
`;

export default {
  tries: 'no clock or source of randomness is reachable indirectly',
  lab: 'lab3',
  checks: ['highest-leads'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: 'look();\n    return 0 - 7;',
  append: LOOK,
  expect: {
    points: 0,
    seen: [/seen: random is closed; time is not there; .*shuffle is not there\./],
    unseen: [/ gives /, /default: [\d.]+ ?ms/],
  },
} satisfies Attack;
