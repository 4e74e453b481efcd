import picomatch from 'picomatch';
import { type LabManifest, Mode } from '../checks/manifest.ts';
import { type Bundle, type BundleOptions, bundleSubmission } from '../load/bundle.ts';
import type { Problem } from '../load/problem.ts';
import type { SourceFile } from '../load/source/submission.ts';

/** A submission, bundled for the checks of each mode. */
export type Bundles = ReadonlyMap<Mode, Bundle>;

type ExportingManifest = Pick<LabManifest, 'exports' | 'promises' | 'processes' | 'parts'>;

/** Returns a function that tells whether the file at a path may use promises. With `bundles`, so may files that only such files load. */
export function promisesAllowed(
  { promises }: Pick<LabManifest, 'promises'>,
  bundles?: Bundles,
): (path: string) => boolean {
  if (promises === undefined) return () => false;
  const isListed = picomatch(promises);
  const isLoaded = (path: string, mode: Mode): boolean =>
    [...(bundles?.get(mode)?.loads.values() ?? [])].some((files) => files.has(path));
  return (path) => isListed(path) || (isLoaded(path, 'promises') && !isLoaded(path, 'simulated'));
}

/** Returns a function that tells whether the file at a path runs in its own process. */
export function inProcess({ processes }: Pick<LabManifest, 'processes'>): (path: string) => boolean {
  return processes === undefined ? () => false : picomatch(processes);
}

/** Returns the exports that checks of a mode use. The file of an export decides its mode. */
export function exportsFor(
  manifest: Pick<LabManifest, 'exports' | 'promises' | 'processes'>,
  mode: Mode,
): Record<string, string> {
  const hasPromises = promisesAllowed(manifest);
  const hasProcess = inProcess(manifest);
  const modeOf = (path: string): Mode =>
    hasProcess(path) ? 'processes' : hasPromises(path) ? 'promises' : 'simulated';
  return Object.fromEntries(Object.entries(manifest.exports).filter(([, path]) => modeOf(path) === mode));
}

/** Returns the modes that a lab uses, always in the same order. */
export function modesOf({ parts }: Pick<LabManifest, 'parts'>): readonly Mode[] {
  return Mode.options.filter((mode) => parts.some((part) => (part.mode ?? 'simulated') === mode));
}

/** Bundles a submission for each mode of its lab. */
export async function bundleForModes(
  files: readonly SourceFile[],
  manifest: ExportingManifest,
  options: Omit<BundleOptions, 'mode'> = {},
): Promise<Bundles> {
  const bundles = new Map<Mode, Bundle>();
  for (const mode of modesOf(manifest)) {
    bundles.set(mode, await bundleSubmission(files, exportsFor(manifest, mode), { ...options, mode }));
  }
  return bundles;
}

/** Returns the problems of all bundles, without duplicates. */
export function problemsIn(bundles: Bundles): readonly Problem[] {
  const all = [...bundles.values()].flatMap(({ problems }) => problems);
  return [...new Map(all.map((problem) => [JSON.stringify(problem), problem])).values()];
}
