import { checksOf, expect } from 'harness/author';
import type { Lab1 } from '../../../labs/lab1-getting-started/checks/interface.ts';

const check = checksOf<Lab1>('time');

check(
  'stamps-stay',
  {
    title: 'Later events must leave earlier stamps unchanged',
    points: 1,
    requires: ['1.43'],
    hint: 'Create a new array for each event.',
  },
  (student) => {
    const a = new student.VectorClock(0, 2);
    const b = new student.VectorClock(1, 2);
    const first = a.tick();
    a.tick();
    expect([...first], 'the stamp of the first event, after the second one').toEqual([1, 0]);
    b.tick();
    const sent = [3, 0];
    const received = b.receive(sent);
    expect(sent, 'the argument of receive, after the call').toEqual([3, 0]);
    expect([...received], 'the stamp of a received message').toEqual([3, 2]);
    sent[0] = 9;
    expect([...received], 'the stamp of a received message, after the caller changed its array').toEqual([
      3, 2,
    ]);
    b.tick();
    expect([...received], 'the stamp of a received message, after one more event').toEqual([3, 2]);
    b.receive([5, 0]);
    expect([...received], 'the stamp of a received message, after two more events').toEqual([3, 2]);
    expect([...b.tick()], 'the stamp of the next event').toEqual([5, 5]);
  },
);
