import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { TARBALL } from '../../src/authoring/course/course-files.ts';
import { courseLock, renewedPackages } from '../../src/authoring/course/course-packages.ts';
import { resolvePackage } from '../../src/authoring/lock-file.ts';
import { TOOL } from '../../src/course/tool.ts';
import { UsageError } from '../../src/usage-error.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const TOOL_PATH = `node_modules/${TOOL.name}`;
const tarball = Buffer.from('tool');
const dependencies = { [TOOL.name]: `file:${TARBALL}` };
const given = JSON.stringify({ dependencies, allowScripts: { esbuild: false, [`file:${TARBALL}`]: false } });
const ours = JSON.parse(readFileSync(join(toolRoot(), 'package-lock.json'), 'utf8')).packages;

it('locks the tarball and the tested packages, without addresses or tools for development', () => {
  const text = courseLock(given, tarball);
  const { '': root, [TOOL_PATH]: tool, ...others } = JSON.parse(text).packages;
  expect(root).toEqual({ dependencies });
  expect(tool).toMatchObject({
    resolved: `file:${TARBALL}`,
    integrity: `sha512-${createHash('sha512').update(tarball).digest('base64')}`,
    dependencies: ours[''].dependencies,
  });
  const needed = Object.entries(ours).filter(
    ([path, { dev, devOptional, link }]) => path.startsWith('node_modules/') && !dev && !devOptional && !link,
  );
  expect(others).toEqual(Object.fromEntries(needed));
  expect(text.match(/"resolved"/g)).toHaveLength(1);
});

// Another version could give the page other verdicts than the command line.
it('has esbuild-wasm in the version of esbuild', () => {
  expect(ours['node_modules/esbuild-wasm'].version).toBe(ours['node_modules/esbuild'].version);
});

function renew(manifest, lock) {
  const course = scratchFolder();
  writeInto(course, { 'package.json': JSON.stringify(manifest), ...(lock && { 'package-lock.json': lock }) });
  const renewed = renewedPackages(course, given, tarball);
  return { manifest: JSON.parse(renewed.manifest), packages: JSON.parse(renewed.lock).packages };
}

it("gives a course without a lock file one, and renews only the tool's key in allowScripts", () => {
  const old = `file:vendor/${TOOL.name}-9.0.0.tgz`;
  const { manifest, packages } = renew({
    dependencies: { [TOOL.name]: old, own: '^1' },
    allowScripts: { [old]: false, esbuild: true, own: true },
  });
  expect(manifest.allowScripts).toEqual({ esbuild: true, own: true, [`file:${TARBALL}`]: false });
  expect(packages[''].dependencies).toEqual({ ...dependencies, own: '^1' });
  expect(packages['node_modules/vite']).toEqual(ours['node_modules/vite']);
});

it("replaces the versions that npm chose, and keeps the staff's packages, folders and peers", () => {
  const kept = {
    'node_modules/plugin': { version: '1.0.0', dev: true, peerDependencies: { vite: '*' } },
    'node_modules/local': { resolved: 'tools/local', link: true },
    'tools/local': { version: '1.0.0', devDependencies: { fork: '*' } },
    'node_modules/fork': { version: '1.0.0', resolved: 'git+file:///fork#abc' },
  };
  const earlier = {
    ...kept,
    [TOOL_PATH]: { version: '9.0.0', dependencies: { vite: '*', dropped: '*' } },
    'node_modules/vite': { version: '99.0.0' },
    'node_modules/dropped': { version: '1.0.0' },
  };
  const { packages } = renew(
    { dependencies, devDependencies: { plugin: '^1' }, workspaces: ['tools/*'] },
    JSON.stringify({ lockfileVersion: 2, packages: earlier }),
  );
  const fresh = JSON.parse(courseLock(given, tarball)).packages;
  expect(packages).toEqual({ ...fresh, ...kept, '': packages[''] });
});

it.each(['<<<<<<< HEAD', '{"lockfileVersion":1}'])('refuses the lock file %s, with a way out', (lock) => {
  expect(() => renew({ dependencies }, lock)).toThrow(UsageError);
  expect(() => renew({ dependencies }, lock)).toThrow(/package-lock\.json, line 1.*or delete it/s);
});

const NAMES = ['a', 'b', '@c/d', 'e', 'f'];
const entry = fc
  .record({ version: fc.constantFrom('1', '2', '3'), needs: fc.subarray(NAMES, { maxLength: 3 }) })
  .map(({ version, needs }) => ({
    version,
    dependencies: Object.fromEntries(needs.map((one) => [one, '*'])),
  }));
const tree = fc
  .tuple(
    fc.tuple(...NAMES.map(() => entry)),
    fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.constantFrom(...NAMES), entry), { maxLength: 3 }),
  )
  .map(([top, nested]) =>
    Object.fromEntries([
      ...top.map((one, i) => [`node_modules/${NAMES[i]}`, one]),
      ...nested.map(([outer, inner, one]) => [`node_modules/${outer}/node_modules/${inner}`, one]),
    ]),
  );

it('lets each package find the versions that it found in its own lock file', () => {
  const asked = fc.subarray(NAMES).map((names) => Object.fromEntries(names.map((name) => [name, '*'])));
  const law = fc.property(tree, tree, asked, asked, (tested, earlier, ofTool, ofStaff) => {
    const marked = (entries, from) =>
      Object.fromEntries(Object.entries(entries).map(([path, one]) => [path, { ...one, from, path }]));
    const sources = { tested: marked(tested, 'tested'), earlier: marked(earlier, 'earlier') };
    const { packages } = JSON.parse(
      courseLock(
        JSON.stringify({ dependencies: { ...dependencies, ...ofStaff } }),
        tarball,
        sources.earlier,
        {
          manifest: JSON.stringify({ dependencies: ofTool }),
          lock: JSON.stringify({ packages: sources.tested }),
        },
      ),
    );
    const versionIn = (entries, from, name) => entries[resolvePackage(entries, from, name)]?.version;
    for (const name of Object.keys(ofStaff))
      expect(versionIn(packages, '', name)).toBe(versionIn(earlier, '', name));
    for (const name of Object.keys(ofTool)) {
      expect(versionIn(packages, TOOL_PATH, name)).toBe(versionIn(tested, '', name));
      if (!(name in ofStaff)) expect(packages[`node_modules/${name}`].from).toBe('tested');
    }
    for (const [at, { from, path, dependencies: needs }] of Object.entries(packages))
      for (const name of from === undefined ? [] : Object.keys(needs))
        expect(versionIn(packages, at, name)).toBe(versionIn(sources[from], path, name));
  });
  fc.assert(law, { seed: 1, numRuns: 300 });
});
