import { join } from 'node:path';

const tool = join(import.meta.dirname, '..', '..');

/** The student's own tests, in the folder that --root names. Plain JavaScript, because Vite would compile TypeScript into the tool's folder. */
export default {
  resolve: { alias: { 'harness/student': join(tool, 'dist', 'student.js') } },
  test: { include: ['**/*.test.ts'], cache: false },
};
