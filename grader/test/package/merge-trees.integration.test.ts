import fc from 'fast-check';
import { expect, it } from 'vitest';
import { hasConflict, mergeTrees } from '../../src/authoring/course/merge-trees.ts';
import { withMovedImports } from '../../src/authoring/course/moved-imports.ts';

const PATHS = ['a.ts', 'b.ts', 'x/c.ts', 'x/d.ts', 'y/e.ts', 'y/z/f é.ts', 'w/c.ts', 'x'];
const BASE = new Map(
  PATHS.slice(0, 4).map((path) => [path, [0, 1, 2, 3, 4, 5, 6, 7].map((i) => `${path} has line ${i}`)]),
);

const change = fc.record({
  type: fc.constantFrom('insert', 'insert', 'replace', 'move', 'move', 'delete', 'add'),
  file: fc.nat(),
  place: fc.nat(),
});
const changes = fc.array(change, { maxLength: 5 });

/** The base after these changes. Each line that a side writes begins with its name. */
function changed(side, all) {
  const files = new Map(BASE);
  for (const [i, { type, file, place }] of all.entries()) {
    const [path, lines] = [...files][file % files.size] ?? [];
    const line = `${side} wrote ${i}`;
    const isFree = (one) =>
      ![...files.keys()].some((other) => `${other}/`.startsWith(`${one}/`) || one.startsWith(`${other}/`));
    const free = PATHS.filter(isFree);
    const target = free[place % free.length];
    if (type === 'add' && target) files.set(target, [line]);
    if (path === undefined) continue;
    if (type === 'insert' || type === 'replace')
      files.set(path, lines.toSpliced(place % 9, Number(type === 'replace'), line));
    if (type === 'delete' || (type === 'move' && target)) files.delete(path);
    if (type === 'move' && target) files.set(target, lines);
  }
  return files;
}

const treeOf = (files) =>
  new Map([...files].map(([path, lines]) => [path, Buffer.from(`${[lines].flat().join('\n')}\n`)]));
const textsOf = (tree) => Object.fromEntries([...tree].map(([path, content]) => [path, content.toString()]));

it('keeps every line that either side wrote, in the result or in a marked conflict', () => {
  fc.assert(
    fc.property(changes, changes, (ours, theirs) => {
      const [course, tool] = [changed('course', ours), changed('tool', theirs)];
      const { files, conflicts } = mergeTrees(treeOf(BASE), treeOf(course), treeOf(tool));
      const written = [...course.values(), ...tool.values()].flat().filter((line) => line.includes('wrote'));
      expect([...files.values()].join('\n').split('\n')).toEqual(expect.arrayContaining(written));
      expect([...files].flatMap(([path, content]) => (hasConflict(content) ? path : [])).sort()).toEqual(
        [...conflicts].sort(),
      );
      if (ours.length === 0) expect(textsOf(files)).toEqual(textsOf(treeOf(tool)));
    }),
    { seed: Number(process.env.MERGE_SEED ?? 1), numRuns: Number(process.env.MERGE_COUNT ?? 30) },
  );
});

it('carries an edit into the file that we moved, and lets imports follow', () => {
  const body = BASE.get('a.ts');
  const base = { 'lab/runs.ts': body, 'lab/kept.ts': 'kept' };
  const course = {
    ...base,
    'lab/runs.ts': ["import './kept.ts';", ...body],
    'own/own.check.ts': "import { run } from '../lab/runs.ts';",
  };
  const tool = { 'lab/support/runs.ts': body, 'lab/kept.ts': 'kept' };
  const merged = mergeTrees(...[base, course, tool].map((files) => treeOf(Object.entries(files))));
  expect(merged.conflicts.size).toBe(0);
  expect(textsOf(withMovedImports(merged))).toEqual({
    'lab/kept.ts': 'kept\n',
    'lab/support/runs.ts': `import '../kept.ts';\n${body.join('\n')}\n`,
    'own/own.check.ts': "import { run } from '../lab/support/runs.ts';\n",
  });
});

it('puts our version of a binary file beside that of the course', () => {
  const { files, conflicts } = mergeTrees(
    ...['\0base', '\0course', '\0tool'].map((text) => treeOf([['a.png', text]])),
  );
  expect(textsOf(files)).toEqual({ 'a.png': '\0course\n', 'a.png.tool': '\0tool\n' });
  expect([...conflicts]).toEqual(['a.png.tool']);
});
