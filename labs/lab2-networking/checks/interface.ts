import type { StudentProcess, Students } from 'harness/author';

/** The exports of a submission, as checks use them in a student's process. */
export interface Lab2 {
  startUdpServer(port: number): Promise<RunningServer>;
  startHttpServer(port: number): Promise<RunningServer>;
  encodeFrame(message: unknown, maxBytes?: number): Uint8Array;
  readonly FrameDecoder: new (onMessage: (message: unknown) => void, maxBytes?: number) => FrameDecoder;
  readonly FrameError: new (...args: never[]) => Error & { readonly code: string };
  readonly RpcServer: new (
    methods: Readonly<Record<string, (argument: unknown) => unknown>>,
    options?: { readonly remember?: number },
  ) => RpcServer;
  readonly RpcClient: new (port: number, options?: ClientOptions) => RpcClient;
  readonly Transport: new (
    self: number,
    members: ReadonlyMap<number, { readonly host: string; readonly port: number }>,
    options?: TransportOptions,
  ) => Transport;
}

export interface RunningServer {
  readonly port: number;
  close(): Promise<void>;
}

export interface FrameDecoder {
  push(chunk: Uint8Array): void;
  end(): void;
}

export interface RpcServer {
  listen(port: number): Promise<number>;
  close(): Promise<void>;
}

export interface ClientOptions {
  readonly timeoutMs?: number;
  readonly attempts?: number;
}

export interface RpcClient {
  call(method: string, argument: unknown): Promise<unknown>;
  close(): Promise<void>;
}

export interface TransportOptions {
  readonly queue?: number;
  readonly backoffMs?: number;
  readonly maxBackoffMs?: number;
}

export interface Transport {
  start(): Promise<number>;
  onMessage(handler: (from: number, message: unknown) => void): void;
  send(to: number, message: unknown): Promise<void>;
  close(): Promise<void>;
}

export interface WrittenSocket {
  readonly connecting: boolean;
  readonly destroyed: boolean;
  /** The bytes that the operating system has not taken yet. */
  readonly writableLength: number;
}

/** The values that checks keep in a student's process. */
export interface ProcessState {
  /** Set by `recordAddresses`. */
  opened: { address(): { readonly address: string } }[];
  /** Set by `recordAttempts`. */
  attempts: WrittenSocket[];
  /** The first error of the latest `decode`. */
  frameError: unknown;
  server: { close(): Promise<void> };
  client: RpcClient;
  transport: Transport;
  /** How often each method was executed. */
  executed: Record<string, number>;
  /** Calls or sends that may not have settled. */
  pending: Promise<unknown>[];
  resolvedCount: number;
  written: Set<WrittenSocket>;
  /** Makes the method `wait` return. */
  release: () => void;
}

export type Lab2Check = Students<Lab2>;
export type Lab2Process = StudentProcess<Lab2, ProcessState>;
