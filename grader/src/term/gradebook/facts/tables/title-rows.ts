/** Finds students among the titles of a table. Sorting a sheet along with its header moves rows there. */
import type { Row, Table } from '../../../../files/csv.ts';
import { aboveHeaderError } from '../../../../files/header.ts';
import { isIdHeading, isKeyHeading, isNameHeading } from '../../../../files/headings.ts';
import { OWNER } from '../../../names.ts';

/** Any word could be a login or a name, so only words like these tell the title of a roster from a student. */
const OF_TITLE =
  /(^|\s)(roster|class|course|students?|participants?|details|semester|term|systems?)(:?\s|:?$)/i;
/** Two to four words without digits, of which the first and the last have no lowercase initial. */
const FULL_NAME =
  /^[\p{Lu}\p{Lo}][\p{L}\p{M}'’.,-]*( [\p{L}\p{M}'’.-]+){0,2} [\p{Lu}\p{Lo}][\p{L}\p{M}'’.-]*$/u;

/** An error for each title whose login, id or address belongs to a student. */
export function titlesOfStudents(table: Table, isStudent: (name: string) => boolean): string[] {
  return errorsFor(table, (text, heading) => isKeyHeading(heading) && isStudent(text));
}

/** An error for each title that would add a student to the roster, with or without a login. */
export function titlesLikeStudents(table: Table): string[] {
  const headings = headingsOfStudent(table);
  const rows =
    table.titles?.filter(({ cell }) => !headings.some((heading) => OF_TITLE.test(cell(heading)))) ?? [];
  return errorsFor({ ...table, titles: rows }, (text, heading) => {
    if (isNameHeading(heading)) return FULL_NAME.test(text);
    return isKeyHeading(heading) && OWNER.test(text) && (!isIdHeading(heading) || /\d/.test(text));
  });
}

function headingsOfStudent({ header }: Table): string[] {
  return header.filter((heading) => isKeyHeading(heading) || isNameHeading(heading));
}

function errorsFor(table: Table, isData: (text: string, heading: string) => boolean): string[] {
  const headings = headingsOfStudent(table);
  const hasData = ({ cell }: Row): boolean =>
    headings.some((heading) => {
      const text = cell(heading);
      // The upper row of a header with two rows is a title too.
      return text !== '' && !isKeyHeading(text) && !isNameHeading(text) && isData(text, heading);
    });
  return (table.titles ?? []).filter(hasData).map(({ source }) => aboveHeaderError(source, table.line ?? 0));
}
