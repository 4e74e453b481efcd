/** Finds a step that is worth predicting: with a plausible mistake in its handler, the node would do something else. */
import type { AnyNode } from 'acorn';
import { inOneLine } from '../../node/state/snapshot.ts';
import type { Subject } from '../../run/subject.ts';
import { ownValue } from '../../sim/engine/own-value.ts';
import type { TraceStep } from '../../sim/traces/trace.ts';
import type { Observed, Observer } from '../observe.ts';
import type { Prediction } from '../records.ts';
import type { Site, Sites } from '../sites.ts';
import { kindOf } from '../vocabulary.ts';

type Field = Prediction['fields'][number];

/** More than this can't be taken in within the minutes of a question. */
const MAX_FIELDS = { count: 10, characters: 400 };
const MAX_OUTPUTS = 3;
/** With one field, the answer can be read off. */
const MIN_FIELDS = 2;

/** `changed` has the mistake at `site`. */
export async function decisiveStep(
  run: Observed,
  site: Site,
  changed: Subject,
  observer: Observer,
  sites: Sites,
): Promise<Pick<Prediction, 'nodes' | 'step' | 'fields'> | undefined> {
  const wrong = (await observer.trace(run, { subject: changed }))?.trace?.trace().steps ?? [];
  const right = (await observer.trace(run))?.trace?.trace();
  const step = right?.steps
    .slice(0, wrong.length)
    .find((one, i) => outputsOf(one).join() !== outputsOf(wrong[i]).join());
  const other = wrong[(step?.step ?? 0) - 1];
  if (right === undefined || step === undefined || step.undone !== undefined) return undefined;
  if (step.node !== other?.node || JSON.stringify(step.event) !== JSON.stringify(other?.event))
    return undefined;
  if (!['deliver', 'timer', 'request'].includes(step.event.type)) return undefined;
  // The same message to several nodes is one answer.
  if (new Set(outputsOf(step).map((one) => one.replace(/^\d+/, ''))).size > MAX_OUTPUTS) return undefined;
  const bySimulation = new Map<unknown, Reads>();
  const simulation = await observer.trace(run, {
    see: (one, value, now) => {
      if (now?.steps !== step.step) return;
      if (!bySimulation.has(now)) bySimulation.set(now, new Reads(sites));
      bySimulation.get(now)?.see(one, value);
    },
  });
  const reads = bySimulation.get(simulation);
  return reads?.ran.has(site) && isReadable(reads.fields)
    ? { nodes: right.nodes, step, fields: reads.fields }
    : undefined;
}

function outputsOf(step: TraceStep | undefined): readonly string[] {
  return (step?.effects ?? []).flatMap((effect) => {
    if (effect.type === 'send') return `${effect.to}${JSON.stringify(effect.message)}`;
    return effect.type === 'emit' ? JSON.stringify(effect.indication) : [];
  });
}

function isReadable(fields: readonly Field[]): boolean {
  const text = fields.map(({ name, value }) => name + value).join();
  const isAmbiguous = new Set(fields.map(({ path, name }) => `${path} ${name}`)).size < fields.length;
  return (
    fields.length >= MIN_FIELDS &&
    fields.length <= MAX_FIELDS.count &&
    text.length <= MAX_FIELDS.characters &&
    !text.includes('…') &&
    !isAmbiguous
  );
}

/** What one step reads: the fields as they were before it, and the answers of code that isn't the student's. */
class Reads {
  readonly fields: Field[] = [];
  readonly ran = new Set<Site>();
  readonly #sites: Sites;
  readonly #latest = new Map<AnyNode, unknown>();
  /** The objects whose methods ran. */
  readonly #own = new Set<unknown>();
  /** By object: the fields that were read or written. */
  readonly #known = new Map<unknown, Set<string>>();

  constructor(sites: Sites) {
    this.#sites = sites;
  }

  see(site: Site, value: unknown): void {
    const { node, parent, text, path } = site;
    this.ran.add(site);
    if (site.isEntry) this.#own.add(ownValue(value, 'this'));
    if (site.isStatement || !/^this\b/.test(text)) return;
    this.#latest.set(node, value);
    if (node.type === 'AssignmentExpression' && node.left.type === 'MemberExpression')
      this.#isNew(this.#latest.get(node.left.object), this.#sites.textOf(node.left.property));
    if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
      const receiver = this.#latest.get(node.callee.object);
      const isForeign = !isData(receiver) && !this.#own.has(receiver) && this.#isNew(receiver, text);
      // Random numbers only go into timers.
      if (isForeign && value !== undefined && isData(value) && !text.endsWith('.random()'))
        this.fields.push({ path, name: text, value: inOneLine(value) });
    }
    if (parent.type !== 'MemberExpression' || parent.object !== node || parent.computed) return;
    // The `Env` is frozen.
    if (isData(value) || Object.isFrozen(value)) return;
    const key = this.#sites.textOf(parent.property);
    const isWrite = /^ *=[^=]/.test(
      this.#sites.textOf({ ...parent, start: parent.end, end: parent.end + 3 }),
    );
    const held = ownValue(value, key);
    if (!isWrite && Object.hasOwn(Object(value), key) && isData(held) && this.#isNew(value, key))
      this.fields.push({ path, name: this.#sites.textOf(parent), value: inOneLine(held) });
  }

  #isNew(holder: unknown, key: string): boolean {
    const keys = this.#known.get(holder) ?? new Set<string>();
    const isNew = !keys.has(key);
    this.#known.set(holder, keys.add(key));
    return isNew;
  }
}

/** An object with methods is shown by those of its fields that are read. */
function isData(value: unknown): boolean {
  if (Object(value) !== value) return true;
  if (kindOf(value) !== 'object') return kindOf(value) !== 'function';
  return (
    Object.getPrototypeOf(value) === Object.prototype &&
    Object.keys(Object(value)).every((key) => typeof ownValue(value, key) !== 'function')
  );
}
