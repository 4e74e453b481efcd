import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { UsageError } from '../../usage-error.ts';
import { Design, filesOfDesign, readBase } from './designs.ts';
import { placeOf, readEntries } from './private-part.ts';

const Entry = Design.pick({ name: true, title: true, base: true, changes: true });

/** An unsafe or stuck solution that was written without reading the checks. It stays even if it passes them. */
export interface BlindBug {
  readonly name: string;
  readonly title: string;
  readonly files: readonly SourceFile[];
  /** The correct solution that it changes. */
  readonly baseFiles: readonly SourceFile[];
  /** The file with a scenario in which it breaks a guarantee. */
  readonly proof: string;
}

/** From `blind/*.json` in the lab's private folder. */
export function readBlindBugs(lab: Lab): readonly BlindBug[] {
  return readEntries(lab, 'blind', Entry).map((entry) => {
    const proof = join(privateFolder(lab), 'blind', `${entry.name}.proof.ts`);
    if (!existsSync(proof))
      throw new UsageError(`${placeOf(entry)} has no proof. Write a scenario that shows its harm: ${proof}`);
    const files = filesOfDesign(lab, { ...entry, untouched: [] });
    return { name: entry.name, title: entry.title, files, baseFiles: readBase(lab, entry), proof };
  });
}
