import * as v from 'valibot';
import { checkLinearizability, type HistoryLine } from '../../check/index.js';
import { clipText, minimiseFailingInput } from '../../core/index.js';
import { ElectionChecker } from '../election/checker.js';
import { formatValue } from '../harness/describe.js';
import type { Checker, Violation } from '../harness/types.js';
import type { AssignmentsText } from '../languages.js';
import { type Command, type RaftStep, replySchema } from './formats.js';
import type { RaftText } from './text.js';

/** Maximum number of log indexes and of requests that are checked. No node's disk can hold more entries. */
const maxRecords = 10_000;

type Operation = {
  readonly node: string;
  readonly request: NonNullable<Command>;
  readonly invokedMs: number;
  isCommitted: boolean;
  reply:
    | (v.InferOutput<typeof replySchema> & { readonly timeMs: number; readonly line: number | undefined })
    | null;
};

/** Checks Election Safety, State Machine Safety, and that the clients' history is linearizable. */
export class RaftChecker implements Checker<RaftStep> {
  readonly elections: ElectionChecker;
  readonly operations = new Map<string, Operation>();
  private readonly committed = new Map<number, { readonly node: string; readonly entry: string }>();
  private readonly applied = new Map<string, number>();
  private readonly text: RaftText;

  constructor(nodes: readonly string[], text: AssignmentsText) {
    this.elections = new ElectionChecker(nodes, text.election);
    this.text = text.raft;
  }

  afterStep(step: RaftStep): Violation | null {
    const { node, timeMs, input } = step;
    if (input.kind === 'request' && this.operations.size < maxRecords) {
      const { request } = input;
      this.operations.set(request.id, { node, request, invokedMs: timeMs, isCommitted: false, reply: null });
    }
    const violations = [this.elections.afterStep(step), this.checkCommits(step), this.checkReplies(step)];
    return violations.find((violation) => violation !== null) ?? null;
  }

  findPending(nodes: readonly string[]): Violation | null {
    const highest = Math.max(0, ...this.applied.values());
    const node = nodes.find((id) => (this.applied.get(id) ?? 0) < highest);
    if (node === undefined) return this.elections.findPending(nodes);
    return { ...this.text.behind(node, this.applied.get(node) ?? 0, highest), nodes: [node] };
  }

  afterRun(): Violation | null {
    const operations = [...this.operations.values()];
    // Only committed writes can be read, and leaving the others out keeps the search short.
    const writes = operations.filter(({ request, isCommitted }) => request.type === 'put' && isCommitted);
    const reads = operations.filter(({ request, reply }) => request.type === 'get' && reply?.ok);
    const fails = (some: readonly Operation[]) =>
      checkLinearizability(toHistory([...writes, ...some])).verdict === 'violated';
    const culprit = fails(reads) ? minimiseFailingInput(reads, fails).at(-1) : undefined;
    if (culprit === undefined) return null;
    const { node, request, reply } = culprit;
    const value = formatValue(reply?.value ?? null);
    return {
      ...this.text.notLinearizable(node, request.id, request.key, value),
      nodes: [node],
      line: reply?.line,
    };
  }

  private checkCommits({ node, actions }: RaftStep): Violation | null {
    for (const { output, line } of actions.filter((action) => action.kind === 'output')) {
      if (output.type !== 'committed' || output.index > maxRecords) continue;
      const { index, term, command } = output;
      this.applied.set(node, index);
      const operation = command && this.operations.get(command.id);
      if (operation) operation.isCommitted = true;
      const entry = `${formatCommand(command)}, term ${term}`;
      const first = this.committed.get(index) ?? { node, entry };
      this.committed.set(index, first);
      if (first.entry !== entry)
        return {
          ...this.text.divergence(index, first.node, first.entry, node, entry),
          nodes: [first.node, node],
          line,
        };
    }
    return null;
  }

  private checkReplies({ node, timeMs, actions }: RaftStep): Violation | null {
    for (const { requestId, result, line } of actions.filter((action) => action.kind === 'reply')) {
      const operation = this.operations.get(requestId);
      if (operation?.node !== node || operation.reply !== null) continue;
      if (!v.is(replySchema, result))
        return { ...this.text.wrongReply(node, formatValue(result)), nodes: [node], line };
      operation.reply = { ok: result.ok, value: result.value, timeMs, line };
      if (result.ok && operation.request.type === 'put' && !operation.isCommitted)
        return { ...this.text.earlyReply(node, requestId), nodes: [node], line };
    }
    return null;
  }
}

function toHistory(operations: readonly Operation[]): HistoryLine[] {
  const keys = [...new Set(operations.map(({ request }) => request.key))];
  const lines = operations.flatMap(({ request, invokedMs, reply }, op): HistoryLine[] => {
    const line = { op, process: request.id, f: request.type, key: `/${keys.indexOf(request.key)}` };
    const written = request.type === 'put' ? request.value : null;
    const invoke = { ...line, type: 'invoke', value: written, timeMs: invokedMs } as const;
    if (!reply?.ok) return [invoke];
    return [
      invoke,
      {
        ...line,
        type: 'ok',
        value: written ?? reply.value ?? null,
        timeMs: Math.max(invokedMs, reply.timeMs),
      },
    ];
  });
  return lines.sort((a, b) => a.timeMs - b.timeMs);
}

function formatCommand(command: Command): string {
  if (command === null) return 'no-op';
  const value = command.type === 'put' ? ` = ${formatValue(command.value)}` : '';
  return `${clipText(command.id, 64)}: ${command.type} ${formatValue(command.key)}${value}`;
}
