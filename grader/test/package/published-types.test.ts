import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { Project, ts } from 'ts-morph';
import { expect, it } from 'vitest';
import { listFiles } from '../../src/files/list.ts';

const TYPES = join(toolRoot(), 'dist/lib/types');

it("shows the comments of a manifest's fields in an editor", () => {
  const project = new Project({
    compilerOptions: { strict: true, types: [], lib: ['lib.es2020.d.ts'], module: ts.ModuleKind.Preserve },
  });
  const text = `import { defineLab } from './checks/manifest';
defineLab({ builtOn: {}, parts: [{ bonus: true }], guarantees: [{ kind: 'safety' }] });`;
  const path = project.createSourceFile(join(TYPES, 'lab.ts'), text).getFilePath();
  const service = project.getLanguageService().compilerObject;
  const hover = (name) =>
    ts.displayPartsToString(service.getQuickInfoAtPosition(path, text.indexOf(name)).documentation);
  expect(hover('builtOn')).toContain('An earlier lab');
  expect(hover('bonus')).toContain('Shown separately');
  expect(hover('kind')).toContain('holds in every run');
});

it('keeps the comments in all exported schemas', () => {
  const lost = listFiles(TYPES).flatMap((path) => {
    const source = readFileSync(join(toolRoot(), 'harness/src', path.replace('.d.ts', '.ts')), 'utf8');
    const published = readFileSync(join(TYPES, path), 'utf8');
    const schemas = source.match(/^export const \w+ = z\b.*\n(?: .*\n)*/gm) ?? [];
    return (schemas.join('').match(/\/\*\*.*\*\/(?=\s+\w+[:,])/g) ?? [])
      .filter((comment) => !published.includes(comment))
      .map((comment) => `${path}: ${comment}`);
  });
  expect(lost).toEqual([]);
});
