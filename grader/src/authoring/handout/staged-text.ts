import type { Lab } from '../../course/catalogue.ts';
import { checksIn, sum } from '../../course/stages.ts';

type Stages = NonNullable<Lab['manifest']['stages']>;

const STAGE_HEADING = /^## Stage (\d+)\b/;
const STAGE_TABLE = /^(\| stage \|.* points \|\n.*\n)((?:\|.*\n)+)/m;
const PICTURE = /(?<=\]\()pictures\/[\w-]+\.svg/g;
const REQUIREMENT = /^ *[-*] \*\*(\d{1,3}\.\d+)\*\* .*\n(?:(?! *[-*] |\s*\n).+\n)*/gm;

/**
 * The handout of `whole`, for a course that uses it as `lab`. The table of stages gets their points. A stage's section stays or goes
 * as a whole. Elsewhere, requirements that only dropped stages test are left out, and so is a section that has no others.
 */
export function stagedText(handout: string, whole: Lab, lab: Lab): string {
  const tested = ({ expected }: Lab): string[] => expected.flatMap(({ requires }) => requires);
  const isDropped = (id = ''): boolean => tested(whole).includes(id) && !tested(lab).includes(id);
  const stages = lab.manifest.stages ?? [];
  const dropped = droppedStages(whole, lab);
  return handout
    .replaceAll('\r\n', '\n')
    .replace(STAGE_TABLE, (_, head: string, body: string) => {
      const rows = body.split('\n');
      const pointsOf = (id: string): number => sum(checksIn(lab, id).map(({ points }) => points));
      return (
        head + stages.map(({ id }, i) => `${rows[i]?.replace(/\d+ \|$/, `${pointsOf(id)} |`)}\n`).join('')
      );
    })
    .split(/^(?=## )/m)
    .map((section) => {
      const number = STAGE_HEADING.exec(section)?.[1];
      if (number !== undefined)
        return dropped.some(({ id }) => id === whole.manifest.stages?.[Number(number) - 1]?.id)
          ? ''
          : section;
      const ids = [...section.matchAll(REQUIREMENT)].map(([, id]) => id);
      if (ids.length > 0 && ids.every(isDropped)) return '';
      return section.replace(REQUIREMENT, (item, id: string) => (isDropped(id) ? '' : item));
    })
    .join('')
    .replace(/^## Demonstration\n/m, (heading) => heading + demonstrationNote(whole, dropped));
}

/** The paths of the dropped stages' pictures, except those that students still see. `handout` is that of `whole`. */
export function droppedPictures(handout: string, whole: Lab, lab: Lab): string[] {
  const staged = stagedText(handout, whole, lab);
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
