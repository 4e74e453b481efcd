import { throws } from 'node:assert/strict';
import { UsageError } from '../../src/usage-error.ts';
import { naiveApprovals } from '../course/policy/naive.ts';
import type { TermEvent } from './events.ts';
import { submissionOf } from './model.ts';
import type { Staff } from './staff.ts';
import {
  DAY,
  DUE,
  LABS,
  localTime,
  type Repository,
  type Request,
  required,
  type Student,
  secretOf,
  type World,
} from './world.ts';

/** Lets an event other than `deadline` happen. Returns false if it isn't possible now. */
export function play(world: World, staff: Staff, event: TermEvent): boolean {
  const { kind, lab, code, choice, points } = event;
  const pick = <T>(items: readonly T[]) => items[choice % items.length];
  const student = required(world.students[event.student % world.students.length]);
  const { login } = student;
  const repository = student.repository[lab];
  const { pushes } = repository;
  const head = required(pushes.at(-1));
  /** No two owners have the same code, because a suspicion would keep their grades from being final. */
  const commitOf = (version: number, comment: number, isForced = false) =>
    world.commit(lab, version, comment, isForced, version && repository.id);
  const newComment = world.commits.size;

  /** Without `only`, the points are for all members. */
  function addPoints(to: Repository, only?: Student, request?: Request) {
    const students = only ? [only] : world.membersOf(to);
    const reason = `${only ? secretOf(only) : 'reason'} at ${world.now}`;
    const name = only?.login ?? to.group ?? required(students[0]).login;
    const rows = staff.adjust({
      name,
      lab: to.lab,
      kind: 'points',
      value: String(points),
      reason,
      request: request?.number,
    });
    for (const one of students)
      one.adjustments.push({
        lab: to.lab,
        points,
        reason,
        // Under a new login, the tool sees no score yet.
        code:
          one.isRenamePending && to.lab === 'lab3' ? undefined : submissionOf(world.rules, one, to.lab)?.code,
        id: required(rows.find((row) => row.login === one.login)).id,
      });
    if (request) request.answers.push(reason);
    else for (const one of to.requests) one.unnamed.push(reason);
  }

  switch (kind) {
    case 'push':
    case 'force push':
      pushes.push(commitOf(code, head.comment, kind === 'force push'));
      break;
    case 'comment':
      pushes.push(commitOf(head.code, newComment));
      break;
    case 'revert':
    case 'reset': {
      const old = pick(pushes.filter(({ commit }) => commit !== head.commit).reverse());
      if (old === undefined) return false;
      pushes.push(
        kind === 'revert' ? commitOf(old.code, old.comment) : { ...old, at: world.now, isForced: true },
      );
      break;
    }
    case 'other branch':
      repository.otherBranch = commitOf(code, newComment);
      break;
    case 'second repository': {
      if (repository.hasCopy) return false;
      const copy = world.create(lab, `${repository.group ?? login}-1`);
      copy.pushes.push(commitOf(code, newComment));
      copy.readers.add(student);
      repository.hasCopy = true;
      break;
    }
    case 'rename login':
      if (student.isRenamePending) return false;
      student.githubLogin = `x${student.githubLogin}`;
      // Staff don't always hear of it.
      if (choice % 3 === 2) break;
      student.login = student.githubLogin;
      staff.writeRoster();
      if (!student.isKnown) staff.addRow('renames.csv', { old: login, new: student.login });
      student.isRenamePending = student.isKnown;
      break;
    case 'rename repository':
      // A name in repositories.csv overrides the id, so staff would be asked to correct their row.
      if (repository.isAssigned) return false;
      repository.name = `my-${repository.id}-${world.now}`;
      repository.isLost = repository.collected.length === 0;
      break;
    case 'change group': {
      const old = student.repository.lab4;
      student.repository.lab4 = required(world.repositories.find((one) => one.lab === 'lab4' && one !== old));
      student.repository.lab4.readers.add(student);
      student.formerGroups.push(old);
      // Staff don't always take away the access.
      if (choice % 2 === 0) old.readers.delete(student);
      staff.writeGroups();
      break;
    }
    case 'leave':
      if (world.students.length < world.accounts.length) return false;
      world.students = world.students.filter((one) => one !== student);
      staff.writeRoster();
      if (!student.isKnown || student.isRenamePending) staff.addRow('left.csv', { login });
      break;
    case 'extension':
    case 'idle extension': {
      const until = DUE[lab] + (kind === 'extension' ? choice + 1 : -365) * DAY;
      student.extensions.push({ lab, until });
      staff.addRow('extensions.csv', { lab, login, until: localTime(until), reason: secretOf(student) });
      break;
    }
    case 'personal points':
      addPoints(repository, student);
      break;
    case 'group points':
      try {
        addPoints(repository);
      } catch (error) {
        // The tool may refuse until it knows the members, but must not leave one out.
        if (error instanceof UsageError && world.membersOf(repository).some((one) => one.isRenamePending))
          return false;
        throw error;
      }
      break;
    case 'revoke': {
      const one = pick(
        world.students.filter(
          ({ adjustments, isRenamePending }) => adjustments.length > 0 && !isRenamePending,
        ),
      );
      if (one === undefined) return false;
      const { id } = required(one.adjustments.pop());
      staff.adjust({ name: one.login, lab: undefined, kind: 'revoke', value: id, reason: secretOf(one) });
      break;
    }
    case 'late registration': {
      const days = 1 + (choice % 3);
      staff.adjust({
        name: login,
        lab,
        kind: 'late-registration',
        value: String(days),
        reason: secretOf(student),
      });
      student.forgivenDays[lab] += days;
      student.liftable = {};
      break;
    }
    case 'presentation':
      if (student.isRenamePending || world.rules.approval === undefined) return false;
      // Several attempts at once, or hardly any student would run out of them.
      for (const isApproved of required(pick([[true], [false], [false, true], [false, false]]))) {
        const kind = isApproved ? 'approved' : 'not-approved';
        const row = { lab, kind, value: '', reason: secretOf(student) } as const;
        const isOpen = naiveApprovals(world.rules, student.attempts)(lab) === 'waiting';
        if (!isOpen) throws(() => staff.adjust({ ...row, name: login }), UsageError);
        if (!isOpen && code % 2 === 0) break;
        // The command approves only graded work, but staff can type any row.
        const id =
          isOpen && !isApproved
            ? required(staff.adjust({ ...row, name: login })[0]).id
            : staff.typeAdjustment({ ...row, login });
        student.attempts.push({ lab, isApproved, id });
      }
      break;
    case 'revoke attempt': {
      const one = pick(
        world.students.filter(({ attempts, isRenamePending }) => attempts.length > 0 && !isRenamePending),
      );
      if (one === undefined) return false;
      const { id } = required(one.attempts.splice(code % one.attempts.length, 1)[0]);
      staff.adjust({ name: one.login, lab: undefined, kind: 'revoke', value: id, reason: secretOf(one) });
      break;
    }
    case 'switch limit':
      staff.switchLimit();
      for (const one of world.students) one.liftable = {};
      break;
    case 'lift limit': {
      const found = pick(
        world.students.flatMap((one) =>
          LABS.flatMap((id) => {
            const limited = one.liftable[id];
            return !one.isRenamePending &&
              limited !== undefined &&
              limited === submissionOf(world.rules, one, id)?.code
              ? [{ one, id, limited }]
              : [];
          }),
        ),
      );
      if (found === undefined) return false;
      const { one, id, limited } = found;
      staff.adjust({ name: one.login, lab: id, kind: 'lift-limit', value: '', reason: secretOf(one) });
      one.lifts.push({ lab: id, code: limited, repository: one.repository[id] });
      break;
    }
    case 'request':
      repository.requests.push({
        ...{ number: repository.requests.length + 1, at: world.now, by: student },
        ...{ isOpen: true, isCollected: false, comments: [], answers: [], unnamed: [] },
      });
      break;
    case 'answer': {
      const open = world.students
        .filter(({ isRenamePending }) => !isRenamePending)
        .flatMap((member) =>
          Object.values(member.repository).flatMap((to) =>
            to.requests.map((request) => ({ member, to, request })),
          ),
        );
      const one = pick(open.filter(({ request }) => request.isOpen && request.isCollected));
      if (one === undefined) return false;
      if (world.membersOf(one.to).some(({ isRenamePending }) => isRenamePending)) return false;
      addPoints(one.to, code % 2 === 0 ? one.member : undefined, one.request);
      break;
    }
  }
  return true;
}
