/** What the tool knows about the container that a course comes with. Its files are in `grader/course-template`. */
import { tmpdir } from 'node:os';
import { UsageError } from './usage-error.ts';

export const COMPOSE_FILE = 'compose.yaml';
/** Our file has this name in a course that uses Docker for something else too. */
export const SECOND_COMPOSE_FILE = 'compose.labs.yaml';
/** Only our Compose file sets this variable. */
export const PORTS_VARIABLE = 'LAB_CONTAINER_PORTS';
/** Besides the course and the private folder, the container shares only this folder with its host. */
export const EXCHANGE_FOLDER = '/teaching/exchange';
/** Docker would create missing folders as root's. */
export const MAKE_FOLDERS = 'mkdir -p ../distributed-systems-labs-private ../exchange';
export const MAX_PORT = 65_535;

export function isInCourseContainer(): boolean {
  return Boolean(process.env[PORTS_VARIABLE]);
}

/** Where the demos write their pages. The host's browser can't open files in the container's `/tmp`. */
export function demoFolder(): string {
  return isInCourseContainer() ? EXCHANGE_FOLDER : tmpdir();
}

/** The ports that Docker publishes on the host's loopback, under the same numbers. Throws `UsageError`. */
export function publishedPorts(): number[] {
  const range = process.env[PORTS_VARIABLE] ?? '';
  const [, first = 0, last = 0] = /^(\d+)-(\d+)$/.exec(range)?.map(Number) ?? [];
  if (first < 1 || last < first || last > MAX_PORT)
    throw new UsageError(
      `$${PORTS_VARIABLE} is "${range}". In the course's Compose file, set it to the published ports, such as 7440-7445.`,
    );
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
