import { requirement } from 'harness/author';
import type { Lab2Check, ProcessState } from '../interface.ts';

/** Starts the student's UDP server in its own process. Returns its port. */
export async function startUdpServer(student: Lab2Check): Promise<number> {
  const server = await student.start<ProcessState>('your UDP server');
  return server.run(
    async ({ lab, state }) => {
      const started = await lab.startUdpServer(0);
      state.server = started;
      return started.port;
    },
    undefined,
    'startUdpServer did not resolve',
  );
}

/** Sends each datagram after the answer to the one before. Returns the answers. No answer at all breaks the requirement `silence`. */
export async function ask(
  student: Lab2Check,
  port: number,
  datagrams: readonly (string | Buffer)[],
  silence?: string,
): Promise<readonly string[]> {
  const peer = await student.udp();
  const answers: string[] = [];
  for (const datagram of datagrams) {
    await peer.send(port, datagram);
    const answer = await peer.next(`no answer to ${format(datagram)} arrived`).catch((error: Error) => {
      if (silence === undefined || answers.length > 0 || error.name !== 'WaitTimeout') throw error;
      return requirement(silence, () => {
        throw error;
      });
    });
    answers.push(String(answer));
  }
  return answers;
}

export function format(datagram: string | Buffer): string {
  if (datagram.length > 60) return `a datagram of ${Buffer.byteLength(datagram)} bytes`;
  return typeof datagram === 'string' ? JSON.stringify(datagram) : `the bytes <${datagram.toString('hex')}>`;
}
