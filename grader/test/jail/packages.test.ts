import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from 'harness/runtime';
import { expect, it } from 'vitest';
import { writeFile } from '../../src/files/write.ts';
import { findPackages, linkNestedPackages } from '../../src/jail/packages.ts';
import { scratchFolder } from '../scratch-folder.ts';

function install(tool, ...packages) {
  const home = realpathSync(scratchFolder());
  writeFile(join(home, tool, 'package.json'), JSON.stringify({ dependencies: { a: '1', '@s/b': '1' } }));
  for (const path of packages) writeFile(join(home, path, 'package.json'), '{}');
  return home;
}

it("the jail uses the tool's version of a package, not the project's", () => {
  const nested = 'node_modules/tool/node_modules/@s/b';
  const home = install('node_modules/tool', 'node_modules/a', 'node_modules/@s/b', nested);
  const packages = findPackages(join(home, 'node_modules/tool'));
  const tree = scratchFolder();
  symlinkSync(packages.modules, join(tree, 'node_modules'), 'junction');
  linkNestedPackages(packages, tree);
  expect(packageFolder('a', tree)).toBe(join(home, 'node_modules/a'));
  expect(packageFolder('@s/b', tree)).toBe(join(home, nested));
});

it('refuses packages that are spread over a workspace', () => {
  const home = install('course/node_modules/tool', 'node_modules/a', 'course/node_modules/@s/b');
  expect(() => findPackages(join(home, 'course/node_modules/tool'))).toThrow(/in one folder/);
});
