import { readdirSync, readFileSync } from 'node:fs';

export interface Usage {
  /** Processor time of all processes, also of those that have ended. */
  readonly cpuMs: number;
  /** Memory that is not shared with other processes. */
  readonly bytes: number;
}

/** Linux counts processor time in hundredths of a second. */
const TICK_MS = 10;

/** The resources of a process and its descendants. Zero where there is no /proc. */
export function usageOf(root: number): Usage {
  const own = [...processTree(root).values()];
  return {
    cpuMs: own.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
    bytes: own.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}

/** A process and its descendants, by process id. */
export function processTree(root: number): ReadonlyMap<number, Usage> {
  const processes = new Map(
    pids().flatMap((pid) => {
      const one = readProcess(pid);
      return one === undefined ? [] : [[pid, one]];
    }),
  );
  const isDescendant = (pid: number): boolean =>
    pid === root || (processes.has(pid) && isDescendant(processes.get(pid)?.parent ?? 0));
  return new Map([...processes].filter(([pid]) => isDescendant(pid)));
}

function pids(): number[] {
  try {
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map(Number);
  } catch {
    return [];
  }
}

/** Undefined for a process that has ended. */
function readProcess(pid: number): (Usage & { readonly parent: number }) | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The name of the program, in parentheses, may contain anything.
    const fields = stat
      .slice(stat.lastIndexOf(')') + 2)
      .split(' ')
      .map(Number);
    const [user = 0, system = 0, childUser = 0, childSystem = 0] = fields.slice(11, 15);
    const anonymous = /^RssAnon:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0;
    return {
      parent: fields[1] ?? 0,
      cpuMs: (user + system + childUser + childSystem) * TICK_MS,
      bytes: Number(anonymous) * 1024,
    };
  } catch {
    return undefined;
  }
}
