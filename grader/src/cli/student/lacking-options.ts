/** The options of `labN` that a lab has no use for. Its help leaves them out. */
import { modesOf } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { readRuleExamples } from '../../course/rule-examples.ts';
import { scopeOf } from '../../feedback/questions/planted-bugs.ts';

/** Why the lab refuses an option, by the option's name. */
export function refusedOptions(lab: Lab): ReadonlyMap<string, string> {
  const { id, example, servers = {} } = lab.manifest;
  const refused = new Map<string, string>();
  const refuse = (names: readonly string[], why: string): void => {
    for (const name of names) refused.set(name, `${labName(id)} ${why}.`);
  };
  if (example === undefined && readRuleExamples(lab).length === 0) refuse(['example'], 'has no example run');
  if (!modesOf(lab.manifest).includes('simulated'))
    refuse(['explore', 'from'], 'has no simulated nodes to step through');
  if (lab.cluster === undefined) refuse(['cluster', 'nodes', 'load'], "can't run as a cluster");
  else if (!lab.hasLoad) refuse(['load'], 'has no load to measure. Use --cluster without --load');
  if (Object.keys(servers).length === 0) refuse(['serve'], 'has no servers');
  if (scopeOf(lab, () => true).checks.length === 0)
    refuse(['quiz'], 'has no quiz: questions come from simulated runs, and its checks have none');
  return refused;
}

/** The options that ask for more runs than the lab's checks can make. They are accepted, and the usual checks run. */
export function idleOptions(lab: Lab): readonly ('runs' | 'deep')[] {
  const random = lab.expected.filter(({ kind }) => kind === 'property');
  const canSearchLonger =
    lab.expected.some(({ kind }) => kind === 'exploration') ||
    random.some(({ id }) => modeOf(lab, id) !== 'processes');
  return [
    ...(random.length === 0 ? (['runs'] as const) : []),
    ...(canSearchLonger ? [] : (['deep'] as const)),
  ];
}
