/** Random clients under random faults. */
import {
  type AdversaryFault,
  adversaries,
  type FaultKind,
  fc,
  optionalFeature,
  type Property,
  property,
  type Schedule,
  schedules,
} from 'harness/author';
import { firstOwner, type Lab7, type Move, MS, type Operation, type Shard } from '../interface.ts';
import { Bank } from '../runs.ts';
import { move, read, transfer } from './requests.ts';

/** Few accounts give many conflicts. Two of them share a shard. */
const BUSY_ACCOUNTS = ['ann', 'bob', 'amy', 'cat'];

/** Large amounts empty an account, or are refused. */
const amounts = fc.oneof(fc.integer({ min: 1, max: 40 }), fc.constantFrom(50, 70, 100, 120));
const transfers = fc
  .tuple(fc.shuffledSubarray(BUSY_ACCOUNTS, { minLength: 2, maxLength: 2 }), amounts)
  .map(([[from = '', to = ''], amount]) => transfer(from, to, amount));
const reads = fc.subarray(BUSY_ACCOUNTS, { minLength: 1 }).map((accounts) => read(...accounts));
const operations: fc.Arbitrary<Operation> = fc.oneof(transfers, transfers, reads);
const workloads = fc.array(fc.array(operations, { minLength: 1, maxLength: 4 }), {
  minLength: 1,
  maxLength: 3,
});

/** Faults that are drawn before the run. With fewer than three servers, one has several shards. With four, one has none. */
export function drawn(...faults: readonly FaultKind[]): fc.Arbitrary<Schedule> {
  return schedules({ nodes: [2, 4], faults, stableWithin: 15 * MS, longestDelay: 3 * MS });
}

/** An adversary that controls the network, and can also cause these faults. */
export function attacked(...more: readonly AdversaryFault[]): fc.Arbitrary<Schedule> {
  const faults: AdversaryFault[] = ['loss', 'duplication', 'delay', 'isolate', 'late-requests', ...more];
  return adversaries({ nodes: [3, 3], duration: 15 * MS, timeout: MS, faults });
}

export function randomRuns(faults: fc.Arbitrary<Schedule>, runs: number): Property<Lab7> {
  return property([faults, workloads], (_student, schedule, workload) => play(schedule, workload, []), {
    runs,
  });
}

/** A move, as its shard and the number of servers that it skips. Any list of hops is valid, so it can shrink. */
type Hop = readonly [shard: Shard, skipped: number];

export function randomRunsWithMoves(faults: fc.Arbitrary<Schedule>, runs: number): Property<Lab7> {
  const hops = fc.array(fc.tuple(fc.constantFrom(0, 0, 0, 1), fc.nat(2)), { minLength: 1, maxLength: 5 });
  return property(
    [faults, workloads, optionalFeature<readonly Hop[]>(hops, [])],
    (_student, ...values) => play(...values),
    { runs },
  );
}

function play(schedule: Schedule, workload: readonly (readonly Operation[])[], hops: readonly Hop[]): void {
  const bank = new Bank(schedule);
  const { ids } = bank.run;
  const moves: Move[] = [];
  for (const [shard, skipped] of hops) {
    const { to: owner = firstOwner(shard, ids), epoch = 0 } =
      moves.findLast((one) => one.shard === shard) ?? {};
    moves.push(move(shard, (owner + 1 + (skipped % (ids.length - 1))) % ids.length, epoch + 1));
  }
  bank.clients(...workload, moves);
  bank.run.play();
  bank.expectProgress();
}
