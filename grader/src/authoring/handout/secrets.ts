import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { generateSkeleton, solutionParts } from '../../course/builder/generate-skeleton.ts';
import { HANDWRITTEN } from '../../course/builder/starter-files.ts';
import { type Lab, privateFolder } from '../../course/catalogue.ts';
import { displacedLabs } from '../../course/lab-folders.ts';
import { readExactFile, requireTable } from '../../files/csv.ts';
import { sha256 } from '../../files/hash.ts';
import { parseJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { blobIds } from '../../submissions/overlay.ts';
import { privateFolderPath } from '../../term/gradebook/gradebook.ts';
import { readMutants } from '../lab/mutants.ts';
import { isCommonCode } from './common-code.ts';
import { scannedLabs } from './scanned-labs.ts';
import { SEQUENCE_LENGTH, sequencesOf, words } from './words.ts';

/** Even common code is not a coincidence if this many words are equal. */
const COMMON_CODE_LENGTH = 28;
/** Other correct implementations share more words with starter code and harness by chance. */
const VARIANT_LENGTH = 32;
/** Shorter names from the private folder also occur as ordinary words. */
const MIN_NAME_LENGTH = 6;

/** What an assignment repository must not contain, with the source of each secret. */
export interface Secrets {
  /** Word sequences of solutions, by length. */
  readonly sequences: ReadonlyMap<number, ReadonlyMap<string, string>>;
  /** Names, titles, ids, hints and personal data, as words joined by spaces. */
  readonly phrases: ReadonlyMap<string, string>;
  /** SHA-256 of whole private files. */
  readonly files: ReadonlyMap<string, string>;
}

/** Code of a solution that a lab publishes on purpose, such as the format of a message, and why. */
const PublishedCode = z.array(z.strictObject({ words: z.string().min(1), why: z.string().min(1) }));
const PUBLISHED_CODE = 'handed-out.json';

/** Reads the secrets of the course `root`, and of the private folder, which is found as for `--private`. */
export function readSecrets(root: string, named: string | undefined): Secrets {
  const people = privateFolderPath(named);
  return withPeople(readLabSecrets(root), people);
}

/** Adds the personal data of a private folder, if it exists. */
export function withPeople(secrets: Secrets, folder: string): Secrets {
  if (!existsSync(folder)) return secrets;
  const phrases = new Map(secrets.phrases);
  addPeople(phrases, folder);
  return { ...secrets, phrases };
}

/** The solutions, hidden checks and other private files of the course `root`. */
export function readLabSecrets(root: string): Secrets {
  const short = new Map<string, string>();
  const common = new Map<string, string>();
  const variants = new Map<string, string>();
  const files = new Map<string, string>();
  const phrases = new Map<string, string>();
  const published = new Set<string>();
  const starterCodeHashes = new Set<string>();
  const publish = (code: string, ...lengths: readonly number[]) => {
    const list = words(code);
    for (const length of lengths) for (const sequence of sequencesOf(list, length)) published.add(sequence);
  };
  const addStarterCode = (code: string): void => {
    starterCodeHashes.add(sha256(code));
    publish(code, SEQUENCE_LENGTH, COMMON_CODE_LENGTH, VARIANT_LENGTH);
  };
  const addSolution = (text: string, path: string, hasStarterCode: boolean): void => {
    const name = `solutions-private/${path}`;
    const { secret, open } = solutionParts(text, path);
    if (hasStarterCode) {
      addStarterCode(generateSkeleton(text, path));
      publish(open, SEQUENCE_LENGTH, COMMON_CODE_LENGTH);
    }
    for (const part of secret.map(words)) {
      for (const sequence of sequencesOf(part, SEQUENCE_LENGTH))
        if (!isCommonCode(sequence.split(' '))) short.set(sequence, name);
      for (const sequence of sequencesOf(part, COMMON_CODE_LENGTH)) common.set(sequence, name);
    }
  };
  const base = join(root, 'solutions-private');
  const { labs, given, generated } = scannedLabs(root);
  const displaced = displacedLabs(root);
  for (const path of listFiles(base)) {
    const content = readFileSync(join(base, path));
    const text = content.toString('utf8');
    const [lab = '', kind, ...rest] = path.split('/');
    const name = `solutions-private/${path}`;
    const source = [lab, ...rest].join('/');
    // Students get these files, which the scan checks like all others.
    if (kind === HANDWRITTEN) continue;
    // A course's own lab may by chance publish code like that of the lab it displaces, so only whole files count.
    if (displaced.includes(lab)) {
      if (!given.has(source)) files.set(sha256(content), name);
      continue;
    }
    if (kind === 'solution' && given.has(source)) addStarterCode(text);
    else if (kind === 'solution' && path.endsWith('.ts')) addSolution(text, path, generated.has(source));
    if (kind === 'variants' && path.endsWith('.ts')) {
      for (const sequence of sequencesOf(words(text), VARIANT_LENGTH)) variants.set(sequence, name);
      addPhrase(phrases, `${lab}/variants/${rest[0] ?? ''}`, `a name of ${name}`);
    }
    if (kind === PUBLISHED_CODE) {
      for (const { words: code } of parseJson(text, name, PublishedCode))
        publish(code, SEQUENCE_LENGTH, COMMON_CODE_LENGTH);
    }
    // A bare name such as README.md is no secret.
    if (kind !== undefined && kind !== 'solution') addPhrase(phrases, path, `the path of ${name}`);
    files.set(sha256(content), name);
    for (const hash of [sha256(content), blobIds(content)[0]]) phrases.set(hash, `a hash of ${name}`);
  }
  for (const secrets of [short, common, variants]) for (const sequence of published) secrets.delete(sequence);
  for (const hash of starterCodeHashes) {
    files.delete(hash);
    phrases.delete(hash);
  }
  // A solution file without secret parts is equal to its starter code, so its hash is public.
  for (const path of listFiles(join(root, 'skeletons'))) {
    phrases.delete(blobIds(readFileSync(join(root, 'skeletons', path)))[0]);
  }
  addChecks(phrases, labs);
  return {
    sequences: new Map([
      [SEQUENCE_LENGTH, short],
      [COMMON_CODE_LENGTH, common],
      [VARIANT_LENGTH, variants],
    ]),
    phrases,
    files,
  };
}

/** Adds ids, titles and hints of hidden checks, and names and titles of mutants, unless a public check has the same. */
function addChecks(phrases: Map<string, string>, labs: readonly Lab[]): void {
  const known = new Set(
    labs.flatMap(({ expected }) =>
      expected.flatMap(({ hidden, id, title, hint }) => (hidden ? [] : [id, title, hint])),
    ),
  );
  const add = (text: string, what: string) => {
    if (!known.has(text)) addPhrase(phrases, text, what);
  };
  for (const lab of labs) {
    for (const { hidden, id, title, hint } of lab.expected) {
      if (!hidden) continue;
      add(id, `the id of the hidden check ${id}`);
      add(title, `the title of the hidden check ${id}`);
      add(hint, `the hint of the hidden check ${id}`);
    }
    // Students could use this hash to verify guesses about hidden checks.
    if (lab.staff) phrases.set(lab.hash, `the hash of all checks of ${lab.manifest.id}`);
    if (!lab.staff || !existsSync(join(privateFolder(lab), 'mutants'))) continue;
    for (const { name, title } of readMutants(lab)) {
      add(name, `the name of the mutant ${name}`);
      add(title, `the title of the mutant ${name}`);
    }
  }
}

const PERSONAL_COLUMNS = ['name', 'studentId', 'login', 'email', 'username', 'identifier', 'github_username'];

/** Adds names, student ids, email addresses and logins from the CSV files of the private folder. */
function addPeople(phrases: Map<string, string>, folder: string): void {
  for (const name of readdirSync(folder).filter((file) => /\.csv$|^(roster|classroom.*)\.xlsx$/.test(file))) {
    for (const row of requireTable(join(folder, name), readExactFile).rows) {
      for (const column of PERSONAL_COLUMNS) {
        const value = row.cell(column);
        if (value.length >= MIN_NAME_LENGTH) addPhrase(phrases, value, `${column} in ${name}`);
      }
    }
  }
}

/** Adds a phrase if it is long enough or contains a number. Single words such as `agreement` occur everywhere. */
function addPhrase(phrases: Map<string, string>, text: string, what: string): void {
  const list = words(text);
  if (list.length >= 3 || /\d{4}/.test(text) || /^\S{6,} \S+$/.test(text)) phrases.set(list.join(' '), what);
}
