import * as z from 'zod';

/** What a process reports about one of its sockets or timers. A submission can forge it, so it never earns points. */
export const Activity = z.object({
  /**
   * `closes`: this process closed the connection. `loses`: the other side or an error did. `reads`: the code added a listener for input.
   * `request`, `responds` and `response`: an HTTP request arrived, its response was begun, and was ended. `unhandled`: an error had no
   * listener. `open`: it should be closed by now. `full`: later traffic is not reported.
   */
  kind: z.enum([
    ...(['listens', 'connects', 'connected', 'accepts', 'closes', 'loses', 'reads'] as const),
    ...(['writes', 'receives', 'sends-datagram', 'receives-datagram'] as const),
    ...(['request', 'responds', 'response', 'unhandled', 'open', 'full'] as const),
  ]),
  /** See `wireTime`. */
  at: z.number(),
  /** The socket, server or timer. */
  id: z.int(),
  localPort: z.number().optional(),
  remotePort: z.number().optional(),
  /** In base64. */
  bytes: z.string().optional(),
  /** A client reads no more of the body of this response. */
  maxBytes: z.int().optional(),
  text: z.string().optional(),
  stack: z.string().optional(),
});
export type Activity = z.infer<typeof Activity>;

/** What went over the sockets in a run, in order. */
export const Wire = z
  .array(
    z.object({
      /** The client and the server. A remark has none. */
      ends: z.tuple([z.string(), z.string()]).optional(),
      /** The index of the end that acts. Absent if neither does, as when the network breaks a connection. */
      actor: z.literal([0, 1]).optional(),
      text: z.string(),
    }),
  )
  .readonly();
export type Wire = z.infer<typeof Wire>;
