import { join } from 'node:path';

export interface PacketName {
  readonly lab: string;
  readonly group: string;
  readonly login: string;
}

/** The id of a packet in marking sheets and commands: `lab4/north/ada`. */
export function packetId({ lab, group, login }: PacketName): string {
  return `${lab}/${group}/${login}`;
}

/**
 * The path of a packet without its extension. Each group has a folder: with names like `a-b`, joining group
 * and login with a dash would be ambiguous.
 */
export function packetPath(folder: string, { lab, group, login }: PacketName): string {
  return join(folder, lab, group, login);
}
