import { clientInstanceName, type NodeId, serverInstanceName } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { CostTable } from '../../protocols/protocol-view.js';

/** The total cost of one command across all nodes. */
export type CommandCost = {
  /** The number and total size of the messages sent between nodes until the command is answered. */
  readonly messages: number;
  readonly bytes: number;
  /** The number of separate durable writes. */
  readonly writes: number;
  /** The number of message delays: the longest causal chain of messages from the request to its response. */
  readonly delays: number;
};

type Message = { readonly id: string; readonly depth: number; readonly bytes: number };
/** The messages and progress attributed to one command. */
type Command = {
  readonly sent: Message[];
  /** The ids of the responses that reached the command's client. */
  readonly answers: Set<string>;
  /** The number of message delays until the first node applied the command, or null if none has yet. */
  appliedAfter: number | null;
  answeredAfter: number | null;
};
/**
 * One step in which a protocol process handles an input: its start time, and the client command that caused
 * it, if any.
 */
type Step = { readonly atMs: number; readonly command: Command | null; readonly depth: number };

/** Events of one node within this many ms of cluster time belong to the same processing step. */
const stepMs = 0.5;

/**
 * Computes the median cost of a command from a trace: its messages, disk writes and message delays, excluding
 * heartbeats.
 *
 * The trace must cover `asked` commands that were submitted to `node` in sequence. Set `isViaFollower` if
 * `node` is not the leader. Returns null if the trace has gaps or the commands cannot be told apart.
 */
export function measureCommandCost(
  events: readonly TraceEvent[],
  asked: number,
  node: NodeId,
  isViaFollower: boolean,
): CommandCost | null {
  if (events.some(({ type }) => type === 'gap')) return null;
  const askedAt = `${node} ${isViaFollower ? clientInstanceName : serverInstanceName}`;
  const commands: Command[] = [];
  const messages = new Map<string, Step>();
  const steps = new Map<string, Step>();
  /**
   * The latest step that each protocol process took for a client command. Later disk writes by the process
   * are charged to that command.
   */
  const busy = new Map<string, Step>();
  const begin = (at: string, step: Step): void => {
    steps.set(at, step);
    if (step.command !== null) busy.set(at, step);
  };
  // Sorting by the logical clock puts every cause before its effects.
  for (const event of events.toSorted((a, b) => a.clock - b.clock || a.seq - b.seq)) {
    const { instance, atMs } = event;
    const at = `${event.node} ${instance}`;
    const idle: Step = { atMs, command: null, depth: 0 };
    if (event.type === 'timerFired') begin(at, idle);
    else if (event.type === 'persisted') {
      const before = busy.get(at);
      // At the submitting node, a write after the previous command has been applied starts the next command.
      const isNext = at === askedAt && before?.command?.appliedAfter !== null;
      if (before === undefined || isNext) steps.delete(at);
      else begin(at, { ...before, atMs });
    } else if (event.type === 'delivered') {
      const { command, depth } = messages.get(event.message) ?? idle;
      const before = busy.get(at);
      const deepest = before?.command === command ? Math.max(before?.depth ?? 0, depth) : depth;
      begin(at, { atMs, command, depth: deepest });
      if (command !== null && instance === clientInstanceName) {
        command.answeredAfter ??= depth;
        command.answers.add(event.message);
      }
    } else if (event.type === 'applied') {
      const step = busy.get(at);
      if (step?.command) step.command.appliedAfter ??= step.depth;
    } else if (event.type === 'sent') {
      const under = steps.get(at);
      // At the submitting node, a message without a recent trigger starts a new command. At other nodes such
      // a message was only delayed, for example by signing.
      if (at === askedAt && (under === undefined || atMs - under.atMs > stepMs)) {
        const before = busy.get(at);
        if (before?.command?.appliedAfter === null) begin(at, { ...before, atMs });
        else {
          const command: Command = { sent: [], answers: new Set(), appliedAfter: null, answeredAfter: null };
          commands.push(command);
          begin(at, { atMs, command, depth: 0 });
        }
      }
      const { command, depth } = steps.get(at) ?? idle;
      messages.set(event.message, { atMs, command, depth: depth + 1 });
      command?.sent.push({ id: event.message, depth: depth + 1, bytes: event.bytes });
    }
  }
  return medianOf(commands, asked, events.filter(({ type }) => type === 'persisted').length);
}

function medianOf(commands: readonly Command[], asked: number, writes: number): CommandCost | null {
  const answered = commands.flatMap(({ sent, answers, appliedAfter, answeredAfter }) => {
    const delays = answeredAfter ?? appliedAfter;
    if (delays === null) return [];
    // Messages at the same depth as the response only notify other nodes, so they do not count.
    const before = answers.size > 0 ? delays - 1 : delays;
    return [{ delays, sent: sent.filter(({ id, depth }) => depth <= before || answers.has(id)) }];
  });
  if (answered.length !== asked) return null;
  const median = (of: (command: (typeof answered)[number]) => number): number =>
    answered.map(of).sort((a, b) => a - b)[answered.length >> 1] ?? 0;
  return {
    messages: median(({ sent }) => sent.length),
    bytes: median(({ sent }) => sent.reduce((sum, { bytes }) => sum + bytes, 0)),
    writes: Math.round(writes / asked),
    delays: median(({ delays }) => delays),
  };
}

/** Returns the cost that a table lists for a configuration, or undefined if it lists none. */
export function lookUpCost(
  table: CostTable,
  voters: number,
  isViaFollower: boolean,
): CommandCost | undefined {
  const figures = table[voters]?.[isViaFollower ? 'viaFollower' : 'atLeader'];
  if (figures === undefined) return undefined;
  const [messages, bytes, writes, delays] = figures;
  return { messages, bytes, writes, delays };
}
