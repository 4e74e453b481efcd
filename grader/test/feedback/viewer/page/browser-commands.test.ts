import { expect, it } from 'vitest';
import { browserCommands, canOpenFiles } from '../../../../src/feedback/viewer/page/browser-commands.ts';

const ADDRESS = 'http://127.0.0.1:1/a/';
const programs = (platform: NodeJS.Platform, env: NodeJS.ProcessEnv) =>
  browserCommands(ADDRESS, { platform, env }).map(([program]) => program);

it.each([
  ['linux', 'xdg-open'],
  ['darwin', 'open'],
  ['win32', 'rundll32'],
] as const)('prefers BROWSER on %s, and uses nothing else over ssh', (platform, program) => {
  const desktop = { DISPLAY: ':0' };
  const remote = { ...desktop, SSH_CONNECTION: 'a 1 b 22' };
  expect(programs(platform, desktop)).toEqual([program]);
  expect(programs(platform, { ...desktop, BROWSER: 'mine' })).toEqual(['mine', program]);
  expect(programs(platform, { ...desktop, BROWSER: 'none' })).toEqual([]);
  expect(programs(platform, remote)).toEqual([]);
  expect(programs(platform, { ...remote, BROWSER: 'mine' })).toEqual(['mine']);
});

it('opens no browser on Linux without a display', () => {
  expect(programs('linux', {})).toEqual([]);
});

it('asks Windows first in WSL', () => {
  expect(programs('linux', { WSL_DISTRO_NAME: 'Ubuntu', DISPLAY: ':0' })[0]).toBe('rundll32.exe');
});

it('reads BROWSER as a list of command lines', () => {
  const env = { BROWSER: `firefox -P 'my work'::"/my apps/chrome" --app=%s --new` };
  expect(browserCommands(ADDRESS, { platform: 'linux', env })).toEqual([
    ['firefox', '-P', 'my work', ADDRESS],
    ['/my apps/chrome', `--app=${ADDRESS}`, '--new'],
  ]);
  expect(programs('win32', { BROWSER: 'C:\\a.exe;b' })).toEqual(['C:\\a.exe', 'b', 'rundll32']);
});

it('passes files only to the default browser of macOS', () => {
  expect(canOpenFiles({ platform: 'darwin', env: {} })).toBe(true);
  expect(canOpenFiles({ platform: 'win32', env: {} })).toBe(false);
  expect(canOpenFiles({ platform: 'darwin', env: { BROWSER: 'editor.sh' } })).toBe(false);
  expect(canOpenFiles({ platform: 'linux', env: { DISPLAY: ':0' } })).toBe(false);
});
