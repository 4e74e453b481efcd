import type { OwnerWork } from '../gradebook/book.ts';
import type { Flag, OpenRequest } from '../gradebook/review.ts';
import type { StudentEntry } from '../gradebook/term.ts';
import type { SavedPair } from '../similarity/saved-pairs.ts';
import { isOf } from '../similarity/saved-pairs.ts';

/** Something that staff should look at, with all submissions that it is about. */
export interface Issue {
  /** `blocker`: holds back the release. `similar`: two submissions have much code in common. */
  readonly kind: 'blocker' | 'similar' | Flag['kind'];
  readonly text: string;
  readonly labs: readonly string[];
  /** The submissions in the first of the labs. */
  readonly works: readonly Pick<OwnerWork, 'lab' | 'owner'>[];
  readonly request?: OpenRequest | undefined;
  /** Whether `report confirm` settles it. */
  readonly isAnomaly?: boolean;
  /** The check whose run shows it. */
  readonly check?: string | undefined;
  readonly pair?: SavedPair;
}

/** The most urgent first. */
const ORDER: readonly Issue['kind'][] = [
  'regrade',
  'blocker',
  'anomaly',
  'limit',
  'changed',
  'similar',
  'identical',
  'note',
  'late',
];

/** The issues of some students in some labs. An issue that several students or labs have is listed once. */
export function findIssues(
  students: readonly StudentEntry[],
  labs: readonly string[],
  similar: ReadonlyMap<string, readonly SavedPair[]>,
): readonly Issue[] {
  const found = new Map<string, Omit<Issue, 'works'> & { owners: Set<string>; students: Set<string> }>();
  const add = (
    issue: Omit<Issue, 'labs' | 'works'>,
    lab: string,
    owners: readonly string[],
    login: string,
  ) => {
    const key = `${lab} ${issue.kind} ${issue.request?.url ?? issue.text}`;
    const known = found.get(key) ?? { ...issue, labs: [lab], owners: new Set(), students: new Set() };
    for (const owner of owners) known.owners.add(owner);
    known.students.add(login);
    found.set(key, known);
  };
  for (const { student, labs: own } of students) {
    const wanted = own.filter(({ standing }) => labs.includes(standing.lab));
    for (const { standing, work, blockers, flags, anomalies } of wanted) {
      const owner = work?.owner ?? student.login;
      const checkOf = (text: string): string | undefined => anomalies.find((one) => one.text === text)?.check;
      for (const text of blockers)
        add(
          {
            kind: 'blocker',
            text,
            check: checkOf(text),
            isAnomaly: anomalies.some((one) => one.text === text),
          },
          standing.lab,
          [owner],
          student.login,
        );
      for (const { kind, summary, request, owners = [owner] } of flags)
        add(
          { kind, text: summary, request, check: checkOf(summary), isAnomaly: kind === 'anomaly' },
          standing.lab,
          owners,
          student.login,
        );
    }
  }
  const merged = new Map<string, Issue>();
  for (const { students: logins, owners, ...one } of found.values()) {
    const [lab = ''] = one.labs;
    const issue = { ...one, works: [...owners].map((owner) => ({ lab, owner })) };
    const key = issue.request?.url ?? `${issue.kind} ${issue.text} ${[...logins].join()}`;
    const known = merged.get(key);
    merged.set(key, known === undefined ? issue : { ...known, labs: [...known.labs, ...issue.labs] });
  }
  const issues = [...merged.values()];
  const areIdentical = (lab: string, { left, right }: SavedPair) =>
    issues.some(
      ({ kind, labs: [first], works }) =>
        kind === 'identical' &&
        first === lab &&
        [left, right].every((name) => works.some(({ owner }) => isOf(name, owner))),
    );
  const owners = new Set(
    students.flatMap(({ labs: own }) => own.map(({ work }) => `${work?.lab} ${work?.owner}`)),
  );
  const ownersOf = (lab: string, { left, right }: SavedPair) =>
    [left, right]
      .map((name) => ({ lab, owner: name.replace(/ \(.*/, '') }))
      .sort((a, b) => (a.owner < b.owner ? -1 : 1));
  for (const lab of labs) {
    // Owners with several submissions have several pairs. The most similar one is first.
    const seen = new Set<string>();
    for (const pair of similar.get(lab) ?? []) {
      const works = ownersOf(lab, pair);
      const key = works.map(({ owner }) => owner).join();
      const isAbout = works.some(({ owner }) => owners.has(`${lab} ${owner}`));
      if (isAbout && !seen.has(key) && !areIdentical(lab, pair))
        issues.push({ kind: 'similar', text: '', labs: [lab], works, pair });
      seen.add(key);
    }
  }
  return issues.sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}
