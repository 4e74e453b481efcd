import { describe, expect, it } from 'vitest';
import { handoutPackages } from '../../src/authoring/handout/packages.ts';

describe('the packages of an assignment repository', () => {
  const entry = (version: string, more: object = {}) => ({
    version,
    integrity: `sha512-${version}`,
    ...more,
  });
  const manifest = JSON.stringify({
    version: '1.0.0',
    license: 'MIT',
    engines: { node: '>=20' },
    devDependencies: { a: '1', '@types/a': '1', unused: '1' },
    allowScripts: { c: false, unused: false },
  });
  const lock = JSON.stringify({
    lockfileVersion: 3,
    packages: {
      '': {},
      harness: { version: '1.0.0' },
      'node_modules/@types/a': entry('1.1.0'),
      'node_modules/a': entry('1.0.0', {
        dependencies: { b: '1' },
        peerDependencies: { p: '1', q: '1' },
        peerDependenciesMeta: { q: { optional: true } },
      }),
      'node_modules/a/node_modules/b': entry('1.0.1', { optionalDependencies: { c: '1', absent: '1' } }),
      'node_modules/b': entry('2.0.0'),
      'node_modules/c': entry('1.0.2', { dependencies: { d: '1' } }),
      'node_modules/d': entry('1.0.3'),
      'node_modules/harness': { resolved: 'harness', link: true },
      'node_modules/p': entry('1.0.4'),
      'node_modules/q': entry('1.0.5'),
      'node_modules/unused': entry('1.0.6'),
    },
  });

  it('are the imported ones and their dependencies', () => {
    const made = handoutPackages({ manifest, lock }, ['a', 'd'], { lab1: 'node x' });
    expect(JSON.parse(made.manifest)).toMatchObject({
      scripts: { lab1: 'node x' },
      devDependencies: { a: '1', '@types/a': '1' },
      allowScripts: { c: false },
    });
    expect(Object.keys(JSON.parse(made.lock).packages)).toEqual([
      '',
      'harness',
      'node_modules/@types/a',
      'node_modules/a',
      'node_modules/a/node_modules/b',
      'node_modules/c',
      'node_modules/d',
      'node_modules/p',
      'node_modules/harness',
    ]);
  });

  const courseLock = (version) =>
    JSON.stringify({
      lockfileVersion: 3,
      packages: {
        'node_modules/own': entry('3.0.0', {
          resolved: 'https://example.invalid/own/-/own.tgz',
          dependencies: { d: '1' },
        }),
        'node_modules/d': entry(version),
      },
    });

  it('include those that only the course has', () => {
    const made = handoutPackages({ manifest, lock }, ['a', 'own'], {}, courseLock('1.0.3'));
    expect(JSON.parse(made.manifest).devDependencies.own).toBe('3.0.0');
    expect(JSON.parse(made.lock).packages['node_modules/own']).toEqual(
      entry('3.0.0', { dependencies: { d: '1' }, dev: true }),
    );
    expect(() => handoutPackages({ manifest, lock }, ['a', 'own'], {}, courseLock('2.0.0'))).toThrow(
      'node_modules/d',
    );
  });

  it('must be listed in package.json', () => {
    expect(() => handoutPackages({ manifest, lock }, ['a', 'zod'], {})).toThrow(/zod/);
  });
});
