import { ts } from 'ts-morph';
import type { Code, LabOutline, Slip } from './code.ts';
import { emittedTypes, messageUses, storageUses, timerUses, type Use, type Uses } from './name-uses.ts';
import { isSimilar, isTypo } from './similar.ts';
import { positionOf, startsWith, text } from './syntax.ts';
import { envCall } from './types.ts';

interface Channel {
  readonly find: (code: Code) => Uses;
  readonly noun: string;
  /** What is wrong with a name that is only written or only read, and the fix if no name is similar. */
  readonly writes: readonly [string, string];
  readonly reads: readonly [string, string];
  /** Whether the lab's own code uses such names too. */
  readonly isShared: boolean;
}

const CHANNELS: readonly Channel[] = [
  {
    find: messageUses,
    noun: 'message type',
    writes: ['sent but never handled', 'Handle it in `onMessage`.'],
    reads: ['handled but never sent', 'Send it, or correct the name.'],
    isShared: true,
  },
  {
    find: timerUses,
    noun: 'timer',
    writes: ['set but never handled', 'Handle it in `onTimer`.'],
    reads: ['never set', 'Start it with `setTimer`.'],
    isShared: true,
  },
  {
    find: storageUses,
    noun: 'storage key',
    writes: ['written but never read', 'Read it in `onStart`.'],
    reads: ['read but never written', 'Store it with `put`.'],
    isShared: false,
  },
];

/** Message types, timers, storage keys and message fields that only one side uses, and misspelled indications. */
export function unmatchedNames(code: Code, lab: LabOutline): Slip[] {
  const known = namesOfLab(code, lab);
  const indications = indicationsOfLab(lab);
  return [
    ...CHANNELS.flatMap((channel) =>
      channel.isShared ? unmatchedIn(channel, known, indications, code) : unmatchedIn(channel, [], [], code),
    ),
    ...misspelledIndications(indications, code),
    ...misspelledFields(known, code),
    ...neverSynced(code),
  ];
}

/** The names that the requirements and the given files quote as code. */
function namesOfLab({ given }: Code, { requirements }: LabOutline): string[] {
  const texts = [...requirements, ...[...given].map((tree) => tree.text)];
  const quotes = texts.flatMap((one) => one.match(/`[^`\n]+`|'[\w-]+'/g) ?? []);
  return [...new Set(quotes.flatMap((quote) => quote.match(/\b[a-z][\w-]*/g) ?? []))];
}

/** The types that the requirements tell a node to emit. */
function indicationsOfLab({ requirements }: LabOutline): string[] {
  return requirements.flatMap((one) => one.match(/(?<=\bemits? `(\{ type: ')?)[\w-]+/gi) ?? []);
}

function matches(first: string, second: string): boolean {
  const covers = (a: string, b: string): boolean => a.endsWith('…') && b.startsWith(a.slice(0, -1));
  return first === second || covers(first, second) || covers(second, first);
}

function unmatchedIn(
  channel: Channel,
  known: readonly string[],
  indications: readonly string[],
  code: Code,
): Slip[] {
  const uses = channel.find(code);
  const isIn = (list: readonly Use[], name: string): boolean =>
    list.some((one) => one.name !== undefined && matches(one.name, name));
  // Of two spellings, the lab's is right; then the more frequent one; then the one in lowercase.
  const trust = (name: string): number =>
    known.includes(name)
      ? Infinity
      : [...uses.writes, ...uses.reads].filter((one) => one.name === name).length +
        (name === name.toLowerCase() ? 0.5 : 0);
  const slips = (['writes', 'reads'] as const).flatMap((side) => {
    const others = uses[side === 'writes' ? 'reads' : 'writes'];
    // An object with the type of an indication may be on its way to `emit`.
    const named = others.flatMap(({ name, ...use }) =>
      name === undefined || (indications.includes(name) && !use.needsMatch) ? [] : [{ ...use, name }],
    );
    const isComplete = others.every(({ name }) => name !== undefined);
    const [problem, fix] = channel[side];
    return uses[side].flatMap(({ at, name, needsMatch }) => {
      if (name === undefined || isIn(others, name)) return [];
      const causes = (error: ts.Node): boolean => startsWith(at.parent, error);
      const slip = (advice: string, rank: number) => [
        {
          at,
          causes,
          rank,
          isUnwritten: side === 'reads',
          message: `The ${channel.noun} '${name}' is ${problem}. ${advice}`,
        },
      ];
      const lonely = named.filter((one) => !isIn(uses[side], one.name));
      const isCertain = needsMatch && isComplete;
      const meant =
        lonely.find((one) => isTypo(one.name, name) && (isComplete || one.needsMatch)) ??
        (!isComplete || known.includes(name) ? undefined : named.find((one) => isTypo(one.name, name))) ??
        lonely.find((one) => isCertain && isSimilar(one.name, name));
      if (meant !== undefined) {
        if (known.includes(name)) return [];
        const place = `${code.own.get(meant.at.getSourceFile())}:${positionOf(meant.at).line}`;
        return slip(
          `${place} has '${meant.name}': use the same name in both places.`,
          trust(name) > trust(meant.name) ? 1 : 0,
        );
      }
      const official = known.includes(name)
        ? undefined
        : known.find((one) => isTypo(one, name) && !(needsMatch && indications.includes(one)));
      if (official !== undefined && isComplete) return slip(`The lab calls it '${official}'.`, 0);
      return isCertain ? slip(fix, 2) : [];
    });
  });
  return slips.sort((a, b) => a.rank - b.rank);
}

function misspelledIndications(indications: readonly string[], code: Code): Slip[] {
  return emittedTypes(code).flatMap(({ at, name }) => {
    if (name === undefined || indications.includes(name)) return [];
    const meant = indications.find((one) => isTypo(one, name));
    return meant === undefined
      ? []
      : [{ at, message: `The lab calls this indication '${meant}', not '${name}'.` }];
  });
}

/** `Message` allows any field, so the type checker accepts a misspelled one. */
function misspelledFields(known: readonly string[], { nodes, checker }: Code): Slip[] {
  const loose = nodes.filter(ts.isPropertyAccessExpression).filter(({ expression, name }) => {
    const type = checker.getTypeAtLocation(expression);
    return type.getProperty('type') && type.getStringIndexType() && !type.getProperty(name.text);
  });
  if (loose.length === 0) return [];
  const written = nodes.filter(ts.isObjectLiteralExpression).flatMap((literal) =>
    checker
      .getTypeAtLocation(literal)
      .getProperties()
      .map(({ name }) => name),
  );
  const fields = [...written, ...known];
  return loose.flatMap((at) => {
    const meant = fields.includes(at.name.text) ? undefined : fields.find((one) => isTypo(one, at.name.text));
    if (meant === undefined) return [];
    return [
      {
        at,
        message: `No message has a field \`${at.name.text}\`, so this is undefined. Write \`${text(at.expression)}.${meant}\`.`,
      },
    ];
  });
}

function neverSynced(code: Code): Slip[] {
  const at = code.nodes.findLast((node) => envCall(node, code, 'put'));
  if (at === undefined || code.nodes.some((node) => ts.isIdentifier(node) && node.text === 'sync')) return [];
  return [
    {
      at: at.getFirstToken() ?? at,
      message: 'Nothing calls `storage.sync()`, so a crash loses every `put`. Sync before you answer.',
    },
  ];
}
