import { join } from 'node:path';
import { Project } from 'ts-morph';
import { describe, expect, it } from 'vitest';
import { breaksBetween } from '../../build/published-types/breaks.ts';
import { keptTypesByVersion } from '../../build/published-types/kept-types.ts';
import { graphOf, publishedTypes } from '../../build/published-types/read-types.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const textsOf = (breaks) => breaks.map(({ text }) => text);

describe('a program that compiled with a release', () => {
  const kept = keptTypesByVersion(root);
  const now = publishedTypes(root);
  /** docs/upgrading.md names these. A `Mistake` has the fields of a `Violation`. */
  const exemptIn = (major: number): string[] => {
    if (major < 10) return ['Violation.named', 'Mistake.named', 'ClientsOptions.retryAfter'];
    return major === 10 ? ['linearizability()'] : [];
  };

  it('is tested for each release', () => {
    const versions = Array.from({ length: 11 }, (_, i) => `${i + 1}.0.0`);
    expect([...kept.keys()]).toEqual(expect.arrayContaining(versions));
  });

  it.each([...kept])('compiles now: %s', (version, types) => {
    const major = Number.parseInt(version, 10);
    // The promise begins with version 9. What that version had already changed can't be undone without breaking it.
    const past = major < 9 ? breaksBetween(types, kept.get('9.0.0')).map(({ id }) => id) : [];
    const breaks = breaksBetween(types, now, exemptIn(major));
    expect(textsOf(breaks.filter(({ id }) => !past.includes(id)))).toEqual([]);
  });

  it('is described without the path of a checkout', () => {
    expect(JSON.stringify([now, ...kept.values()]).match(/"name":"[^,]*\/[^,]*/g)).toBeNull();
  });

  it('breaks at each exempt place', () => {
    const places = textsOf(breaksBetween(kept.get('9.0.0'), now)).map((text) => text.split(':')[0]);
    expect(places.sort()).toEqual(['ClientsOptions.retryAfter', 'Violation.named']);
    expect(breaksBetween(kept.get('10.0.0'), now)).not.toEqual([]);
  });
});

describe('the comparison of types', () => {
  const OLD = `
    export interface Options { nodes: number; seed?: number; mode: 'a' | 'b'; onStep?(step: Step): boolean }
    export type Step = { type: 'send'; to: number } | { type: 'crash'; node: number };
    export interface Box<T> { value: T }
    export declare class Run { private secret; steps: readonly Step[]; wait(ms: number, why?: string): string }
    export declare function simulate(options: Options): Run;
    export declare function stop(run: Run): void;
    export declare const LIMIT = 5;`;
  const project = new Project({
    useInMemoryFileSystem: true,
    compilerOptions: { strict: true, lib: ['lib.es5.d.ts'] },
  });
  const typesOf = (text: string) =>
    graphOf(project, [project.createSourceFile('author.ts', text, { overwrite: true })]);
  const old = typesOf(OLD);
  function breaksAfter(before: string, after: string) {
    expect(OLD).toContain(before);
    return textsOf(breaksBetween(old, typesOf(OLD.replace(before, after))));
  }

  it.each([
    ['function simulate', 'function start', 'author simulate: is no longer exported'],
    ['interface Box', 'interface Cell', 'author Box: is no longer exported'],
    ['Box<T>', 'Box<T, U>', 'Box: needs more type arguments'],
    ['seed?: number;', '', 'Options.seed: is removed'],
    ['to: number', 'target: number', 'Options.onStep(step).to: is removed'],
    [', why?: string', '', 'Run.wait(why): is removed'],
    ['ms: number', 'ticks: number', 'Run.wait(ms): is renamed to ticks'],
    ['why?:', 'why:', 'Run.wait(why): is now required'],
    ['(options: Options)', '(options: Options, seed: number)', 'simulate(seed): is now required'],
    ['nodes: number;', 'nodes: number; loss: number;', 'Options.loss: is new and required'],
    ['seed?:', 'seed:', 'Options.seed: is now required'],
    ["'a' | 'b'", "'a'", 'Options.mode: was "a" | "b", and is "a"'],
    ['nodes: number', 'nodes: number | string', 'Options.nodes: was number, and is string | number'],
    ['): string', '): number', 'Run.wait(): was string, and is number'],
    ['): string', '): string | undefined', 'Run.wait(): was string, and is undefined | string'],
    ['): Run', '): Run[]', 'simulate(): was Run, and is Array'],
    ['): boolean', '): true', 'Options.onStep(): was false | true, and is true'],
    [
      'readonly Step[]',
      'readonly string[]',
      'Run.steps: was { type: "send", to } | { type: "crash", node }, and is string',
    ],
    [
      "'crash'",
      "'halt'",
      'Run.steps: was { type: "send", to } | { type: "crash", node }, and is { type: "send", to } | { type: "halt", node }',
    ],
  ])('finds that `%s` became `%s`', (before, after, text) => {
    expect(breaksAfter(before, after)).toContain(text);
  });

  it.each([
    ['nodes: number;', 'nodes: number; loss?: number;'],
    ["'a' | 'b'", "'a' | 'b' | 'c'"],
    ['node: number }', "node: number } | { type: 'restart' }"],
    ['value: T', 'value: T; time: number'],
    ['private secret;', 'private other; time: number;'],
    ['ms: number', 'ms: number | string'],
    ['(options: Options)', '(options: Options, seed?: number)'],
    ['): void', '): number'],
    ['LIMIT = 5', 'LIMIT = 6'],
  ])('allows `%s` to become `%s`', (before, after) => {
    expect(breaksAfter(before, after)).toEqual([]);
  });
});
