import type { Kind } from './types.ts';

/** Each key lists names from Java or Python. The value is what to write instead. */
type Translations = Readonly<Record<string, string>>;

const KEYED: Translations = {
  'length len count': '$.size',
  'contains containsKey includes': '$.has(x)',
  'remove discard pop': '$.delete(x)',
  isEmpty: '$.size === 0',
  'map filter some every find reduce sort join slice indexOf': '[...$].#(…)',
};

const INDEXED: Translations = {
  'size len': '$.length',
  'contains has': '$.includes(x)',
  isEmpty: '$.length === 0',
  index: '$.indexOf(x)',
};

const MEMBERS: Partial<Record<Kind, Translations>> = {
  Set: {
    ...KEYED,
    'push append put set': '$.add(x)',
    'copy clone': 'new Set($)',
    'addAll update union': 'new Set([...$, ...other])',
    intersection: 'new Set([...$].filter((x) => other.has(x)))',
    difference: 'new Set([...$].filter((x) => !other.has(x)))',
  },
  Map: {
    ...KEYED,
    'put add push': '$.set(key, value)',
    getOrDefault: '$.get(key) ?? fallback',
    'items entrySet': '$.entries()',
    keySet: '$.keys()',
    'copy clone': 'new Map($)',
    'putIfAbsent setdefault computeIfAbsent': 'if (!$.has(key)) $.set(key, value)',
  },
  array: {
    ...INDEXED,
    'append add': '$.push(x)',
    'extend addAll': '$.push(...others)',
    get: '$[index]',
    set: '$[index] = x',
    'remove delete': '$.splice(index, 1)',
    insert: '$.splice(index, 0, x)',
    clear: '$.length = 0',
    'copy clone stream': '[...$]',
    'sort reverse': '[...$].#(…)',
    'poll popleft': '$.shift()',
  },
  string: {
    ...INDEXED,
    equals: '$ === other',
    upper: '$.toUpperCase()',
    lower: '$.toLowerCase()',
    zfill: "$.padStart(width, '0')",
    rjust: '$.padStart(width)',
    find: '$.indexOf(x)',
    'rfind rindex': '$.lastIndexOf(x)',
    'rsplit rpartition': '$.lastIndexOf(x)` and `$.slice(start, end)',
    partition: '$.indexOf(x)` and `$.slice(start, end)',
    'isdigit isnumeric': "$ !== '' && !/[^0-9]/.test($)",
    isalpha: "$ !== '' && !/[^a-zA-Z]/.test($)",
    'map filter forEach every some': '[...$].#(…)',
    strip: '$.trim()',
    join: 'parts.join($)',
  },
  number: {
    padStart: 'String($).padStart(…)',
    is_integer: 'Number.isInteger($)',
    equals: '$ === other',
    compareTo: '$ - other',
  },
};

const GLOBALS: Translations = {
  self: 'this',
  True: 'true',
  False: 'false',
  'None nil': 'undefined',
  len: 'array.length` or `set.size',
  'print println System': 'console.log(…)',
  range: 'for (let i = 0; i < n; i++)',
  enumerate: 'array.entries()',
  'max min': 'Math.#(a, b)` or `Math.#(...numbers)',
  ord: 'text.charCodeAt(0)',
  chr: 'String.fromCharCode(code)',
  sum: 'numbers.reduce((a, b) => a + b, 0)',
  all: 'array.every((x) => …)',
  zip: 'for (const [i, x] of first.entries())` with `second[i]',
  divmod: 'Math.floor(a / b)` and `a % b',
  isinstance: 'x instanceof Class`, `typeof x` or `Number.isInteger(x)',
  ValueError: 'new RangeError(…)',
  Exception: 'Error',
  math: 'Math',
  json: 'JSON.stringify(value)` or `JSON.parse(text)',
  'abs floor ceil round': 'Math.#(x)',
  sorted: '[...numbers].sort((a, b) => a - b)',
  'int long Integer': 'number` for the type, `Number(text)` to parse, or `Math.trunc(x)',
  'float double': 'number` for the type, or `Number(x)',
  bool: 'boolean',
  str: 'string` for the type, or `String(x)',
  'HashMap TreeMap dict': 'Map',
  'HashSet TreeSet set': 'Set',
  'ArrayList LinkedList List list deque': 'Array` for the type, `[]`, or `[...items]',
};

function translate(translations: Translations, name: string): string | undefined {
  return Object.entries(translations)
    .find(([names]) => names.split(' ').includes(name))?.[1]
    .replaceAll('#', name);
}

/** The TypeScript for `target.name`. */
export function translateMember(kind: Kind, target: string, name: string): string | undefined {
  return translate(MEMBERS[kind] ?? {}, name)?.replaceAll('$', () => target);
}

export function translateGlobal(name: string): string | undefined {
  return translate(GLOBALS, name);
}
