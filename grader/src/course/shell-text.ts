/** Parts of printed commands that work in sh, cmd.exe and PowerShell. */

/** PowerShell removes a bare `--` before some versions of npm see it. */
export const QUOTED_SEPARATOR = '"--"';

/** What goes between `npm run NAME` and the options on this system. */
export function separator(): string {
  return process.platform === 'win32' ? QUOTED_SEPARATOR : '--';
}

/** Quotes an argument if a shell would split or change it. */
export function quote(argument: string): string {
  const isWindows = process.platform === 'win32';
  // Windows accepts slashes in paths, and Git Bash removes backslashes.
  const text = isWindows ? argument.replaceAll('\\', '/') : argument;
  // zsh expands a leading `=`.
  if (/^(?!=)[\p{L}\d_./:=+-]+$/u.test(text)) return text;
  return isWindows ? `"${text}"` : `'${text.replaceAll("'", "'\\''")}'`;
}
