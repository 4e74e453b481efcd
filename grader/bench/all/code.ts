/** The students' code that rows are measured with. */
import type { SourceFile } from 'harness/runtime';
import { mutated, readMutants, readReference } from '../../src/authoring/lab/mutants.ts';
import { readPrivateCode } from '../../src/authoring/lab/sources.ts';
import type { Lab } from '../../src/course/catalogue.ts';
import { writeTree } from '../../src/files/write.ts';
import { UsageError } from '../../src/usage-error.ts';

export type Code = (lab: Lab) => readonly SourceFile[];

export function style(path: string): Code {
  return (lab) => readPrivateCode(lab, path);
}

export function seededBug(name: string): Code {
  return (lab) => {
    const mutant = readMutants(lab).find((one) => one.name === name);
    if (mutant === undefined) throw new UsageError(`${lab.manifest.id} has no seeded bug ${name}.`);
    return mutated(readReference(lab), mutant);
  };
}

/** The files that students edit. Each has its code `count` times: the copies are in functions that nothing calls. */
export function ownFiles(lab: Lab, code: Code, count: number): SourceFile[] {
  const own = code(lab).filter(({ path }) => !lab.manifest.given.includes(path));
  return own.map(({ path, text }) => {
    const body = text.replace(/^(import |export (type )?[{*])[^;]*;|^export /gm, '');
    const copies = Array.from(
      { length: count - 1 },
      (_, i) => `\nexport function copy${i}(): void {\n${body}}\n`,
    );
    return { path, text: path.endsWith('.ts') ? text + copies.join('') : text };
  });
}

export function writeFiles(folder: string, files: readonly SourceFile[]): void {
  writeTree(
    folder,
    files.map(({ path, text }) => [path, text]),
  );
}
