import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const tool = join(import.meta.dirname, '..', '..');

/** In Windows PowerShell, `>` writes UTF-16, which Vite can't read. */
const utf16 = {
  name: 'utf-16',
  load(path) {
    if (!path.endsWith('.ts') || !existsSync(path)) return undefined;
    const bytes = readFileSync(path);
    if (bytes[0] !== 0xff && bytes[0] !== 0xfe) return undefined;
    return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-16be').decode(bytes);
  },
};

/** The student's own tests, in the folder that --root names. Plain JavaScript, because Vite would compile TypeScript into the tool's folder. */
export default {
  plugins: [utf16],
  resolve: { alias: { 'harness/student': join(tool, 'dist', 'student.js') } },
  test: { include: ['**/*.test.ts'], cache: false },
};
