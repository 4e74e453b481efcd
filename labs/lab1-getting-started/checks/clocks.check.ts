import { checksOf, expect, property } from 'harness/author';
import type { Lab1, Stamp } from './interface.ts';
import { causesOf, type Execution, eventsOf, executions, formatEvent } from './support/executions.ts';
import { expectOwnState } from './support/own-state.ts';

const check = checksOf<Lab1>('time');

check(
  'lamport-rules',
  {
    title: 'A Lamport clock counts events and catches up with messages',
    points: 1,
    requires: ['1.38', '1.37'],
  },
  (student) => {
    const clock = new student.LamportClock();
    expect(clock.tick(), 'the time of the first event').toBe(1);
    expect(clock.tick(), 'the time of the second event').toBe(2);
    expect(clock.receive(10), 'the time of receiving a message sent at 10, after an event at 2').toBe(11);
    expect(clock.receive(3), 'the time of receiving a message sent at 3, after an event at 11').toBe(12);
    expect(clock.tick(), 'the time of the next event').toBe(13);
    expectOwnState('LamportClock', 'tick()', () => {
      const one = new student.LamportClock();
      return () => one.tick();
    });
  },
);

check(
  'lamport-respects',
  {
    title: 'An event has a higher Lamport time than all events before it',
    points: 1,
    requires: ['1.38', '1.37'],
    hint: 'Receiving a message is an event too, so it must have a higher time than sending it.',
  },
  property(
    [executions],
    (student, execution) => {
      const clocks = Array.from({ length: execution.processes }, () => new student.LamportClock());
      const events = eventsOf(execution);
      const times: number[] = [];
      const causes = causesOf(events);
      for (const [index, { process, sentAt }] of events.entries()) {
        const clock = clocks[process];
        times.push((sentAt === undefined ? clock?.tick() : clock?.receive(times[sentAt] ?? 0)) ?? 0);
        for (const cause of causes[index] ?? []) {
          const [earlier, later] = [times[cause] ?? 0, times[index] ?? 0];
          // An object could have a different value in each comparison.
          if (typeof earlier === 'number' && typeof later === 'number' && earlier < later) continue;
          const names = `${formatEvent(events, cause)}, which happened before ${formatEvent(events, index)}`;
          expect(earlier, `the time of ${names}`).toBeLessThan(later);
        }
      }
    },
    { runs: 100 },
  ),
);

check(
  'vector-rules',
  {
    title: 'A vector clock counts the known events of each process',
    points: 1,
    requires: ['1.40', '1.39'],
  },
  (student) => {
    const a = new student.VectorClock(0, 3);
    expect(a.tick(), 'the first event of process 0').toEqual([1, 0, 0]);
    expect(a.tick(), 'the second event of process 0').toEqual([2, 0, 0]);
    expectOwnState('VectorClock', 'tick()', (process) => {
      const one = new student.VectorClock(process, 3);
      return () => one.tick();
    });
    const b = new student.VectorClock(1, 3);
    expect(b.tick(), 'the first event of process 1').toEqual([0, 1, 0]);
    expect(b.receive([2, 0, 0]), 'process 1 receives a message sent at [2, 0, 0]').toEqual([2, 2, 0]);
    expect(b.receive([0, 0, 7]), 'process 1 receives a message sent at [0, 0, 7]').toEqual([2, 3, 7]);
    expect(a.receive([2, 3, 7]), 'process 0 receives a message sent at [2, 3, 7]').toEqual([3, 3, 7]);
  },
);

check(
  'vector-exact',
  {
    title: 'Stamps show exactly which events happened before others',
    points: 3,
    requires: ['1.41', '1.42', '1.40', '1.39'],
    hint: 'Compare all entries: [5, 0] and [4, 3] are concurrent. Equal stamps belong to the same event.',
  },
  property(
    [executions],
    (student, execution) => {
      const stamps = stampsOf(student, execution);
      const events = eventsOf(execution);
      const causes = causesOf(events);
      const expectResult = (
        name: 'happenedBefore' | 'concurrent',
        i: number,
        j: number,
        expected: boolean,
      ) => {
        const [a = [], b = []] = [stamps[i], stamps[j]];
        const result = student[name](a, b);
        if (result === expected) return;
        // A correct comparison of wrong stamps has a wrong result too. Then the report must end with the clock's call.
        const due = correctStamps(execution);
        if (`${a}` !== `${due[i]}` || `${b}` !== `${due[j]}`) stampsOf(student, execution, due);
        const names = `${formatEvent(events, i)} and ${formatEvent(events, j)}`;
        expect(result, `${name}([${a}], [${b}]), of ${names}`).toBe(expected);
      };
      for (const i of stamps.keys()) {
        for (const j of stamps.keys()) {
          const [isCause, isEffect] = [causes[j]?.has(i) === true, causes[i]?.has(j) === true];
          expectResult('happenedBefore', i, j, isCause);
          expectResult('concurrent', i, j, i !== j && !isCause && !isEffect);
        }
      }
    },
    { runs: 60 },
  ),
);

/** For each event: how many events of each process it knows of, itself included. */
function correctStamps(execution: Execution): readonly Stamp[] {
  const events = eventsOf(execution);
  return causesOf(events).map((causes, index) =>
    Array.from(
      { length: execution.processes },
      (_, process) => [index, ...causes].filter((known) => events[known]?.process === process).length,
    ),
  );
}

/** Returns the stamp of each event. With `due`, it fails at the first one that differs. */
function stampsOf(student: Lab1, execution: Execution, due?: readonly Stamp[]): readonly Stamp[] {
  const { processes } = execution;
  const clocks = Array.from(
    { length: processes },
    (_, process) => new student.VectorClock(process, processes),
  );
  const stamps: Stamp[] = [];
  for (const { name, process, sentAt } of eventsOf(execution)) {
    const clock = clocks[process];
    // Copies, so that a clock that changes its old stamps fails only the check for that.
    const stamp = sentAt === undefined ? clock?.tick() : clock?.receive([...(stamps[sentAt] ?? [])]);
    if (due !== undefined) expect(stamp, `the stamp of event ${name}`).toEqual(due[stamps.length]);
    stamps.push([...(stamp ?? [])]);
  }
  return stamps;
}
