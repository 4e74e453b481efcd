import type { Term } from './terms.ts';

/** Notes that a situation has occurred. A law that never meets one proves nothing about it. */
export type Reach = (situation: string) => void;

/** What a term has before it is played. */
export function situationsOf({ platform, labs, hasGroupUploads, times, events }: Term): string[] {
  const works = events.filter((one) => one.kind === 'work');
  const hasRepeats = new Set(works.map(({ who, lab }) => who + lab)).size < works.length;
  const kinds = events.map(({ kind }) => kind);
  const isGroupDownload = platform !== 'github' && labs.includes('lab4');
  return [
    platform,
    ...kinds,
    ...(labs.length > 1 ? ['two labs'] : []),
    ...(isGroupDownload ? [`${platform} with ${hasGroupUploads ? 'group' : "partners'"} uploads`] : []),
    ...(platform === 'canvas' && times === 'appended' && hasRepeats ? ['two times for a student'] : []),
    ...events.flatMap((one) => (one.kind === 'resit' && one.isEnteredLate ? 'resit entered late' : [])),
  ];
}
