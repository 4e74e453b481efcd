import type { Lab } from '../../course/catalogue.ts';
import { checksIn } from '../../course/stages.ts';
import { type Warn, withPoints } from './handout-points.ts';

type Stages = NonNullable<Lab['manifest']['stages']>;

const STAGE_HEADING = /^## Stage (\d+)\b/;
const CITATION = / \((\d+\.\d+(?:, \d+\.\d+)*)\)/g;
const PICTURE = /(?<=\]\()pictures\/[\w-]+\.svg/g;
export const REQUIREMENT = /^ *[-*] \*\*(\d{1,3}\.\d+)\*\* .*\n(?:(?! *[-*] |\s*\n).+\n)*/gm;

/**
 * The handout of `whole`, for a course that uses it as `lab`. It gets the course's points. A stage's section stays or goes
 * as a whole. Elsewhere, requirements that only dropped stages test are left out, and so is a section that has no others.
 */
export function stagedText(handout: string, whole: Lab, lab: Lab, warn: Warn): string {
  const tested = ({ expected }: Lab): string[] => expected.flatMap(({ requires }) => requires);
  const isDropped = (id = ''): boolean => tested(whole).includes(id) && !tested(lab).includes(id);
  const dropped = droppedStages(whole, lab);
  const original = handout.replaceAll('\r\n', '\n');
  for (const [i, stage] of (whole.manifest.stages ?? []).entries())
    if (dropped.includes(stage) && !new RegExp(`^## Stage ${i + 1}\\b`, 'm').test(original))
      warn(
        `it may still describe the dropped stage "${stage.id}". Start the heading of that section with "## Stage ${i + 1}".`,
      );
  const text = original
    .split(/^(?=## )/m)
    .map((section) => {
      const number = STAGE_HEADING.exec(section)?.[1];
      if (number !== undefined)
        return dropped.some(({ id }) => id === whole.manifest.stages?.[Number(number) - 1]?.id)
          ? ''
          : section;
      const ids = requirementsIn(section);
      if (ids.length > 0 && ids.every(isDropped)) return '';
      return section.replace(REQUIREMENT, (item, id: string) => (isDropped(id) ? '' : item));
    })
    .join('')
    .replace(/^## Demonstration\n/m, (heading) => heading + demonstrationNote(whole, dropped));
  const kept = requirementsIn(text);
  const removed = requirementsIn(original).filter((id) => !kept.includes(id));
  return withPoints(withoutCitations(text, removed, warn), whole, lab, warn);
}

function requirementsIn(text: string): string[] {
  return [...text.matchAll(REQUIREMENT)].map(([, id = '']) => id);
}

/** Deletes citations such as `(5.37)` of the `removed` requirements, and each table row whose first cell cites only these. */
function withoutCitations(text: string, removed: readonly string[], warn: Warn): string {
  const keptOf = (ids = ''): string =>
    ids
      .split(', ')
      .filter((id) => !removed.includes(id))
      .join(', ');
  const left = text
    .replace(/^\|([^|\n]*).*\n/gm, (row, first: string) => {
      const cited = [...first.matchAll(CITATION)];
      return cited.length > 0 && cited.every(([, ids]) => keptOf(ids) === '') ? '' : row;
    })
    .replace(CITATION, (_, ids: string) => keptOf(ids) && ` (${keptOf(ids)})`);
  for (const id of new Set(left.match(/\d+(?:\.\d+)+/g)))
    if (removed.includes(id))
      warn(`it mentions requirement ${id}, which belongs to a dropped stage. Reword that sentence.`);
  return left;
}

/** The paths of the dropped stages' pictures, except those that students still see. `handout` is that of `whole`. */
export function droppedPictures(handout: string, whole: Lab, lab: Lab): string[] {
  const staged = stagedText(handout, whole, lab, () => {});
  const named = droppedStages(whole, lab).map(({ id }) => `pictures/${id}.svg`);
  return [...new Set([...(handout.match(PICTURE) ?? []), ...named])]
    .filter((path) => !staged.includes(path))
    .map((path) => `labs/${lab.manifest.folder}/${path}`);
}

function droppedStages(whole: Lab, lab: Lab): Stages {
  return whole.manifest.stages?.slice(lab.manifest.stages?.length) ?? [];
}

/** A demonstration may use every stage that isn't optional. */
function demonstrationNote(whole: Lab, dropped: Stages): string {
  const optional = whole.manifest.parts.filter(({ isOptional }) => isOptional).map(({ id }) => id);
  const titles = dropped
    .filter(({ id }) => checksIn(whole, id).some(({ part }) => !optional.includes(part)))
    .map(({ title }) => `*${title}*`);
  if (titles.length === 0) return '';
  const list = new Intl.ListFormat('en').format(titles);
  return `\n**Note:** This demonstration was written for the whole lab, but your course leaves out ${list}. Skip any step that relies on ${titles.length === 1 ? 'that stage' : 'those stages'}.\n`;
}
