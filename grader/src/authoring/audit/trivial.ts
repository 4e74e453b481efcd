import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { type Lab, privateFolder, skeletonFolder } from '../../course/catalogue.ts';
import { readJson } from '../../files/json.ts';
import { Mutant, mutated } from '../mutants.ts';

/**
 * A submission that skips the point of the lab, so it must not pass. It is the reference with some `edits`,
 * and with some files replaced: by the starter code for those in `untouched`, and by those in the folder
 * `trivial/NAME`.
 */
const Trivial = z.strictObject({
  name: z.string(),
  /** What it does and what it skips, in one line. */
  title: z.string(),
  untouched: z.array(z.string()).default([]),
  edits: z.array(Mutant.pick({ file: true, edits: true })).default([]),
});
type Trivial = z.infer<typeof Trivial> & { readonly files: readonly SourceFile[] };

/** The trivial submissions of a lab, from `trivial/index.json` in its private folder. */
export function readTrivial(lab: Lab, reference: readonly SourceFile[]): readonly Trivial[] {
  const folder = join(privateFolder(lab), 'trivial');
  const index = join(folder, 'index.json');
  if (!existsSync(index)) return [];
  return readJson(index, z.array(Trivial)).map((trivial) => {
    const own = join(folder, trivial.name);
    const { name } = trivial;
    const edited = trivial.edits.reduce((files, edit) => mutated(files, { name, ...edit }), reference);
    const files = new Map(edited.map((file) => [file.path, file]));
    for (const path of trivial.untouched) {
      files.set(path, { path, text: readFileSync(join(skeletonFolder(lab), path), 'utf8') });
    }
    if (existsSync(own)) {
      for (const file of readSubmission(own, lab.manifest.files).files) files.set(file.path, file);
    } else if (trivial.untouched.length + trivial.edits.length === 0) {
      throw new Error(`${index}: ${trivial.name} has no folder, no untouched files and no edits`);
    }
    return { ...trivial, files: [...files.values()] };
  });
}
