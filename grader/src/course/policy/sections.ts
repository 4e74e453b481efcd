/** A lab has one deadline, or one for each section. Only this file tells the two apart. */

export type LabDeadline<Time> = Time | Readonly<Record<string, Time>>;

export interface SectionTime<Time> {
  /** As course.json writes it. Undefined if the whole class has this time. */
  readonly section: string | undefined;
  readonly time: Time;
}

/** What platforms and people write between the sections of one student. */
const SEPARATOR = / ?[,;|&+] ?(?:and )?| and /g;

export function isBySection<Time extends string | undefined>(
  deadline: LabDeadline<Time>,
): deadline is Readonly<Record<string, Time>> {
  return typeof deadline === 'object';
}

/** In the order of course.json. */
export function timesIn<Time extends string | undefined>(deadline: LabDeadline<Time>): SectionTime<Time>[] {
  return isBySection(deadline)
    ? Object.entries(deadline).map(([section, time]) => ({ section, time }))
    : [{ section: undefined, time: deadline }];
}

export function mapTimes<Time extends string | undefined, Other>(
  deadline: LabDeadline<Time>,
  change: (time: Time, section: string | undefined) => Other,
): LabDeadline<Other> {
  return isBySection(deadline)
    ? Object.fromEntries(Object.entries(deadline).map(([section, time]) => [section, change(time, section)]))
    : change(deadline, undefined);
}

/** The times of the sections in order. Local times in ISO 8601 can be compared as strings. */
export function spanOf(deadline: LabDeadline<string>): {
  readonly first: string;
  readonly later: readonly string[];
  readonly last: string;
} {
  const [first = '', ...later] = timesIn(deadline)
    .map(({ time }) => time)
    .sort();
  return { first, later, last: later.at(-1) ?? first };
}

export function hasSections({ labs }: { readonly labs: readonly { readonly deadline: unknown }[] }): boolean {
  return labs.some(({ deadline }) => typeof deadline === 'object');
}

/** Equal for names that differ only in letter case or spacing. */
export function sectionKey(name: string): string {
  return name.normalize().trim().replace(/\s+/g, ' ').toLowerCase();
}

/** The times for the sections in a cell of the roster, such as `Lecture, Tue`. Only exactly one gives the student a deadline. */
export function timesFor(deadline: LabDeadline<string>, cell: string): SectionTime<string>[] {
  const text = sectionKey(cell);
  const all = timesIn(deadline);
  const whole = all.filter(({ section }) => section === undefined || sectionKey(section) === text);
  if (whole.length > 0) return whole;
  const plain = (names: string): string => `,${names.replace(SEPARATOR, ',')},`;
  return all.filter(({ section = '' }) => plain(text).includes(plain(sectionKey(section))));
}

/** Such as `Tue 23 February 2027 23:59 (section A), Thu 25 February 2027 23:59 (section B)`. */
export function formatTimes<Time extends string | undefined>(
  deadline: LabDeadline<Time>,
  format: (time: Time) => string,
): string {
  return timesIn(deadline)
    .map(({ section, time }) =>
      section === undefined ? format(time) : `${format(time)} (${sectionName(section)})`,
    )
    .join(', ');
}

export function sectionName(section: string): string {
  return /\bsection\b/i.test(section) ? section : `section ${section}`;
}
