import type { Lab } from '../../course/catalogue.ts';
import { checksIn, sum } from '../../course/stages.ts';

const STAGE_TABLE = /^(\| stage \|.* points \|\n.*\n)((?:\|.*\n)+)/m;
const REQUIREMENT = /^ *[-*] \*\*(\d{1,3}\.\d+)\*\* .*\n(?:(?! *[-*] |\s*\n).+\n)*/gm;

/**
 * The handout of `whole`, for a course that uses it as `lab`. The table of stages gets their points. Requirements that only dropped
 * stages test are left out, and so is a section that has no others.
 */
export function stagedText(handout: string, whole: Lab, lab: Lab): string {
  const tested = ({ expected }: Lab): string[] => expected.flatMap(({ requires }) => requires);
  const isDropped = (id = ''): boolean => tested(whole).includes(id) && !tested(lab).includes(id);
  const stages = lab.manifest.stages ?? [];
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
    .filter((section) => {
      const ids = [...section.matchAll(REQUIREMENT)].map(([, id]) => id);
      return ids.length === 0 || !ids.every(isDropped);
    })
    .join('')
    .replace(REQUIREMENT, (item, id: string) => (isDropped(id) ? '' : item));
}
