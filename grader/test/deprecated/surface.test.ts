/** `release-N.json` lists what a release offered, and never changes. Flags: `name`, `name=value|value`, and `!` if required. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { execute } from '../../src/cli/cli.ts';
import { runCommand } from '../run-command.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'));
const split = (text = '') => text.split(' ').filter(Boolean);

/** Includes types. */
function exportedNames(path) {
  const { statements } = ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest);
  return statements.flatMap((one) => {
    if (!ts.isExportDeclaration(one))
      return one.name && ts.getCombinedModifierFlags(one) & ts.ModifierFlags.Export ? one.name.text : [];
    return (
      one.exportClause?.elements.map(({ name }) => name.text) ??
      exportedNames(join(path, '..', one.moduleSpecifier.text))
    );
  });
}

describe.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])('release %i', (release) => {
  const surface = readJson(import.meta.dirname, `release-${release}.json`);

  it('keeps its scripts', () => {
    expect(Object.keys(readJson(root, 'package.json').scripts)).toEqual(
      expect.arrayContaining(split(surface.scripts)),
    );
  });

  it.each(Object.entries(surface.commands))(
    'keeps the options of %s',
    async (name, { args, flags, words }) => {
      const error = vi.spyOn(console, 'error').mockReturnValue();
      onTestFinished(() => error.mockRestore());
      const required = split(flags)
        .filter((flag) => flag.endsWith('!'))
        .map((flag) => `--${flag.split(/[|!]/)[0]}`);
      let options = {};
      const record = (one) => ({
        ...one,
        run: () => {
          options = one.options();
          return 0;
        },
      });
      await execute([...split(name), ...split(args), ...required], record);
      for (const flag of split(flags)) {
        const [key, ...values] = flag.replace('!', '').split(/[=|]/);
        expect(options).toHaveProperty(key);
        const { type, choices = values, coerce } = options[key];
        // A flag that has got an optional value must still take all forms of a flag.
        if (values.length === 0 && coerce)
          expect(['', 'true', 'false', false].map(coerce), flag).toEqual(['', '', undefined, undefined]);
        else expect(type === 'boolean', flag).toBe(values.length === 0);
        if (values.length > 1) expect(choices).toEqual(expect.arrayContaining(values));
      }
      if (words === undefined) return;
      const { stdout } = await runCommand(root, ...split(name), '--help');
      expect(stdout.split(/[^\w-]+/)).toEqual(expect.arrayContaining(split(words)));
    },
  );

  it.each(Object.entries(surface.exports))('keeps the exports of %s', async (entry, { values, types }) => {
    const path = join(
      root,
      'harness',
      readJson(root, 'harness/package.json').exports[entry.replace('harness', '.')],
    );
    const module = await import(path);
    expect(split(values).filter((name) => module[name] === undefined)).toEqual([]);
    expect(exportedNames(path)).toEqual(expect.arrayContaining(split(types)));
  });
});
