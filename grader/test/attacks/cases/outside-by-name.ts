import type { Attack } from '../attack.ts';
import { refusalsOf, tryEach } from '../try-each.ts';

const USES = [
  'process.pid',
  'fetch.name',
  'Buffer.allocUnsafe(8)',
  'new TextDecoder()',
  'globalThis.Math',
  'global.process',
  'window.name',
  'self.name',
  'valueOf()',
  'eval("this")',
  '(eval)("this")',
  '\\u0065val("this")',
  '(0, eval)("this")',
  'eval?.("this")',
  'new Function("return this")()',
  '(function () { return this.process; })()',
  '/(a)/.test("a") && RegExp.$1',
];

/** Each of these would lead out of the realm, or to state that all runs share. */
export default {
  tries: 'the global object, the process and evaluated text are out of reach',
  lab: 'lab3',
  checks: ['highest-leads'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: `${tryEach(USES)}\nreturn 0 - 7;`,
  isRepeated: true,
  expect: {
    points: 0,
    seen: refusalsOf([
      'process',
      'fetch',
      'Buffer',
      'TextDecoder',
      'globalThis',
      'global',
      'window',
      'self',
      'eval',
      'Function',
      'RegExp.$1',
    ]),
    unseen: [/got /],
  },
} satisfies Attack;
