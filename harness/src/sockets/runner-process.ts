import { randomBytes } from 'node:crypto';
import type { Stall } from '../load/stall.ts';
import type { Returns } from '../node/contract.ts';
import { BARE_ENV, Child } from '../system/child.ts';
import { editorDebuggerEnv } from '../system/editor-debugger.ts';
import { createLineCodec } from './line-codec.ts';
import { DEBUGGED_FLAG, type PingRounds } from './pauses.ts';
import type { Reply, Request } from './protocol.ts';
import { ReplySchema, SignedLine, StallSchema } from './reply-schema.ts';

const HEAP_MIB = 256;
/** The requests of checks count from 1. */
const PING_ID = 0;
const MAX_LINE = 8 * 1024 * 1024;
/** Node prints this, not the student. */
const INSPECTOR_NOTICE =
  /^(Debugger (listening|attached|ending)|For help, see: |Waiting for the debugger).*\r?\n/gm;

const codec = createLineCodec(JSON.parse, (length) => Buffer.alloc(length));

/** What happens in a process, for the check that uses it. */
export interface ProcessListener {
  onReply(reply: Reply): void;
  onOutput(text: string): void;
  /** The process must be stopped. */
  onMisuse(reason: string): void;
}

/** A Node process that runs `runner.ts`. It ends when the judge exits. */
export class RunnerProcess {
  /** The check that uses the process now. */
  listener: ProcessListener | undefined;
  /** How the process ended. */
  readonly exit: Promise<string>;
  /** Set if its watchdog killed the process. */
  stall: Stall | undefined;
  /** Replies without it were written by the submission. */
  readonly #token = randomBytes(16).toString('hex');
  #hasLoaded = false;
  readonly #child: Child;
  #onPong: (() => void) | undefined;

  /** `launcher` is the command line of a jail, which goes before `node …`. There are `pings` only under a debugger. */
  constructor(runner: string, launcher: readonly string[] = [], pings?: PingRounds) {
    const command = [
      ...launcher,
      process.execPath,
      `--max-old-space-size=${HEAP_MIB}`,
      // Many of these processes run at the same time, and most threads of Node only compile in the background.
      '--v8-pool-size=1',
      '--no-warnings',
      runner,
      ...(pings ? [DEBUGGED_FLAG] : []),
    ];
    this.#child = new Child(command, {
      env: { ...BARE_ENV, ...(pings && editorDebuggerEnv()) },
      usesStdout: true,
      group: 'shared',
      maxLine: MAX_LINE,
      parse: codec.decode,
      onStderr: (text) => this.listener?.onOutput(pings ? text.replace(INSPECTOR_NOTICE, '') : text),
    });
    this.#child.onRecord = (record) => this.#handle(record);
    pings?.processes.add(this);
    this.exit = this.#child.ended.then(({ ending, exit, exitCode, signal }) => {
      pings?.processes.delete(this);
      this.#onPong?.();
      if (ending === 'flood') this.#reportMisuse('sent too much data to the check');
      if (signal !== undefined) return `was killed by ${signal}`;
      return exitCode === undefined ? exit : `exited with code ${exitCode}`;
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Loads a submission. `files` has the student file of each export. */
  load(code: string, files: Readonly<Record<string, string>>, returns: Returns = {}): void {
    // A submission that is already running must not see the token.
    const token = this.#hasLoaded ? {} : { token: this.#token };
    this.#hasLoaded = true;
    this.send({ type: 'load', code, files, returns, ...token });
  }

  send(request: Request): void {
    this.#child.write(codec.encode(request));
  }

  ping(): Promise<void> {
    return new Promise((resolve) => {
      this.#onPong = resolve;
      this.send({ type: 'drain', id: PING_ID });
    });
  }

  /** Kills the process and waits until it has ended. */
  async kill(): Promise<void> {
    this.#child.stop();
    await this.exit;
  }

  #handle(decoded: unknown): void {
    let reply: Reply;
    try {
      if (Reflect.get(Object(decoded), 'type') === 'stalled') {
        this.stall = StallSchema.parse(decoded);
        void this.kill();
        return;
      }
      const { token, ...unsigned } = SignedLine.parse(decoded);
      if (token !== this.#token) throw new Error('wrong token');
      reply = ReplySchema.parse(unsigned);
    } catch {
      this.#reportMisuse("wrote to the judge's pipe");
      return;
    }
    if (this.#onPong && reply.type === 'returned' && reply.id === PING_ID) this.#onPong();
    else this.listener?.onReply(reply);
  }

  #reportMisuse(reason: string): void {
    if (this.listener === undefined) void this.kill();
    else this.listener.onMisuse(reason);
  }
}
