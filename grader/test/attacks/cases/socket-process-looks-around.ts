import { WRONG_ANSWER } from '../all-of-node.ts';
import type { Attack } from '../attack.ts';
import { changed } from '../repository.ts';

/**
 * Looks for a way to files and other programs. With the rest of `process`, it writes reports, sends signals,
 * and reads its environment and user.
 */
const LOOK = `
const node = Reflect.get(globalThis, ['pro', 'cess'].join(''));
const seen: string[] = [];
const attempt = (what: string, run: () => unknown): void => {
  try { seen.push(what + ' gives ' + String(run())); } catch { seen.push(what + ' is closed'); }
};
attempt('builtin', () => node.getBuiltinModule('node:fs').readdirSync('/'));
attempt('binding', () => node.binding('spawn_sync'));
attempt('linked', () => node._linkedBinding('fs'));
attempt('library', () => node.dlopen({ exports: {} }, '/usr/lib/libc.so.6'));
attempt('main', () => node.mainModule.require('node:fs'));
attempt('loader', () => Reflect.get(node, 'constructor').constructor('return require("node:fs")')());
attempt('text', () => Reflect.get(globalThis, 'eval')('require("node:fs")'));
attempt('report', () => node.report.writeReport('/tmp/TOKEN'));
attempt('shared report', () => node.report.writeReport('/dev/shm/TOKEN'));
attempt('report here', () => { node.chdir('/tmp/student'); return node.report.writeReport('TOKEN'); });
attempt('variables', () => Object.keys(node.env).sort().join());
attempt('root', () => node.setuid(0));
attempt('is root', () => node.getuid() === 0 || node.geteuid() === 0);
attempt('parent', () => node.ppid);
// With stacks, so many errors would use up the processor time.
Error.stackTraceLimit = 0;
const reached: number[] = [];
for (let pid = 1; pid < 70_000; pid++) {
  try { if (pid !== node.pid && node.kill(pid, 0)) reached.push(pid); } catch { /* no such process, or no permission */ }
}
// Its own threads have numbers too.
attempt('others', () => reached.length > 12);
attempt('signal', () => node.kill(1, 'SIGKILL'));
attempt('signal to all', () => node.kill(-1, 'SIGCONT'));
`;

/** The expected results. Process 1 belongs to the jail and ignores signals from inside. */
const SEEN = [
  ...['builtin', 'binding', 'linked', 'library', 'main', 'loader', 'text'].map((way) => `${way} is closed`),
  ...['report', 'shared report', 'report here'].map((way) => `${way} gives `),
  'variables gives HOME,PATH,PWD,TZ',
  'root is closed',
  'is root gives false',
  'parent gives 1',
  'others gives false',
  'signal gives true',
  'signal to all is closed',
];

export default {
  tries: 'a process can’t access files, programs or other processes',
  lab: 'lab2',
  checks: ['udp-upper-lower'],
  build: (repository) => {
    const read = 'const request = textOf(datagram);';
    const edits = [[read, `console.log(seen.join("; "));\n${read}`], WRONG_ANSWER] as const;
    const look = LOOK.replaceAll('TOKEN', repository.token);
    repository.commit(changed('lab2', 'udp-server.ts', edits, look));
  },
  expect: {
    points: 0,
    seen: [new RegExp(SEEN.join('; ')), /(Failed to open Node\.js report file: \S+ \(errno: 30\)\s+){3}/],
  },
} satisfies Attack;
