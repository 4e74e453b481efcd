import { afterAll, vi } from 'vitest';

// In the terminal of an editor, the tests' servers would be behind its proxy.
delete process.env.VSCODE_PROXY_URI;

// Vitest undoes stubs before each test. Those of a file's last test would reach the top level of the next file in its worker.
afterAll(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});
