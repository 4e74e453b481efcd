/** Collects what decides each student's dates: her sections, her extensions, and those of her partners. */

import type { Schedule } from '../../../../course/policy/grades/assessment.ts';
import type { Attendee } from '../../../../course/policy/grades/schedule.ts';
import { scheduleOf } from '../../../../course/policy/grades/schedule.ts';
import { hasSections } from '../../../../course/policy/sections.ts';
import { byLogin, byOwner, once } from '../../../lookup.ts';
import { readSectionHistory } from '../people/section-history.ts';
import { tablesIn } from '../records/decided.ts';
import { isGroupLab } from '../tables/owners.ts';
import { authorsOfWork } from './authors.ts';
import type { Facts } from './facts.ts';
import { hasKeptGroup } from './kept-groups.ts';
export function schedulesOf(facts: Facts, now: string): (login: string) => Schedule {
  const { folder, course, roster, enrollment, confirmations } = facts;
  const grants = [...facts.extensions, ...facts.formerExtensions];
  const grantsOf = byLogin(grants);
  const sections = once(() =>
    hasSections(course)
      ? readSectionHistory(
          tablesIn(folder),
          [...roster.students, ...enrollment.listedButLeft],
          enrollment.loginNow,
          now,
        )
      : undefined,
  );
  const attendee = (login: string): Attendee => ({
    sections: sections()?.get(login.toLowerCase()) ?? [],
    grants: grantsOf(login),
  });

  const doPartnersMatter = hasSections(course) || grants.some(({ lab }) => lab === undefined);
  const groupsOf = once(() =>
    byLogin(facts.groups.flatMap((group) => group.members.map((login) => ({ login, group })))),
  );
  const authors = once(() => {
    const all = authorsOfWork(facts);
    return { ofOwner: byOwner(all), ofLogin: byLogin(all) };
  });
  // Once a group's work is collected, its deadline stays if a member leaves, or if one comes from another group.
  const partnersOf = (login: string, lab: string): string[] => {
    const { owner = login, members = [] } =
      groupsOf()(login).find(({ group }) => group.lab === lab)?.group ?? {};
    const own = authors()
      .ofOwner(lab, owner)
      .map((author) => author.login);
    const hasOtherWork = (member: string): boolean =>
      authors()
        .ofLogin(member)
        .some((one) => one.lab === lab);
    const isKept = (member: string): boolean => hasKeptGroup(confirmations, lab, member);
    const partners = [
      ...own.filter((author) => !isKept(author)),
      ...members.filter((member) => own.length === 0 || isKept(member) || !hasOtherWork(member)),
    ];
    return [...new Set(partners)].filter((other) => other !== login);
  };

  const known = new Map<string, Schedule>();
  return (login) => {
    const schedule =
      known.get(login) ??
      scheduleOf(course, attendee(login), (lab) =>
        doPartnersMatter && isGroupLab(course, lab) ? partnersOf(login, lab).map(attendee) : [],
      );
    known.set(login, schedule);
    return schedule;
  };
}
