import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { RenderableProps } from 'preact';
import { hasOralExam } from '../../../course/policy/course.ts';
import { localTime } from '../../../course/policy/dates.ts';
import { plainText } from '../../../plain-text.ts';
import {
  type GivenOptions,
  type OwnerEntry,
  type OwnerWork,
  packetPath,
  type Release,
  type StudentEntry,
  type StudentLabEntry,
  type Term,
} from '../../gradebook/gradebook.ts';
import type { Activity } from './activity.tsx';

/** The data that every page needs. */
export interface View {
  readonly term: Term;
  /** The text of the policy, and the line number of each of its values. */
  readonly policy: { readonly text: string; readonly lines: ReadonlyMap<string, number> };
  /** The relative path from the page to the folder of the report: empty, or `../`. */
  readonly up: string;
  /** The relative path from the folder of the report to the private folder, such as `../`. */
  readonly privateFolder: string;
  /** The address of a repository on GitHub, if it is known. */
  readonly repositoryUrl: (work: Pick<OwnerWork, 'lab' | 'owner'>) => string | undefined;
  /** Whether this machine serves the pages. Otherwise they show commands instead of forms. */
  readonly isServed: boolean;
  /** The options that commands on the pages repeat. */
  readonly given?: GivenOptions;
  readonly activity?: Activity;
}

/** The page with the submissions of a student or group for one lab. */
export function workPath({ lab, owner }: Pick<OwnerWork, 'lab' | 'owner'>): string {
  return `submissions/${lab}-${owner.toLowerCase()}.html`;
}

type PolicyLinkProps = RenderableProps<{ readonly view: View; readonly path: string }>;

/** Only its text, if the policy doesn't have the setting. */
export function OptionalPolicyLink(props: PolicyLinkProps) {
  return props.view.policy.lines.has(props.path) ? <PolicyLink {...props} /> : props.children;
}

/** Links to the line of the policy that a number comes from. */
export function PolicyLink({ view, path, children }: PolicyLinkProps) {
  const line = view.policy.lines.get(path);
  return (
    <a
      href={`${view.up}policy.html${line === undefined ? '' : `#L${line}`}`}
      title={`course.json, line ${line}: ${path}`}
    >
      {children ?? path}
    </a>
  );
}

/** The path of a lab's field in the policy, such as `labs.2.deadline`. */
export function policyOfLab(view: View, lab: string, field: string): string {
  return `labs.${view.term.book.course.labs.findIndex(({ id }) => id === lab)}.${field}`;
}

/** A comma-separated list of links, with at most `max` of them. */
export function Links({
  links,
  max = links.length,
}: {
  readonly links: readonly { readonly text: string; readonly href: string | undefined }[];
  readonly max?: number;
}) {
  return (
    <>
      {links.slice(0, max).map(({ text, href }, index) => (
        <>
          {index === 0 ? '' : ', '}
          {href === undefined ? plainText(text) : <a href={href}>{plainText(text)}</a>}
        </>
      ))}
      {links.length > max ? ` and ${links.length - max} more` : ''}
    </>
  );
}

export function LocalTime({ view, at }: { readonly view: View; readonly at: string | undefined }) {
  if (at === undefined) return <span class="warn">unknown</span>;
  return <time dateTime={at}>{localTime(at, view.term.book.course.timeZone)}</time>;
}

export function Released({ view, release }: { readonly view: View; readonly release: Release | undefined }) {
  if (release === undefined) return <>not released</>;
  return (
    <>
      released by {plainText(release.by)}, <LocalTime view={view} at={release.at} />
    </>
  );
}

export function passedSort(passed: boolean | undefined): number {
  return passed === undefined ? 1 : passed ? 2 : 0;
}

/** What the search field finds a student by. The page of a lab knows only the group in that lab. */
export function searchTexts({ student, labs, grades }: StudentEntry, lab?: string): string[] {
  const { name, login, studentId, email, section } = student;
  const isDecided = lab === undefined && grades.labPartPassed !== undefined;
  const owners = labs.flatMap(({ work }) => (lab === undefined || work.lab === lab ? work.owner : []));
  const passed = isDecided ? `lab part ${grades.labPartPassed ? 'passed' : 'failed'}` : '';
  return [name, login, studentId, email, section && `section ${section}`, passed, ...owners];
}

function packetsOf(view: View, labs: readonly StudentLabEntry[]): { path: string; name: string }[] {
  return labs.flatMap(({ work, student: { login, name } }) => {
    const path = `${packetPath('oral', { lab: work.lab, group: work.owner, login })}.html`;
    return existsSync(join(view.term.book.folder, path)) ? [{ path, name }] : [];
  });
}

/** A course without an oral exam can still use packets, for example to approve labs. */
export function hasOralColumn(view: View, owners: readonly OwnerEntry[]): boolean {
  return hasOralExam(view.term.book.course) || owners.some(({ labs }) => packetsOf(view, labs).length > 0);
}

/** Links to the packets for the oral exams of a lab, if they were written. */
export function PacketLinks({ view, labs }: { readonly view: View; readonly labs: OwnerEntry['labs'] }) {
  const packets = packetsOf(view, labs);
  return (
    <Links
      links={packets.map(({ path, name }) => ({
        text: packets.length === 1 ? 'packet' : name,
        href: view.up + view.privateFolder + path,
      }))}
    />
  );
}
