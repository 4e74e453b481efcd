/** Many checks of the leader detector can meet the same mistake. These expectations name the same requirement in all of them. */
import { expect, type ObservedCall, requirement } from 'harness/author';
import { type LeaderDetector, leaders } from '../interface.ts';

export function expectLeader(detector: LeaderDetector, expected: number, note: string): void {
  const leader = detector.leader();
  const compare = (): void => expect(leader, note).toBe(expected);
  if (Number.isInteger(leader) && leader < -1) requirement('3.12', compare);
  else if (expected === -1) requirement('3.11', compare);
  else compare();
}

export function expectNotified(
  name: string,
  heard: readonly ObservedCall[],
  expected: readonly number[],
): void {
  const compare = (): void =>
    expect(leaders(heard), `the leaders that ${name} was notified of`).toEqual(expected);
  if (heard.length > expected.length) requirement('3.16', compare);
  else compare();
}
