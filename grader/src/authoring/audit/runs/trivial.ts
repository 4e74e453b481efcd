import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import * as z from 'zod';
import { type Lab, privateFolder } from '../../../course/catalogue.ts';
import { readJson } from '../../../files/json.ts';
import { UsageError } from '../../../usage-error.ts';
import { Mutant, mutated } from '../../lab/mutants.ts';
import { placeOf } from '../../lab/private-part.ts';
import { readPrivateCode, readUntouched } from '../../lab/sources.ts';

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
type Trivial = z.infer<typeof Trivial> & { readonly source: string; readonly files: readonly SourceFile[] };

/** The trivial submissions of a lab, from `trivial/index.json` in its private folder. */
export function readTrivial(lab: Lab, reference: readonly SourceFile[]): readonly Trivial[] {
  const folder = join(privateFolder(lab), 'trivial');
  const index = join(folder, 'index.json');
  if (!existsSync(index)) return [];
  return readJson(index, z.array(Trivial)).map((trivial) => {
    const own = join(folder, trivial.name);
    const named = { name: trivial.name, source: index };
    const edited = trivial.edits.reduce((files, edit) => mutated(files, { ...named, ...edit }), reference);
    const files = new Map(edited.map((file) => [file.path, file]));
    for (const file of readUntouched(lab, trivial.untouched, placeOf(named))) files.set(file.path, file);
    if (existsSync(own)) {
      for (const file of readPrivateCode(lab, 'trivial', trivial.name)) files.set(file.path, file);
    } else if (trivial.untouched.length + trivial.edits.length === 0) {
      throw new UsageError(
        `${placeOf(named)} changes nothing. Give it "edits", "untouched", or the folder ${own}.`,
      );
    }
    return { ...trivial, ...named, files: [...files.values()] };
  });
}
