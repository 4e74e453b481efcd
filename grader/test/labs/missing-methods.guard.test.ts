/** The law: a missing export or method, or a result of the wrong kind, gives a sentence that names it, and none of our frames. */
import type { SourceFile } from 'harness/runtime';
import { expect, it } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { type Lab, readLab } from '../../src/course/catalogue.ts';
import { sentenceOf } from '../../src/feedback/explanation/explanation.ts';
import { reportOutcome } from '../../src/judging/load/locate.ts';
import { causesOf } from '../../src/judging/result/same-cause.ts';
import type { CheckFailure } from '../../src/judging/result/schema.ts';
import { correctSolutions } from '../styles/samples.ts';

const OUR_FRAMES = /node:internal|submission\.js|check\.js|\.cjs:|checks:\d+|\$count/;

/** For each lab, a check that uses the names which fit its pattern. Running all checks would take minutes. */
const CHECKS: Readonly<Record<number, Readonly<Record<string, RegExp>>>> = {
  1: {
    'fib-values': /^fib/,
    'rot13-examples': /^rot/,
    'student-line': /Student/,
    'errors-message': /^Error.*(n|add|message)$/,
    'errors-all': /\.all/,
    'multi-all': /^Multi/,
    'parse-examples': /^parse/,
    'mutex-excludes': /^Mutex($|.*lock)/,
    'mutex-order': /unlock/,
    'mutex-run-exclusive': /Exclusive/,
    'channel-order': /^Channel($|.send|.receive)/,
    'channel-iterates': /close|Symbol/,
    'retry-attempts': /^retry/,
    'lamport-rules': /^Lamport/,
    'vector-rules': /^Vector/,
    'vector-exact': /^happened|^concurrent/,
    downtime: /^downtime|^avail/,
    'downtime-text': /^formatMinutes/,
    'series-parallel': /^in/,
    quorums: /Size/,
    classified: /^classify/,
    'pp-at-least-once': /^AtLeast/,
    'pp-explored': /^Exactly.*Request/,
    'pp-exactly-once': /^Exactly/,
  },
  2: {
    'udp-lifecycle': /Udp/,
    'http-lifecycle': /Http/,
    'frame-encoding': /^encode/,
    'frame-truncated': /^Frame/,
    'rpc-lifecycle': /^RpcServer/,
    'rpc-close': /^RpcClient/,
    'tp-delivers': /^Transport(?!.close)/,
    'tp-lifecycle': /^Transport.close/,
  },
  3: {
    'fd-restores': /^Evt/,
    'changes-notified': /^Mon.*(r|suspect|restore|subscribe)(?<!leader)$/,
    'none-left': /UNKNOWN|\.leader/,
    'ln-crash': /^LeaderNode/,
  },
  4: {
    'ac-random': /^Acceptor/,
    'pr-rounds': /increase/,
    'pr-quorum': /handlePromise/,
    'le-quorum': /^Learner/,
    'ex-two-proposers': /^Acceptor|^Proposer/,
    'pn-failover': /^Paxos/,
  },
  5: {
    'ac-sequence': /^Acceptor/,
    'pr-sequence': /^Proposer/,
    'le-sequence': /^Learner/,
    'bk-transactions': /^Bank/,
    'rp-lost': /^Replica/,
  },
  6: { 'rp-requests': /^Replica/ },
  7: { 'net-one-loss': /^Server/ },
};

/** Renames an export or a method. With `result`, a function that returns it takes its place. */
function changed(lab: Lab, files: readonly SourceFile[], name: string, result?: string): SourceFile[] {
  const [owner, key] = name.split(/\.(.*)/);
  const stub = (head: string): string => (result === undefined ? '' : `\n${head}() { return ${result}; }`);
  return files.map(({ path, text }) => {
    const isHome = path === lab.manifest.exports[owner];
    if (key === undefined)
      return {
        path,
        text:
          text.replace(new RegExp(`\\b${name}\\b(?!\\.ts)`, 'g'), 'renamed') +
          (isHome ? stub(`export function ${name}`) : ''),
      };
    if (!isHome) return { path, text };
    const method = new RegExp(
      `(\\n  (?:override |async |\\*)*)${key.replace(/\W/g, '\\$&')}(?=[(<].*[^;]\\n)`,
      'g',
    );
    const field = result === undefined ? 'renamed: async' : `${stub(key)}, renamed: async`;
    return { path, text: text.replace(method, `${stub(key)}$1renamed`).replace(`${key}: async`, field) };
  });
}

it.each([1, 2, 3, 4, 5, 6, 7])('Lab %i names what is missing or of the wrong kind', async (number) => {
  const lab = readLab(number);
  const [{ files }] = correctSolutions(lab);
  const { exports, returns } = lab.manifest;
  const names = new Set([
    ...Object.keys(exports).filter((name) => exports[name].endsWith('.ts')),
    ...Object.keys(returns),
  ]);
  const entries = [];
  for (const name of names) {
    const checks = lab.expected.filter(({ id }) => CHECKS[number][id]?.test(name));
    // In Lab 2, a check awaits any result, and then waits in real time for its effect.
    const hasKind =
      (returns[name] ?? 'anything') !== 'anything' && !(number === 2 && returns[name] === 'promise');
    for (const result of hasKind ? [undefined, 'null'] : [undefined])
      entries.push({
        name,
        result,
        checks,
        bundles: await bundled(lab, name, changed(lab, files, name, result)),
      });
  }
  const offenders: string[] = [];
  for (const { name, result, outcomes } of await judgeMany(lab, entries, { skipsExplaining: true }, 1)) {
    const failures: CheckFailure[] = [...outcomes.values()].flatMap(
      (one) => reportOutcome(one).failure ?? [],
    );
    const [owner, key] = name.split(/\.(.*)/);
    const words = result ?? (key === undefined ? `does not export ${owner}` : `has no method ${key}`);
    const sentences = failures.map((failure) => sentenceOf(failure));
    const isNamed =
      sentences.every((text) => text.includes(words)) &&
      (result === undefined || failures.every(({ mismatch }) => mismatch?.name === name));
    const causes = causesOf(failures.map((failure) => ({ failure }) as never));
    if (!isNamed || causes.length !== 1 || OUR_FRAMES.test(JSON.stringify(failures)))
      offenders.push(`${name} ${result ?? 'missing'}: ${sentences.join(' | ')}`);
  }
  expect(offenders).toEqual([]);
});
