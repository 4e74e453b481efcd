import { expect, it } from 'vitest';
import {
  canOpenFiles,
  chosenBrowser,
  hasBrowser,
} from '../../../../src/feedback/viewer/page/browser-choice.ts';

it.each(['linux', 'darwin', 'win32'] as const)(
  'obeys BROWSER on %s, and uses nothing else over ssh',
  (platform) => {
    const desktop = { DISPLAY: ':0' };
    const remote = { ...desktop, SSH_CONNECTION: 'a 1 b 22' };
    expect(hasBrowser({ platform, env: desktop })).toBe(true);
    expect(hasBrowser({ platform, env: { ...desktop, BROWSER: 'none' } })).toBe(false);
    expect(hasBrowser({ platform, env: remote })).toBe(false);
    expect(hasBrowser({ platform, env: { ...remote, BROWSER: 'mine' } })).toBe(true);
  },
);

it('opens no browser on Linux without a display, except in WSL', () => {
  expect(hasBrowser({ platform: 'linux', env: {} })).toBe(false);
  expect(hasBrowser({ platform: 'linux', env: { WSL_DISTRO_NAME: 'Ubuntu' } })).toBe(true);
});

it('reads BROWSER as a command line', () => {
  expect(chosenBrowser({ BROWSER: `"/my apps/firefox" -P 'my work'` })).toEqual([
    '/my apps/firefox',
    '-P',
    'my work',
  ]);
  expect(chosenBrowser({})).toEqual([]);
});

it('passes files only to the default browser of macOS', () => {
  expect(canOpenFiles({ platform: 'darwin', env: {} })).toBe(true);
  expect(canOpenFiles({ platform: 'win32', env: {} })).toBe(false);
  expect(canOpenFiles({ platform: 'darwin', env: { BROWSER: 'editor.sh' } })).toBe(false);
  expect(canOpenFiles({ platform: 'linux', env: { DISPLAY: ':0' } })).toBe(false);
});
