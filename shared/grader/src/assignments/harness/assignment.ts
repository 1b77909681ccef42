import type { Formats, RequestOf, StepOf } from './formats.js';
import type { Specification, TestCluster } from './test-cluster.js';
import type { NodeRules, Schedule } from './types.js';

export type AssignmentTest<F extends Formats = Formats> = {
  readonly id: string;
  readonly title: string;
  /** The id of the first stage that must pass this test. The default is the last stage. */
  readonly stage?: string | undefined;
  /** The default number of runs. Each has its own seed. */
  readonly runs: number;
  /** The cluster sizes to test, smallest first. Successive runs cycle through them. */
  readonly nodeCounts: readonly [number, ...number[]];
  /** The number of cases from which a run selects one, as `seed % cases`. Successive runs cycle through them. */
  readonly cases?: number;
  /** Schedules that have exposed rare mistakes. They run first, whatever the seeds of the other runs. */
  readonly kept?: readonly Schedule[];
  /** Drives one run. The cluster ends it by throwing as soon as a property is violated. */
  run(cluster: TestCluster<F>): void;
};

/** The paragraphs and titled lists that state what the tests require. */
export type Statement = readonly (string | { readonly title: string; readonly items: readonly string[] })[];

/** A milestone of an assignment. A student extends one file from stage to stage. */
export type Stage = {
  readonly id: string;
  readonly title: string;
  /** What to write in this stage, in one paragraph. */
  readonly goal: string;
  /** The requirements that this stage adds to the assignment's statement. */
  readonly statement?: Statement;
};

/** What a student reads, in one language. Text may contain `code` in backticks. */
type AssignmentText = {
  readonly title: string;
  /** The goal, in one sentence. */
  readonly summary: string;
  /** The requirements of all stages. The formats are displayed separately. */
  readonly statement: Statement;
  /** Hints, from the least to the most revealing. */
  readonly hints: readonly string[];
  readonly stages?: readonly Stage[] | undefined;
};

type AssignmentDefinition<F extends Formats> = Specification<F> & {
  /** Also the name of the reference solution in `shared/protocols/examples`, and of the starter code in `starters`. */
  readonly id: string;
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
  /**
   * Creates the rules that need a complete history and correct peers, for the tests of a course that extends this
   * assignment. The built-in tests get them from their driver.
   */
  createTestRules?(node: string, nodes: readonly string[]): readonly NodeRules<StepOf<F>>[];
  readonly tests: readonly AssignmentTest<F>[];
};

/** A programming assignment, with its text in one language. */
export type Assignment = AssignmentText & AssignmentDefinition<Formats>;

/**
 * Type-checks an assignment against its formats, and erases them from its type. This is safe because every step
 * is validated against the formats before a checker sees it.
 */
export function defineAssignment<F extends Formats>(
  text: Omit<AssignmentText, 'stages'> & { readonly stages?: Record<string, Omit<Stage, 'id'>> },
  definition: AssignmentDefinition<F>,
): Assignment {
  const { title, summary, statement, hints } = text;
  const stages = text.stages && Object.entries(text.stages).map(([id, stage]) => ({ id, ...stage }));
  return { title, summary, statement, hints, stages, ...definition } as unknown as Assignment;
}

/** Returns a function that defines a test with one of these titles. Each run passes the test's script to `play`. */
export function createTestFactory<Id extends string, Cluster, Script>(
  titles: Record<Id, string>,
  play: (cluster: Cluster, script: Script, id: NoInfer<Id>) => void,
) {
  return (id: Id, runs: number, nodeCounts: AssignmentTest['nodeCounts'], script: Script) => ({
    id,
    title: titles[id],
    runs,
    nodeCounts,
    run: (cluster: Cluster) => play(cluster, script, id),
  });
}

/** The parts of an assignment that are displayed. */
export type AssignmentDescription = Outline &
  Pick<Assignment, 'statement' | 'hints' | 'formats'> & {
    readonly tests: readonly Omit<AssignmentTest, 'run'>[];
  };

type Outline = Pick<Assignment, 'id' | 'title' | 'summary' | 'stages'>;

/** Returns an assignment's stages. An assignment that defines none is a single stage. */
export function listStages({ id, title, summary, stages }: Outline): readonly Stage[] {
  return stages ?? [{ id, title, goal: summary }];
}

/** Returns the tests of a stage and of all earlier stages. The default is the last stage. */
export function listTests<Test extends Pick<AssignmentTest, 'stage'>>(
  assignment: Outline & { readonly tests: readonly Test[] },
  stage?: string,
): Test[] {
  const ids = listStages(assignment).map(({ id }) => id);
  const indexOf = (id: string | undefined): number => {
    if (id === undefined) return ids.length - 1;
    if (!ids.includes(id)) throw new RangeError(`there is no stage "${id}". Use one of ${ids.join(', ')}.`);
    return ids.indexOf(id);
  };
  return assignment.tests.filter((test) => indexOf(test.stage) <= indexOf(stage));
}
