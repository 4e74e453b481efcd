import { join } from 'node:path';
import type { SourceFile } from 'harness/runtime';
import { type Lab, privateFolder, skeletonFolder } from '../../../course/catalogue.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Design, DesignClass, filesOfDesign, readDesigns } from '../../lab/designs.ts';
import { type Mutant, mutated, readMutants, readReference } from '../../lab/mutants.ts';
import { variantNames } from '../../lab/private-part.ts';
import { readStarterCode, readVariant } from '../../lab/sources.ts';
import { readTrivial } from './trivial.ts';

const KINDS = ['reference', 'variant', 'skeleton', 'trivial', 'design', 'mutant'] as const;

/** A solution, correct or not, that the checks are tested on. */
export interface Implementation extends Pick<Design, 'isMissed' | 'base' | 'stage'> {
  readonly name: string;
  readonly kind: (typeof KINDS)[number];
  /** The file or folder that defines it. */
  readonly source?: string | undefined;
  readonly class?: DesignClass | undefined;
  /** For a trivial submission or a design: what it does. */
  readonly title?: string;
  readonly files: readonly SourceFile[];
  readonly mutant?: Mutant;
  readonly design?: Design;
}

export function implementations(lab: Lab): readonly Implementation[] {
  const reference = readReference(lab);
  const variants = join(privateFolder(lab), 'variants');
  return [
    { name: 'reference', kind: 'reference', files: reference },
    ...variantNames(lab).map(
      (name): Implementation => ({
        name,
        kind: 'variant',
        source: variants,
        files: readVariant(lab, name),
      }),
    ),
    { name: 'skeleton', kind: 'skeleton', source: skeletonFolder(lab), files: readStarterCode(lab) },
    ...readTrivial(lab, reference).map(
      ({ name, title, source, files }): Implementation => ({ name, kind: 'trivial', source, files, title }),
    ),
    ...readDesigns(lab).map(
      (design): Implementation => ({ ...design, kind: 'design', files: filesOfDesign(lab, design), design }),
    ),
    ...readMutants(lab).map(
      (mutant): Implementation => ({
        name: mutant.name,
        kind: 'mutant',
        source: mutant.source,
        class: mutant.class,
        isMissed: mutant.isMissed,
        files: mutated(reference, mutant),
        mutant,
      }),
    ),
  ];
}

/** Whether no check may fail on it or see a wrong step. */
export function isCorrect(one: Implementation): boolean {
  return one.kind === 'reference' || one.kind === 'variant' || one.class === 'allowed';
}

export type Filter = (one: Implementation) => boolean;

/** The values of `--only` and `--class`: lists with commas. */
export interface Selection {
  readonly only?: string | undefined;
  readonly class?: string | undefined;
}

export function parseList(list: string = ''): readonly string[] {
  return list.split(',').flatMap((word) => word.trim() || []);
}

/** Returns a filter for the implementations that a command line selects. */
export function parseSelection(selection: Selection): Filter {
  const [names, classes] = [parseList(selection.only), parseList(selection.class)];
  const known: readonly string[] = [...DesignClass.options, ...KINDS];
  const unknown = classes.find((word) => !known.includes(word));
  if (unknown !== undefined) throw new UsageError(`Unknown --class "${unknown}". Use: ${known.join(', ')}`);
  return (one) =>
    (names.length === 0 || names.some((name) => one.name.includes(name))) &&
    (classes.length === 0 || classes.some((word) => word === one.class || word === one.kind));
}
