import * as v from 'valibot';
import type { EngineInstance, NodeAction } from '../../sdk/index.js';
import {
  type Assignment,
  type AssignmentDescription,
  type AssignmentTest,
  listTests,
} from '../harness/assignment.js';
import type { HarnessText } from '../harness/text.js';
import type { Checker, NodeRules, Step, Violation } from '../harness/types.js';
import { type AssignmentLanguage, assignmentsText } from '../languages.js';
import {
  ClusterApi,
  createViolationSchema,
  methodNames,
  toLateViolation,
  toVisibleStep,
} from './cluster-api.js';
import {
  type Callback,
  type CourseDefinition,
  callbackSchema,
  describeCourseAssignment,
  getBase,
} from './definition.js';
import { findLine, type Landmark } from './error.js';
import { type AssignmentFile, AssignmentSandbox } from './sandbox.js';

export type CourseAssignment = Assignment & {
  readonly source: string;
  readonly definition: CourseDefinition;
};

/**
 * Evaluates a course's assignment file in `instance`, and returns an assignment whose tests and checker call into it.
 * This function and those calls throw an `AssignmentError` at a mistake in the file.
 */
export function loadCourseAssignment(
  instance: EngineInstance,
  file: AssignmentFile,
  language: AssignmentLanguage,
): CourseAssignment {
  const sandbox = new AssignmentSandbox(instance, file, methodNames);
  const { definition } = sandbox;
  const description = describeCourseAssignment(definition, language);
  checkIds(description, (reason, ...landmarks) => sandbox.fail(reason, findLine(file.source, landmarks)));
  const base: Pick<Assignment, 'createChecker' | 'createTestRules' | 'tests' | 'sampleRequests'> =
    'extends' in definition
      ? getBase(definition, language)
      : {
          createChecker: (nodes) => createChecker(sandbox, definition.createChecker, nodes),
          tests: [],
          sampleRequests: [],
        };
  const tests = definition.tests.map(
    (test): AssignmentTest => ({
      ...test,
      run(cluster) {
        const limit = new DataLimit(assignmentsText[language].harness);
        sandbox.onOutOfMemory = () => cluster.checkStep(limit.explainOutOfMemory());
        for (const node of cluster.nodes)
          for (const rules of [limit, ...(base.createTestRules?.(node, cluster.nodes) ?? [])])
            cluster.addRules(node, rules);
        const api = new ClusterApi(cluster, description.formats, sandbox);
        sandbox.host = api.handle;
        sandbox.call('test', test.run, v.null());
        if (!api.hasStarted) sandbox.fail('The test starts no node. Call cluster.start().', test.run.line);
      },
    }),
  );
  return {
    ...base,
    ...description,
    source: file.source,
    definition,
    tests: [...base.tests, ...tests],
    // Every run begins by creating its checker.
    createChecker(nodes, ...rest) {
      sandbox.reset(nodes.length);
      return base.createChecker(nodes, ...rest);
    },
  };
}

function checkIds(
  description: AssignmentDescription,
  fail: (reason: string, ...landmarks: Landmark[]) => never,
): void {
  const { tests, stages = [] } = description;
  for (const [key, items] of Object.entries({ tests, stages })) {
    const id = items.map((item) => item.id).find((each, i, all) => all.indexOf(each) < i);
    if (id !== undefined) fail(`Two ${key} have the id "${id}".`, { key }, { id });
  }
  for (const { id, stage } of tests)
    if (stage !== undefined && !stages.some((each) => each.id === stage))
      fail(`There is no stage "${stage}".`, { key: 'tests' }, { id }, { key: 'stage' });
  for (const { id } of stages)
    if (listTests(description, id).length === 0)
      fail(`The stage "${id}" has no tests.`, { key: 'stages' }, { id });
}

const checkerSchema = v.object({
  afterStep: callbackSchema,
  findPending: callbackSchema,
  afterRun: v.optional(callbackSchema),
});

function createChecker(sandbox: AssignmentSandbox, create: Callback, nodes: readonly string[]): Checker {
  const { afterStep, findPending, afterRun } = sandbox.call('checker', create, checkerSchema, nodes);
  const violation = createViolationSchema(nodes);
  return {
    afterStep: (step) => sandbox.call('value', afterStep, violation, toVisibleStep(step)),
    findPending: (running) => toLateViolation(sandbox.call('value', findPending, violation, running)),
    afterRun: () =>
      afterRun === undefined ? null : toLateViolation(sandbox.call('value', afterRun, violation)),
  };
}

/** Maximum characters of JSON in one step. Parsed JSON can take over 30 times as much of the file's memory. */
const maxStepLength = 200_000;
/** A file can keep this much of a program's JSON. If its memory runs out earlier, the mistake is the file's. */
const retainableLength = 2 * maxStepLength;

/** Fails a program that emits more data in a run than an assignment file can check. All nodes share one instance. */
class DataLimit implements NodeRules {
  private totalLength = 0;

  constructor(private readonly text: HarnessText) {}

  afterStep({ node, actions }: Step): Violation | null {
    const length = actions.reduce((sum, action) => sum + measurePayload(action), 0);
    this.totalLength += length;
    if (length <= maxStepLength) return null;
    return { ...this.text.largeStep(node, maxStepLength), kind: 'error', nodes: [node] };
  }

  /** Returns the program's violation, or null if it has emitted too little to have filled the file's memory. */
  explainOutOfMemory(): Violation | null {
    if (this.totalLength <= retainableLength) return null;
    return { ...this.text.largeRun(this.totalLength), kind: 'error', nodes: [] };
  }
}

/** Logs and source lines do not count, because only a replay has them. */
function measurePayload(action: NodeAction): number {
  if (action.kind === 'send') return JSON.stringify(action.message).length;
  if (action.kind === 'output') return JSON.stringify(action.output).length;
  return action.kind === 'reply' ? JSON.stringify(action.result ?? null).length : 0;
}
