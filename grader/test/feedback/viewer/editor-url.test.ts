import { expect, it } from 'vitest';
import { editorUrlOf } from '../../../src/feedback/viewer/code/editor-url.ts';

it('links to a local folder, and to one in WSL', () => {
  expect(editorUrlOf('/my labs/#1', {})).toMatch(/^vscode:\/\/file\/(\w:\/)?my%20labs\/%231$/);
  expect(editorUrlOf('/labs', { WSL_DISTRO_NAME: 'Ubuntu' })).toMatch(
    /^vscode:\/\/vscode-remote\/wsl\+Ubuntu\/(\w:\/)?labs$/,
  );
});

it.each(['SSH_CONNECTION', 'REMOTE_CONTAINERS', 'CODESPACES', 'VSCODE_PROXY_URI'])(
  'has no link with %s',
  (name) => {
    expect(editorUrlOf('/labs', { [name]: 'set' })).toBeUndefined();
  },
);
