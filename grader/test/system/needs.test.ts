import { expect, it } from 'vitest';
import { findObstacles, type System } from './needs.ts';

const WORKS = { status: 0, stdout: 'OpenSSL --disable-userns' };
const where = (text: string, result: ReturnType<System['run']>): Partial<System> => ({
  run: (command) => (command.includes(text) ? result : WORKS),
});
const NOT_LINUX = 'this is not Linux';
const NO_NAMESPACES = "bubblewrap can't create its namespaces";
const DENIED = { status: 1, stdout: '' };

it.each<[string, Partial<System>, object]>([
  ['a complete Linux', {}, {}],
  ['macOS', { platform: 'darwin' }, { linux: NOT_LINUX, prlimit: NOT_LINUX, jail: NOT_LINUX }],
  ['a system without bubblewrap', where('bwrap', undefined), { jail: 'bwrap is missing' }],
  ['a system without OpenSSL', where('openssl', undefined), { openssl: 'OpenSSL is missing' }],
  ['a system without Firefox', where('firefox', undefined), { firefox: 'firefox-esr is missing' }],
  ['an old bubblewrap', where('--help', { status: 0, stdout: '' }), { jail: 'bubblewrap is too old' }],
  ['a system without user namespaces', where('--unshare-all', DENIED), { jail: NO_NAMESPACES }],
  ['root in a container', { isRoot: true, ...where('--mount', DENIED) }, { jail: NO_NAMESPACES }],
])('finds the obstacles of %s', (_, system, reasons) => {
  const found = findObstacles({ platform: 'linux', isRoot: false, path: '', run: () => WORKS, ...system });
  expect(Object.fromEntries(Object.entries(found).map(([tag, one]) => [tag, one?.reason]))).toEqual(reasons);
});
