import type { Student } from '../gradebook/gradebook.ts';

/** A member of the group, from the roster. */
export type Member = Pick<Student, 'login' | 'name' | 'email'>;

/** The author of a commit. Both fields can be set to anything. */
interface CommitAuthor {
  readonly author: string;
  readonly email: string;
}

const MAX_LISTED = 5;

interface Match {
  /** Undefined if no member matches, or more than one. */
  readonly login: string | undefined;
  /** Why the match is uncertain. */
  readonly flag?: string;
}

/** Finds the member who is the author of a commit: by email address, by GitHub address, or else by login or name. */
export function loginOf(author: string, email: string, members: readonly Member[]): string | undefined {
  return matchAuthor({ author, email }, members).login;
}

function matchAuthor({ author, email }: CommitAuthor, members: readonly Member[]): Match {
  const address = email.toLowerCase();
  const github = /^(?:\d+\+)?([\w-]+)@users\.noreply\.github\.com$/.exec(address)?.[1];
  const byEmail = members.filter(
    (member) =>
      (member.email !== '' && member.email.toLowerCase() === address) ||
      member.login.toLowerCase() === github,
  );
  const byName = members.filter(({ login, name }) =>
    [login, name].some((text) => text.toLowerCase() === author.toLowerCase()),
  );
  const byBoth = byEmail.filter((member) => byName.includes(member));
  const matches = [byBoth, byEmail, byName].find((found) => found.length > 0) ?? [];
  const [member, ...others] = matches;
  if (member === undefined) return { login: undefined };
  if (others.length > 0)
    return {
      login: undefined,
      flag: `${author} <${email}> could be ${matches.map(formatMember).join(' or ')}, so the author of these commits is unknown.`,
    };
  const [namesake] = byName;
  if (matches === byEmail && namesake !== undefined)
    return {
      login: member.login,
      flag: `${author} <${email}> has the email address of ${formatMember(member)}, but the name of ${formatMember(namesake)}.`,
    };
  return { login: member.login };
}

function formatMember({ name, login }: Member): string {
  return `${name} (${login})`;
}

/** Lists commit authors who are unknown or ambiguous. Only if there are none does it list members without commits. */
export function authorFlags(authors: readonly CommitAuthor[], members: readonly Member[]): string[] {
  const distinct = [...new Map(authors.map((one) => [`${one.author} <${one.email}>`, one]))];
  const matches = distinct.map(([text, author]) => ({ text, ...matchAuthor(author, members) }));
  const unknown = matches.filter(({ login, flag }) => login === undefined && flag === undefined);
  const listed = unknown.slice(0, MAX_LISTED).map(({ text }) => text);
  const areAllKnown = matches.every(({ login, flag }) => login !== undefined && flag === undefined);
  const withoutCommits = areAllKnown
    ? members.filter((member) => !matches.some(({ login }) => login === member.login))
    : [];
  return [
    ...(unknown.length === 0
      ? []
      : [`Unknown commit authors: ${listed.join(', ')}${unknown.length > MAX_LISTED ? ', …' : ''}`]),
    ...matches.flatMap(({ flag }) => flag ?? []).slice(0, MAX_LISTED),
    ...withoutCommits.map((member) => `No commits by ${formatMember(member)}.`),
  ];
}
