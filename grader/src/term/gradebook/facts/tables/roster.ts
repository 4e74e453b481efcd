import { columnKey, type Row, type Table, type ValidationErrors } from '../../../../files/csv.ts';
import { plainId } from '../../../../files/numbers.ts';
import { normalized } from '../../../../plain-text.ts';
import { OWNER } from '../../../names.ts';
import { EMAIL_COLUMNS, NAME_COLUMNS, splitNameIn, studentIdIn } from '../people/student-column.ts';
import { titlesLikeStudents } from './title-rows.ts';

/** A student in the roster. Unknown fields are empty. */
export interface Student {
  readonly name: string;
  /** "SIS User ID" in Canvas. */
  readonly studentId: string;
  /** The login, as written in the roster. GitHub ignores case. */
  readonly login: string;
  readonly email: string;
  readonly section: string;
  /** "ID" in Canvas. */
  readonly canvasId: string;
  /** "SIS Login ID" in Canvas. */
  readonly sisLogin: string;
  readonly source: string;
}

/** A row of the roster without a login. */
export interface Unlinked extends Pick<Student, 'name' | 'source'> {
  /** The names by which `left.csv` can list this person, the most exact first. They are in lowercase, and none is a student's login. */
  readonly keys: readonly string[];
}

export interface Roster {
  readonly students: readonly Student[];
  readonly unlinked: readonly Unlinked[];
  /** Moodle's column "Groups", by login. */
  readonly groups: ReadonlyMap<string, string>;
  /** A column with another name that seems to have groups. */
  readonly otherGroupColumn?: string | undefined;
  /** The lowercase logins of those whose role lets them read all repositories. */
  readonly staff: readonly string[];
  /** Classroom's column `github_id`, by lowercase login. */
  readonly gitHubIds: ReadonlyMap<string, number>;
  /** Messages about ignored rows. */
  readonly notes: readonly string[];
}

/** What a format reads from a row. The columns for Canvas, and those for the student id, the address and the section, can be added to a roster of any format. */
type Person = Omit<Student, 'canvasId' | 'sisLogin' | 'source'>;
type Reader = (row: Row) => Person | { readonly ignored: string };

/** The supported formats. Each has columns that no earlier one has. */
const FORMATS: readonly { readonly columns: readonly string[]; readonly read: Reader }[] = [
  {
    // Classroom 50. Its roster includes teachers, and invited students without a username.
    columns: ['username', 'first_name', 'last_name'],
    read: (row) => {
      const role = row.cell('role').toLowerCase();
      if (role !== '' && role !== 'student') return { ignored: `role is ${role}` };
      return {
        name: [row.cell('first_name'), row.cell('last_name')].filter((part) => part !== '').join(' '),
        studentId: '',
        login: row.cell('username'),
        email: row.cell('email'),
        section: row.cell('section'),
      };
    },
  },
  {
    // Grades from GitHub Classroom, with one row per student and assignment.
    columns: ['github_username', 'roster_identifier'],
    read: (row) => readClassroomRow(row, row.cell('roster_identifier')),
  },
  {
    // The roster of GitHub Classroom.
    columns: ['identifier', 'github_username'],
    read: (row) => readClassroomRow(row, row.cell('identifier')),
  },
  { columns: ['login'], read: (row) => readPerson(row, row.cell('login')) },
  {
    // Moodle's list of participants. A part of the address could be a stranger's login on GitHub.
    columns: ['first name', 'email address'],
    read: (row) =>
      readPerson(
        row,
        row
          .cell('email address')
          .toLowerCase()
          .replace(/[^\w\s.@+-]/g, '-'),
      ),
  },
];

function readPerson(row: Row, login: string): Person {
  return {
    // Moodle's list of participants and Canvas have other columns for the name.
    name: firstOf(row, ...NAME_COLUMNS) || splitNameIn(row),
    studentId: '',
    login,
    email: row.cell('email'),
    section: '',
  };
}

function firstOf(row: Row, ...columns: readonly string[]): string {
  return row.cell(columns.find((name) => row.cell(name) !== '') ?? columns[0] ?? '');
}

/** Teachers choose what `identifier` is: a name, an email address or a student id. `name` is from the GitHub profile. */
function readClassroomRow(row: Row, identifier: string): Person {
  const isAddress = identifier.includes('@');
  const isNumber = /^[\w-]+$/.test(identifier) && /\d/.test(identifier);
  return {
    name: (isAddress || isNumber ? '' : identifier) || row.cell('name'),
    studentId: isNumber && !isAddress ? identifier : '',
    login: row.cell('github_username'),
    email: isAddress ? identifier : '',
    section: row.cell('group_name'),
  };
}

const STAFF_ROLES = ['ta', 'hta', 'assistant', 'teacher', 'instructor', 'staff'];
const OTHER_GROUP_COLUMNS = ['group', 'group_name', 'team'];

export function readRoster(table: Table, errors: ValidationErrors): Roster {
  const format = FORMATS.find(({ columns }) =>
    columns.every((name) => table.columns.includes(columnKey(name))),
  );
  if (format === undefined) {
    if (table.columns.length > 0) {
      errors.push(
        `${table.source}: column "login" is missing (columns: name, studentId, login, email, section)`,
      );
    }
    return { students: [], unlinked: [], groups: new Map(), staff: [], gitHubIds: new Map(), notes: [] };
  }
  errors.push(...titlesLikeStudents(table));
  const hasRowPerAssignment = format.columns.includes('roster_identifier');
  const students: Student[] = [];
  const withoutLogin: UnlinkedRow[] = [];
  const groups = new Map<string, string>();
  const gitHubIds = new Map<string, number>();
  const notes: string[] = [];
  const seen = new Map<string, string>();
  for (const row of table.rows) {
    const read = format.read(row);
    if ('ignored' in read) {
      notes.push(`${row.source}: ignored: ${read.ignored}`);
      continue;
    }
    const studentId = plainId(studentIdIn(row)) || read.studentId;
    const email = firstOf(row, ...EMAIL_COLUMNS) || read.email;
    if (read.login === '') {
      withoutLogin.push({ name: read.name, studentId, email, source: row.source });
      notes.push(`${row.source}: ignored: ${read.name || read.email || 'student'} has no login yet`);
      continue;
    }
    if (!OWNER.test(read.login)) {
      errors.push(
        `${row.source}: "${read.login}" is not a login; use up to 64 of the letters a to z, digits, and . _ - + @`,
      );
      continue;
    }
    const login = read.login.toLowerCase();
    if (hasRowPerAssignment && seen.has(`login ${login}`)) continue;
    const student: Student = {
      name: read.name || read.login,
      studentId,
      login: read.login,
      email,
      section: row.cell('section') || read.section,
      canvasId: plainId(row.cell('canvasId')),
      sisLogin: row.cell('sisLogin') || row.cell('sisLoginId'),
      source: row.source,
    };
    errors.push(...claimIdentifiers(student, seen));
    const group = normalized(row.cell('groups')).replace(/\s+/g, ' ');
    if (group !== '') groups.set(read.login, group);
    if (/^\d+$/.test(row.cell('github_id'))) gitHubIds.set(login, Number(row.cell('github_id')));
    students.push(student);
  }
  if (students.length === 0 && errors.length === 0)
    errors.push(`${table.workbook ?? 'roster.csv'} has no students`);
  const staff = table.rows
    .filter((row) => STAFF_ROLES.includes(row.cell('role').toLowerCase()))
    .map((row) => firstOf(row, 'login', 'github_username', 'username').toLowerCase());
  const otherGroupColumn = OTHER_GROUP_COLUMNS.find((name) => table.columns.includes(columnKey(name)));
  return {
    students,
    unlinked: unlinkedAmong(withoutLogin, seen),
    groups,
    otherGroupColumn,
    staff,
    gitHubIds,
    notes,
  };
}

/** Notes the student's row in `seen`, under keys such as `login ada`. Returns an error for each key that an earlier row has. */
function claimIdentifiers(student: Student, seen: Map<string, string>): string[] {
  const identifiers = {
    login: student.login.toLowerCase(),
    'student id': student.studentId,
    'email address': student.email.toLowerCase(),
    'Canvas id': student.canvasId,
    'SIS login': student.sisLogin.toLowerCase(),
  };
  const errors: string[] = [];
  for (const [what, value] of Object.entries(identifiers)) {
    if (value === '') continue;
    const other = seen.get(`${what} ${value}`);
    if (other === undefined) seen.set(`${what} ${value}`, student.source);
    else errors.push(`${student.source}: ${what} ${value} is already in ${other}`);
  }
  return errors;
}

type UnlinkedRow = Pick<Student, 'name' | 'studentId' | 'email' | 'source'>;

/** The people without a login. Leaves out rows that name no person, and those of students who have another row with a login. */
function unlinkedAmong(rows: readonly UnlinkedRow[], seen: ReadonlyMap<string, string>): Unlinked[] {
  return rows.flatMap(({ studentId, email, source, ...row }) => {
    const name = (row.name || email || studentId).replace(/\s+/g, ' ');
    if (!name || seen.has(`student id ${studentId}`) || seen.has(`email address ${email.toLowerCase()}`))
      return [];
    const keys = [studentId, email, name]
      .flatMap((key) => key.toLowerCase() || [])
      .map((key) => (seen.has(`login ${key}`) ? `${key} (no login)` : key));
    return { name, source, keys };
  });
}
