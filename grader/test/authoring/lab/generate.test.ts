import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { outdatedSkeletons } from '../../../src/authoring/lab/skeletons.ts';
import { generateSkeleton } from '../../../src/course/builder/generate-skeleton.ts';
import { OTHER_STARTER_CODE } from '../../generate/advice.ts';
import { leaks } from './leaks.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..');

const solution = `/** The file. */
import { type NodeId, Node } from 'harness/student';
import { rank } from './rank.ts';
import { used, unused } from './other.ts';

/** A detector. */
export class Detector extends Node {
  public kept = used;
  /** Secret. */
  private readonly secret = new Set<NodeId>();

  /** Made with an id. */
  constructor(id: NodeId) {
    const twice = unused(id) * 2;
    super(id);
    this.secret.add(twice);
  }

  /** Finds. */
  find(id: NodeId): boolean {
    // TODO: look where it may be,
    // also in the past
    const found = this.secret.has(rank(id));
    // nothing for students
    return found;
  }

  // GIVEN
  given(): number {
    return 7;
  }

  private helper(): void {}
}

const offset = 1;

export function free(value: number): number {
  return value + offset;
}
`;

const skeleton = `/** The file. */
import { Node, type NodeId, NotImplemented } from 'harness/student';
import { used } from './other.ts';

/** A detector. */
export class Detector extends Node {
  public kept = used;

  /** Made with an id. */
  constructor(id: NodeId) {
    super(id);
    throw new NotImplemented('Detector.constructor');
  }

  /** Finds. */
  find(id: NodeId): boolean {
    // TODO: look where it may be,
    // also in the past
    throw new NotImplemented('Detector.find');
  }

  given(): number {
    return 7;
  }
}

export function free(value: number): number {
  throw new NotImplemented('free');
}
`;

describe('generating starter code', () => {
  it('replaces function bodies and removes private declarations', () => {
    expect(generateSkeleton(solution, 'detector.ts')).toBe(skeleton);
  });

  it('leaves a file without functions unchanged', () => {
    const types = "import type { NodeId } from 'harness/student';\n\nexport type Slot = number;\n";
    expect(generateSkeleton(types, 'messages.ts')).toBe(types);
  });

  it('lets students await, and add values to imports', () => {
    const text = "import type { A } from './a.ts';\nexport function f(): Promise<A> {\n  return g();\n}\n";
    expect(generateSkeleton(text, 'f.ts')).toContain(
      "import { type A } from './a.ts';\nexport async function f()",
    );
  });

  it('adds an import of NotImplemented', () => {
    const text = '/** A file. */\n\n/** F. */\nexport function f(): number {\n  return 1;\n}\n';
    expect(generateSkeleton(text, 'f.ts')).toBe(
      "/** A file. */\n\nimport { NotImplemented } from 'harness/student';\n\n/** F. */\nexport function f(): number {\n  throw new NotImplemented('f');\n}\n",
    );
  });
});

describe('the search for leaked solution code', () => {
  it('finds nothing in generated starter code', () => {
    expect(leaks(solution, skeleton)).toEqual([]);
  });

  it('finds a line of the solution with different formatting and comments', () => {
    const planted = skeleton.replace(
      "throw new NotImplemented('Detector.find');",
      'const found = /* hm */ this\n .secret.has(rank(id)); return found;',
    );
    expect(leaks(solution, planted)).toContain('const found = this . secret . has ( rank');
  });

  it('ignores code that also occurs outside function bodies', () => {
    const both = `${solution}\nexport const open = (x: number) => x + 1 + 2 + 3 + 4 + 5;\nexport function g() {\n  const y = (x: number) => x + 1 + 2 + 3 + 4 + 5;\n  return y;\n}\n`;
    expect(leaks(both, generateSkeleton(both, 'both.ts'))).toEqual([]);
  });
});

describe('skeletons/', () => {
  it('matches the solutions', () => {
    expect(outdatedSkeletons(root), OTHER_STARTER_CODE).toEqual([]);
  });

  it('contains no solution code', () => {
    const solutions = join(root, 'solutions-private');
    const files = readdirSync(solutions)
      .filter((name) => name.startsWith('lab'))
      .flatMap((lab) =>
        readdirSync(join(root, 'skeletons', lab), { recursive: true, encoding: 'utf8' })
          .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
          .map((name) => ({ lab, name })),
      );
    expect(files.length).toBeGreaterThan(0);
    for (const { lab, name } of files) {
      const solution = readFileSync(join(solutions, lab, 'solution', name), 'utf8');
      const starterCode = readFileSync(join(root, 'skeletons', lab, name), 'utf8');
      // Files that students don't write are the same in both.
      if (solution !== starterCode) expect(leaks(solution, starterCode)).toEqual([]);
    }
  });
});
