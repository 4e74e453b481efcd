/** The requests and messages of Lab 7. This file is given: don't change it. */
import type { NodeId, Value } from 'harness/student';
import type { Balances, Operation, Result, Shard } from './bank.ts';

/** Each client numbers its requests from 1. A repeated request keeps its number. */
export type RequestId = { readonly clientId: number; readonly clientSeq: number };
export type BankRequest = Operation & RequestId;

/** Stage 4. Each move of a shard has a higher `epoch` than the one before. Its first owner has epoch 0. */
export type Move = {
  readonly type: 'move';
  readonly shard: Shard;
  readonly to: NodeId;
  readonly epoch: number;
};
export type MoveRequest = Move & RequestId;
export type Request = BankRequest | MoveRequest;

/** The indication that answers a request. */
export type Reply = RequestId & { readonly type: 'reply'; readonly result: Result | 'moved' };

/** A committed request and its result. */
export type Receipt = RequestId & { readonly result: Result };

/** Each message of two-phase commit is about one transaction in one shard. */
type About = { readonly tx: string; readonly shard: Shard };

export type Prepare = About & { readonly type: 'prepare'; readonly request: BankRequest };

export type Yes = About & {
  readonly type: 'yes';
  /** Those of the accounts that this vote locks. */
  readonly balances: Balances;
  /** This shard's latest receipt of the request's client. In stage 1, always `null`. */
  readonly receipt: Receipt | null;
};

export type No = About & { readonly type: 'no' };

export type Commit = About & {
  readonly type: 'commit';
  /** As `execute` returned them, so they include accounts of other shards. */
  readonly writes: Balances;
  readonly receipt: Receipt;
};

export type Abort = About & { readonly type: 'abort' };

/** Stage 4. `data` is the shard's state, in a form of your choice. */
export type Install = {
  readonly type: 'install';
  readonly shard: Shard;
  readonly epoch: number;
  readonly data: Value;
};

export type Installed = { readonly type: 'installed'; readonly shard: Shard; readonly epoch: number };

export type BankMessage = Prepare | Yes | No | Commit | Abort | Install | Installed;
