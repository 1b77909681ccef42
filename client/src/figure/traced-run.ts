import { getEpochAtIndex, type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { CrashedNode, Scene } from '../api/lessons.js';
import type { ActiveFault } from '../api/types.js';
import { type Cluster, getProtocolKind } from '../cluster/cluster.js';
import { hasRestarted } from '../cluster/state/membership/member.js';
import { getNodeKind } from '../cluster/state/membership/tabs.js';
import { summarizeCommand } from '../cluster/state/narration/command-entry.js';
import { eventToLocalTime, localToClusterTime } from '../cluster/state/view-state/clock.js';
import type { ViewState } from '../cluster/state/view-state/state.js';
import { redact } from '../ui/redaction/redact.js';
import { type ExampleValues, exampleValues } from '../ui/text/example-values.js';
import type { Actor } from './parts/actor.js';
import type { LogCell, LogRow } from './parts/logs.js';
import { fitName } from './shapes.js';
import { figureText } from './text.js';
import { getClientId, listTracedMessages, type TracedMessage } from './traced-messages.js';
import { findValueTone } from './value-tone.js';

export type TracedScene = Pick<Scene, 'facts' | 'task' | 'crashed'> & {
  /** True while the script is running to the next step. It may then restart any node. */
  readonly isRunning?: boolean;
};
type EventOf<Type> = Extract<TraceEvent, { readonly type: Type }>;

const maxNameWidth = 56;
/** Maximum number of log entries to draw. A hostile node could report any length. */
const maxLogLength = 16;

/**
 * An immutable snapshot of a run, from which figures are drawn. The trace may be empty or incomplete, as it is
 * just after a reload.
 */
export class TracedRun {
  readonly protocol: string | null;
  /** The initial voters, in the order in which `startRun` returned them. */
  readonly voters: readonly NodeId[];
  readonly events: readonly TraceEvent[];
  readonly faults: readonly ActiveFault['fault'][];
  readonly view: ViewState;
  /** The current cluster time, on the same axis as `getTimeMs` and `view`. */
  readonly nowMs: number;
  readonly #names: ReadonlyMap<NodeId, string>;
  /** The nodes that a figure may show. Non-voters also take part in a broadcast. */
  readonly #shown: readonly NodeId[];
  readonly #running: readonly NodeId[];
  readonly #byzantine: readonly NodeId[];
  readonly #facts: Scene['facts'];
  #messages: readonly TracedMessage[] | undefined;
  /** The log entries, latest epoch first. Their text depends on the current language and hidden words. */
  #written: readonly { readonly at: number; readonly of: number; getText(): string }[] | undefined;

  constructor(
    cluster: Cluster,
    view: ViewState,
    nameOf: (node: NodeId) => string,
    { facts, task, crashed = [], isRunning = false }: TracedScene = { facts: {} },
  ) {
    const { run, protocol, voters } = cluster.status.value;
    this.protocol = protocol;
    this.voters = voters;
    const [table, tabs] = [cluster.readNodes(run), cluster.nodes.value];
    const running = tabs.flatMap(({ id }) =>
      getNodeKind(table, tabs, id) === 'crashed' || view.down.has(id) ? [] : id,
    );
    const closing = task?.action === 'closeTab' ? task.nodes : [];
    const stillCrashed = crashed
      .filter((each) => !closing.includes(each.node) || hasRestarted(each, view))
      .filter(({ node }) => !(isRunning && running.includes(node)));
    const trace = restoreCrashedNodes(
      view,
      cluster.trace().filter((event) => event.run === run),
      stillCrashed,
    );
    this.events = trace.events;
    this.faults = cluster.faults.value.map(({ fault }) => fault);
    this.view = trace.view;
    this.#facts = facts;
    this.nowMs = localToClusterTime(view.clock, cluster.nowMs());
    this.#names = new Map(tabs.map(({ id }) => [id, nameOf(id)]));
    this.#shown = getProtocolKind(cluster) === 'broadcast' ? [...this.#names.keys()] : voters;
    const down = [...stillCrashed.map(({ node }) => node), ...listNodesWithStaleState(view)];
    this.#running = running.filter((node) => !down.includes(node));
    this.#byzantine = cluster.byzantineNodes.value.flatMap(({ node, ended }) => (ended ? [] : node));
  }

  nameOf(node: NodeId): string {
    const others = this.#shown.flatMap((id) => (id === node ? [] : (this.#names.get(id) ?? [])));
    return fitName(this.#names.get(node) ?? '…', others, maxNameWidth);
  }

  isUp(node: NodeId): boolean {
    return this.#running.includes(node);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.faults.some((fault) => fault.kind === 'cut' && fault.from === from && fault.to === to);
  }

  /** Returns the last state that a node's server has reported, even if it has crashed since. */
  observe(node: NodeId): Observation | undefined {
    return this.view.nodes.get(node)?.observation ?? undefined;
  }

  /** Returns the states that a node's server has reported, oldest first. */
  history(node: NodeId): readonly Observation[] {
    return this.eventsOf('state', node).flatMap(({ instance, observation }) =>
      instance === serverInstanceName ? observation : [],
    );
  }

  eventsOf<Type extends TraceEvent['type']>(type: Type, node?: NodeId): readonly EventOf<Type>[] {
    return this.events.filter(
      (event): event is EventOf<Type> => event.type === type && (node ?? event.node) === event.node,
    );
  }

  notes(code: string, node?: NodeId): readonly EventOf<'note'>[] {
    return this.eventsOf('note', node).filter((note) => note.code === code);
  }

  /** Returns the messages of these kinds, oldest first. */
  messages(...kinds: readonly string[]): readonly TracedMessage[] {
    this.#messages ??= listTracedMessages(this.events, {
      getTimeMs: (event) => this.getTimeMs(event),
      isRunning: ({ node, incarnation }) =>
        this.isUp(node) && incarnation >= (this.view.nodes.get(node)?.incarnation ?? 0),
    });
    return this.#messages.filter(({ kind }) => kinds.includes(kind));
  }

  /** Returns the latest request of a node's client, followed by the successful reply to it, if any. */
  getClientExchange(node: NodeId): readonly TracedMessage[] {
    const client = getClientId(node);
    const messages = this.messages('ClientRequests', 'ClientResponses').filter(
      ({ from, to, answer }) => from === client || (to === client && answer === 'yes'),
    );
    return messages.slice(messages.findLastIndex(({ from }) => from === client)).slice(0, 2);
  }

  getTimeMs({ node, wallMs }: TraceEvent): number {
    return localToClusterTime(this.view.clock, eventToLocalTime(this.view.clock, node, wallMs));
  }

  /** Returns the command that was written at a log index, by default in the latest epoch. */
  getCommand(index: number, epoch?: number): string | undefined {
    this.#written ??= this.eventsOf('entryText')
      .flatMap(({ entries, internal = [] }) => [
        ...entries.map(([at, of, , command]) => ({
          at,
          of,
          getText: () => redact(summarizeCommand(command)),
        })),
        ...internal.map(([at, of, kind]) => ({
          at,
          of,
          getText: () => figureText.value.internalEntries[kind],
        })),
      ])
      .sort((a, b) => b.of - a.of);
    return this.#written.find(({ at, of }) => at === index && of === (epoch ?? of))?.getText();
  }

  /** Returns an example command that is not yet in the trace, in the language of the tab that runs the script. */
  getExample(name: keyof ExampleValues): string {
    return redact(summarizeCommand(String(this.#facts[name] ?? exampleValues.value[name])));
  }

  /** Returns the text commands that a node's state machine has executed since its latest start, by log index. */
  getExecutedCommands(node: NodeId): ReadonlyMap<number, string> {
    const appliedIndex = this.observe(node)?.appliedIndex ?? 0;
    const current = this.view.nodes.get(node)?.incarnation;
    const executed = this.eventsOf('delivery', node).filter(
      ({ incarnation, sequence }) => incarnation === current && sequence <= appliedIndex,
    );
    return new Map(
      executed.slice(0, maxLogLength).map(({ sequence, preview }) => [sequence, redact(preview)]),
    );
  }

  /** Returns the last command that a node has applied. */
  getAppliedCommand(node: NodeId): string | undefined {
    const state = this.observe(node);
    // With a rule switched off, an entry can be overwritten after it was applied.
    const executed = this.getExecutedCommands(node).get(state?.appliedIndex ?? 0);
    if (executed !== undefined) return executed;
    const applied = this.log(node).cells.slice(0, state?.appliedIndex ?? 0);
    const internal: readonly string[] = Object.values(figureText.value.internalEntries);
    return applied.findLast(({ text = '' }) => !internal.includes(text))?.text;
  }

  node(id: NodeId): Actor {
    return {
      id,
      name: this.nameOf(id),
      isCrashed: !this.isUp(id),
      isByzantine: this.#byzantine.includes(id),
    };
  }

  /** Returns the client that runs in a node's tab. */
  client(node: NodeId, name = figureText.value.client): Actor {
    return { id: getClientId(node), name, isClient: true };
  }

  /** Returns a node's log, with the entries that it has overwritten or truncated. */
  log(node: NodeId, format = (command: string, _epoch: number): string => command): LogRow {
    const [state, history] = [this.observe(node), this.history(node)];
    const length = history.reduce((max, { lastIndex }) => Math.max(max, lastIndex), state?.lastIndex ?? 0);
    const getCell = (index: number): LogCell => {
      const getEpoch = (log?: Observation) =>
        log !== undefined && index <= log.lastIndex ? getEpochAtIndex(log, index) : undefined;
      const getText = (of?: number) =>
        of === undefined ? undefined : format(this.getCommand(index, of) ?? '…', of);
      const epoch = getEpoch(state);
      // The trace can be slightly ahead of `view`, so a later state must not count as an earlier one.
      const earlier = history.slice(
        0,
        Math.max(
          0,
          history.findLastIndex((log) => getEpoch(log) === epoch),
        ),
      );
      return {
        text: getText(epoch),
        tone: epoch === undefined ? undefined : (findValueTone(this.getCommand(index, epoch)) ?? 'muted'),
        isCommitted: index <= (state?.commitIndex ?? 0),
        overwritten: getText(earlier.map(getEpoch).findLast((of) => of !== undefined && of !== epoch)),
      };
    };
    const cells = Array.from({ length: Math.min(length, maxLogLength) }, (_, i) => getCell(i + 1));
    return { name: this.nameOf(node), isCrashed: !this.isUp(node), cells };
  }
}

/**
 * Returns a view and a trace in which each crashed node has the state that it crashed in. If its student reopens
 * the tab, it runs for a moment before the script crashes it again. Its messages remain, because they affect other nodes.
 */
function restoreCrashedNodes(view: ViewState, trace: readonly TraceEvent[], crashed: readonly CrashedNode[]) {
  const nodes = new Map(view.nodes);
  let events = trace;
  for (const { node, incarnation } of crashed) {
    const current = nodes.get(node);
    if (current === undefined || current.incarnation <= incarnation) continue;
    const last = events
      .filter(isServerState)
      .findLast((event) => event.node === node && event.incarnation === incarnation);
    if (last === undefined) continue;
    nodes.set(node, { ...current, incarnation, observation: last.observation });
    events = events.filter(
      (event) =>
        event.node !== node ||
        event.incarnation <= incarnation ||
        event.type === 'sent' ||
        event.type === 'delivered',
    );
  }
  return { view: { ...view, nodes }, events };
}

function isServerState(event: TraceEvent): event is EventOf<'state' | 'keyframe'> {
  return (event.type === 'state' || event.type === 'keyframe') && event.instance === serverInstanceName;
}

/** Returns the nodes that have reported no state since they crashed. A tab rejoins before its trace arrives. */
function listNodesWithStaleState(view: ViewState): readonly NodeId[] {
  const { nodeTable } = view.narration;
  return [...view.nodes.values()].flatMap(({ id, nodeState, incarnation }) =>
    nodeState === 'crashed' || (nodeTable.get(id)?.traced?.incarnation ?? incarnation) < incarnation
      ? id
      : [],
  );
}
