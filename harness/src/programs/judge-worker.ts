/** The judge in a browser's worker. `host/page/judges.ts` starts it, and ends it at its last record. */
/// <reference lib="dom" />
import * as author from '../author.ts';
import type { FromJudge, ToJudge } from '../host/page/messages.ts';
import { limitTimeWithoutProgress } from '../host/page/progress.ts';
import { judge } from '../judge/judge.ts';
import type { JudgeHost } from '../judge/judge-host.ts';
import { CheckJob, Job } from '../judge/records.ts';

const inbox: ToJudge[] = [];
let onArrival = (): void => {};

addEventListener('message', ({ data }: MessageEvent<ToJudge>) => {
  inbox.push(data);
  onArrival();
});

/** Waits for the next message. The end of the input stays in the inbox. */
async function receive(): Promise<ToJudge | undefined> {
  if (inbox.length === 0)
    await new Promise<void>((resolve) => {
      onArrival = resolve;
    });
  return inbox[0]?.type === 'end' ? undefined : inbox.shift();
}

async function receiveJob(): Promise<unknown> {
  const message = await receive();
  return message?.type === 'job' ? JSON.parse(message.json) : undefined;
}

const send = (message: FromJudge): void => postMessage(message);

const host: JudgeHost = {
  write: (record) => send({ type: 'record', json: JSON.stringify(record) }),
  async nextId() {
    const message = await receive();
    return message?.type === 'check' ? message.id : undefined;
  },
  nextJob: async () => CheckJob.optional().parse(await receiveJob()),
  async watch(limitMs) {
    limitTimeWithoutProgress(limitMs);
    send({ type: 'watch', limitMs });
  },
  runRecording: (work) => work(),
  judgeProcesses: () => Promise.reject(new Error("these checks need sockets, which a browser doesn't have")),
};

receiveJob()
  .then((job) => judge(Job.parse(job), author, host))
  .then(
    () => host.write({ type: 'finished' }),
    (error: unknown) => send({ type: 'crashed', error: String(error) }),
  );
