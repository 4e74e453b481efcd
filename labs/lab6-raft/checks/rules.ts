import { type Monitor, type NodeId, type ObservedStep, ruleChecker, type Violation } from 'harness/author';
import { toRaftMessage } from './interface.ts';
import { COMMIT_RULES } from './rules/commit-rules.ts';
import { ELECTION_RULES } from './rules/election-rules.ts';
import { History } from './rules/history.ts';
import { LOG_RULES } from './rules/log-rules.ts';
import type { Act, RaftRule } from './rules/rule.ts';
import { RAFT_VIEW } from './support/view.ts';

const RULES: readonly RaftRule[] = [...ELECTION_RULES, ...LOG_RULES, ...COMMIT_RULES];

/** Watches each message and indication for a broken rule of Figure 2. */
export class RaftRules implements Monitor {
  readonly view = RAFT_VIEW;
  readonly history: History;
  private readonly check: (step: ObservedStep, act: Act) => Violation | undefined;

  constructor(nodes: readonly NodeId[], watches: (rule: RaftRule) => boolean = () => true) {
    this.history = new History(nodes);
    this.check = ruleChecker(RULES.filter(watches));
  }

  step(step: ObservedStep): Violation | undefined {
    const { history, check } = this;
    const node = history.of(step.node);
    let violation: Violation | undefined;
    history.addEvent(step);
    for (const [effect, one] of step.effects.slice(0, step.done).entries()) {
      const message = one.type === 'send' ? toRaftMessage(one.message) : undefined;
      if (one.type === 'send')
        violation ??= check(step, { step, effect, node, history, sent: one.message, message, to: one.to });
      if (one.type === 'emit')
        violation ??= check(step, { step, effect, node, history, indication: one.indication });
      history.addEffect(step, one, message);
    }
    return violation;
  }
}
