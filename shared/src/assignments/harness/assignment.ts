import type { Formats, RequestOf } from './formats.js';
import type { Specification, TestCluster } from './test-cluster.js';

/** One stage of an assignment's tests. */
export type AssignmentTest<F extends Formats = Formats> = {
  readonly id: string;
  readonly title: string;
  /** The default number of runs. Each has its own seed. */
  readonly runs: number;
  /** The cluster sizes to test, smallest first. Successive runs cycle through them. */
  readonly nodeCounts: readonly [number, ...number[]];
  /** Drives one run. The cluster ends it by throwing as soon as a property is violated. */
  run(cluster: TestCluster<F>): void;
};

/** Code that a student starts from. */
export type Starter = {
  readonly id: string;
  readonly title: string;
  /** A path within `shared/examples`. */
  readonly file: string;
  /** The name of a top-level function in the file whose body the student writes. */
  readonly missingFunction?: string;
};

/** A programming assignment, with its text in one language. Text may contain `code` in backticks. */
export type Assignment<F extends Formats = Formats> = Specification<F> & {
  /** Also the name of the reference solution in `shared/examples`. */
  readonly id: string;
  readonly title: string;
  /** The goal, in one sentence. */
  readonly summary: string;
  /** The paragraphs of the statement. The formats are displayed separately. */
  readonly statement: readonly string[];
  /** Hints, from the least to the most revealing. */
  readonly hints: readonly string[];
  readonly starters: readonly Starter[];
  /** Requests that a user can send by hand, as they are or edited. */
  readonly sampleRequests: readonly RequestOf<F>[];
  /** Returns false for a well-formed request that a program need not handle. A live node refuses it. */
  acceptsRequest?(request: RequestOf<F>, nodes: readonly string[]): boolean;
  /**
   * True if the checks from `createRules` are valid without having seen the node's earlier steps. A node in a
   * live cluster loses the state of these checks when it crashes, so without this flag it is checked only
   * until its first crash.
   */
  readonly canResumeRules?: boolean;
  readonly tests: readonly AssignmentTest<F>[];
};

/**
 * Type-checks an assignment against its formats, and erases them from its type. This is safe because every step
 * is validated against the formats before a checker sees it.
 */
export function defineAssignment<F extends Formats>(assignment: Assignment<F>): Assignment {
  return assignment as unknown as Assignment;
}

/** Returns a starter's code, given the content of its file. */
export function createStarterCode({ missingFunction }: Starter, source: string): string {
  if (missingFunction === undefined) return source;
  const body = new RegExp(`(^function ${missingFunction}\\([^]*?\\{\\r?\\n)[^]*?^\\}`, 'm');
  if (!body.test(source)) throw new RangeError(`the starter has no function ${missingFunction}`);
  return source.replace(body, `$1  throw new Error('Write ${missingFunction}.');\n}`);
}
