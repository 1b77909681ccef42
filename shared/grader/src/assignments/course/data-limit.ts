import type { NodeAction } from '../../sdk/index.js';
import type { HarnessText } from '../harness/text.js';
import type { NodeRules, Step, Violation } from '../harness/types.js';

/** Maximum characters of JSON in one step. Parsed JSON can take over 30 times as much of the file's memory. */
const maxStepLength = 200_000;
/** A file can keep this much of a program's JSON. If its memory runs out earlier, the mistake is the file's. */
const retainableLength = 2 * maxStepLength;

/** Fails a program that emits more data in a run than an assignment file can check. All nodes share one instance. */
export class DataLimit implements NodeRules {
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
