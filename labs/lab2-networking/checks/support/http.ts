import type { Lab2Check, ProcessState } from '../interface.ts';

/** Starts the student's HTTP server in its own process. Returns its port. */
export async function startHttpServer(student: Lab2Check): Promise<number> {
  const server = await student.start<ProcessState>('your HTTP server');
  return server.run(
    async ({ lab, state }) => {
      const started = await lab.startHttpServer(0);
      state.server = started;
      return started.port;
    },
    undefined,
    'startHttpServer did not resolve',
  );
}
