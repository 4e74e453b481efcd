import {
  type Monitor,
  type NodeId,
  type ObservedStep,
  type RunView,
  ruleChecker,
  type Schedule,
  type Violation,
} from 'harness/author';
import { isDangerous } from '../../paxos-common/danger.ts';
import { toRaftMessage } from './interface.ts';
import { COMMIT_RULES } from './rules/commit-rules.ts';
import { Duties } from './rules/duties.ts';
import { ELECTION_RULES } from './rules/election-rules.ts';
import { History } from './rules/history.ts';
import { LOG_RULES } from './rules/log-rules.ts';
import type { Act, RaftRule } from './rules/rule.ts';
import { RAFT_VIEW } from './support/view.ts';

const RULES: readonly RaftRule[] = [...ELECTION_RULES, ...LOG_RULES, ...COMMIT_RULES];

type Checker = (step: ObservedStep, act: Act) => Violation | undefined;

/** Watches each message and indication for a broken rule of Figure 2, and notices those that are missing. */
export class RaftRules implements Monitor {
  readonly view: RunView = {
    statusOf: (id) => {
      const { isLeader, term, applied } = this.history.of(id);
      const seen = term === 0 ? 'no term yet' : `sent or got term ${term}`;
      return `${isLeader ? `became leader of term ${term}` : seen}, applied ${applied}`;
    },
    ...RAFT_VIEW,
  };
  readonly history: History;
  private readonly rules: readonly RaftRule[];
  private readonly checkers = new Map<string, Checker>();
  private readonly duties: Duties[] = [];

  /** Duties need `clockRates`. An exploration has none, and hides the timers. */
  constructor(
    nodes: readonly NodeId[],
    watches: (rule: RaftRule) => boolean = () => true,
    private readonly clockRates?: Schedule['clockRates'],
  ) {
    this.history = new History(nodes);
    this.rules = RULES.filter(watches);
  }

  step(step: ObservedStep): Violation | undefined {
    const { history } = this;
    const node = history.of(step.node);
    let violation: Violation | undefined;
    let dangerous: Violation | undefined;
    const { event } = step;
    // A single node shows nothing in messages.
    if (event.type === 'start' && this.clockRates !== undefined && history.majority > 1)
      this.duties[node.id] = new Duties(history, node, step, this.clockRates[node.id], this.duties[node.id]);
    const duties = event.type === 'crash' ? undefined : this.duties[node.id];
    const received = event.type === 'deliver' ? toRaftMessage(event.message) : undefined;
    duties?.addEvent(step, received);
    history.addEvent(step, received);
    for (let effect = 0; effect < step.done; effect++) {
      const one = step.effects[effect];
      if (one === undefined) break;
      const sent = one.type === 'send' ? one.message : undefined;
      const to = one.type === 'send' ? one.to : undefined;
      const indication = one.type === 'emit' ? one.indication : undefined;
      const message = sent && toRaftMessage(sent);
      const type = (sent ?? indication)?.type;
      if (type !== undefined && dangerous === undefined) {
        const broken = this.checkerOf(type)(step, {
          step,
          effect,
          node,
          history,
          sent,
          message,
          to,
          indication,
        });
        violation ??= broken;
        if (broken !== undefined && isDangerous(broken)) dangerous = broken;
      }
      if (to !== undefined) duties?.addSend(step, to, message);
      history.addEffect(step, one, message);
    }
    const missed = duties?.check(step);
    if (violation === undefined) return missed;
    return violation === dangerous ? violation : { ...violation, alsoBroken: dangerous };
  }

  private checkerOf(type: string): Checker {
    let checker = this.checkers.get(type);
    if (checker === undefined) {
      checker = ruleChecker(this.rules.filter(({ on }) => on?.includes(type) ?? true));
      this.checkers.set(type, checker);
    }
    return checker;
  }
}
