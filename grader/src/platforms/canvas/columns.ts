import type { Course } from '../../course/policy/course.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { Rational } from '../../course/policy/rational.ts';
import { UsageError } from '../../usage-error.ts';
import type { CanvasExport } from './export.ts';

/** A column to fill. */
export interface Target {
  readonly title: string;
  /** Undefined for the lab grade. */
  readonly lab: string | undefined;
  readonly column: number;
  readonly name: string;
  readonly pointsPossible: Rational;
}

/** A lab, or the lab grade, whose column has to be found. */
interface Wanted {
  readonly title: string;
  readonly lab: string | undefined;
  /** Its name in `--column`. */
  readonly key: string;
  /** Whether a column with this name is the right one. The name doesn't include the assignment number. */
  readonly isName: (name: string) => boolean;
  /** Names that are similar enough to suggest. */
  readonly similar: RegExp;
}

/** The name of the lab grade in `--column` and in remarks. */
export const LAB_GRADE = 'labs';

function wantedColumns(labs: Course['labs']): Wanted[] {
  const normalize = (text: string) => text.replace(/["“”]/g, '').trim().toLowerCase();
  return [
    ...labs.map(({ id, title }): Wanted => {
      const number = labNumber(id);
      // `Lab 3`, or `Lab 3: ` and the title in the policy. `Lab 3.1` and `Lab 3 quiz` are other assignments.
      const name = new RegExp(`^lab(?:oratory)?\\s*(?:exercise\\s*)?0*${number}(?:\\s*[:,–—-]\\s*(.+))?$`);
      return {
        title: `lab ${number}`,
        lab: id,
        key: id,
        isName: (given) => {
          const match = name.exec(normalize(given));
          return match !== null && [undefined, normalize(title)].includes(match[1]);
        },
        similar: new RegExp(`^lab\\D*0*${number}(?!\\d)`, 'i'),
      };
    }),
    {
      title: 'lab grade',
      lab: undefined,
      key: LAB_GRADE,
      isName: (name) => /^(labs|lab\s+grade)$/.test(normalize(name)),
      similar: /^lab(s|\s+grade)\b/i,
    },
  ];
}

/** An export, or a list of assignments with the names that they have in one. Messages name it as `place`, and add `command` to `--column`. */
type Assignments = Pick<CanvasExport, 'header' | 'pointsPossible'> & {
  readonly place?: string;
  readonly command?: string;
};

/** Finds the columns to fill, either in `columns` or by their names. `only` restricts them to these keys. */
export function findTargets(
  { labs }: Course,
  { header, pointsPossible, place = 'the export', command = '' }: Assignments,
  columns: ReadonlyMap<string, string>,
  only: readonly string[] | undefined,
  skipped: string[],
): Target[] {
  const wanted = wantedColumns(labs);
  const unknown = [...columns.keys(), ...(only ?? [])].find((key) => !wanted.some((one) => one.key === key));
  if (unknown !== undefined)
    throw new UsageError(`Unknown lab ${unknown} (known: ${wanted.map(({ key }) => key).join(', ')}).`);
  // Canvas adds the number of an assignment to its name. For a name without a number, it would create a new assignment.
  const assignments = header.flatMap((name, column) => {
    const plainName = /^(.*)\(\d+\)$/s.exec(name)?.[1]?.trimEnd();
    return plainName === undefined ? [] : [{ name, plainName, column }];
  });
  const used = new Map<number, string>();
  return wanted.flatMap(({ title, lab, key, isName, similar }): Target[] => {
    if (only !== undefined && !only.includes(key)) return [];
    const given = columns.get(key);
    const [found, ...others] = assignments.filter(({ name, plainName }) =>
      given === undefined ? isName(plainName) : name === given,
    );
    if (found === undefined) {
      if (given !== undefined)
        throw new UsageError(
          `--column: ${place} has no assignment "${given}". Write its name with the number in parentheses.`,
        );
      const suggestion = assignments.find(({ plainName }) => similar.test(plainName))?.name;
      const hint =
        suggestion === undefined
          ? ''
          : `; if it is "${suggestion}", add --column ${key}="${suggestion}"${command}`;
      skipped.push(`${title}: not in ${place}${hint}`);
      return [];
    }
    const { name, column } = found;
    if (others.length > 0) {
      const names = [found, ...others].map((one) => `"${one.name}"`).join(', ');
      throw new UsageError(
        `Several columns match ${title}: ${names}. Choose one with --column ${key}="…"${command}.`,
      );
    }
    const other = used.get(column);
    if (other !== undefined) throw new UsageError(`--column: "${name}" can't be both ${other} and ${title}.`);
    used.set(column, title);
    const points = pointsPossible(column);
    if (points === undefined || points.compare(Rational.ZERO) <= 0) {
      skipped.push(`${title}: "Points Possible" of "${name}" must be a number above 0`);
      return [];
    }
    return [{ title, lab, name, column, pointsPossible: points }];
  });
}
