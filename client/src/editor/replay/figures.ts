import type { RunEvent } from '@quorate/grader/assignments';
import type { NodeState } from '@quorate/grader/sdk';
import type { Panel } from '../../figure/figure.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { type ClusterActor, cluster } from '../../figure/parts/cluster.js';
import { describeCrash } from '../../figure/parts/details.js';
import type { LogCell, LogRow } from '../../figure/parts/logs.js';
import { truncate } from '../../figure/shapes.js';
import { figureText } from '../../figure/text.js';
import { findValueTone } from '../../figure/value-tone.js';
import { editorText } from '../text.js';
import { type ClusterState, findField, type ReplayedNode } from './cluster-state.js';
import type { RunReplay } from './run-replay.js';
import type { MessagePath } from './space-time.js';

/** Cut links would hide the messages of a larger cluster. */
const maxNodesWithCuts = 9;
const maxLabelWidth = 140;

/** Returns a node's role and epoch, or its status if it is not running. */
export function describeNode({ status, state }: ReplayedNode): string {
  if (status !== 'running') return editorText.value.nodeStatus[status];
  return [state?.display.role, state?.display.epoch].filter((part) => part !== undefined).join(' · ');
}

/** Returns a message in the colour of the value that it carries. A duplicate is red. */
export function toArrow({ from, to, message, fate }: MessagePath, hasArrived: boolean): Arrow {
  return {
    ...{ id: `${from} ${to}`, from, to },
    fate: fate === 'lost' ? 'lost' : hasArrived ? 'delivered' : fate === 'delayed' ? 'held' : 'ready',
    tone: fate === 'duplicated' ? 'fault' : findValueTone(findField(message, 'value')),
  };
}

export function involvesEvent({ sentAt, receivedAt, faultAt }: MessagePath, index: number): boolean {
  return [sentAt, receivedAt, faultAt].includes(index);
}

/** Draws the cluster after the selected event, with the messages that the event received and sent. */
export function drawCluster(replay: RunReplay, { nodes, side }: ClusterState, event: RunEvent): Panel {
  const index = replay.index.value;
  const actors = nodes.map((node): ClusterActor => {
    const { id, status, value } = node;
    const timer = node.timers.get('election');
    return {
      ...{ id, name: id, value, tone: findValueTone(value) },
      isLeader: node.state?.display.role === 'leader',
      isCrashed: status === 'crashed',
      timer: timer && (timer.dueMs - event.timeMs) / timer.delayMs,
      role: status === 'crashed' ? describeCrash(describeNode(node)) : { text: describeNode(node) },
    };
  });
  const paths = replay.messages.filter((path) => involvesEvent(path, index));
  const arrows = [...new Map(paths.map((path) => [`${path.from} ${path.to}`, path])).values()].map(
    (path) => ({
      ...toArrow(path, path.receivedAt === index),
      label: truncate(findField(path.message, 'type') ?? '', maxLabelWidth),
    }),
  );
  const others = nodes.length > maxNodesWithCuts ? [] : nodes.filter(({ id }) => !side.includes(id));
  const links = side.flatMap((a) => others.map(({ id }) => ({ ends: [a, id], fault: 'cut' }) as const));
  return cluster({ actors, arrows, links });
}

/** Returns the log of each node that runs the program, with the entries that the event has overwritten. */
export function listLogs({ nodes }: ClusterState, event: RunEvent): readonly LogRow[] {
  return nodes
    .filter(({ status }) => status !== 'scripted')
    .map(({ id, status, state, commitIndex }) => {
      const log = readLog(state);
      const before = event.kind === 'step' && event.node === id ? readLog(event.before) : [];
      const cells = Array.from({ length: Math.max(log.length, before.length) }, (_, i) => ({
        ...log[i],
        isCommitted: i < commitIndex,
        overwritten: before[i]?.text === log[i]?.text ? undefined : before[i]?.text,
      }));
      return { name: id, isCrashed: status === 'crashed', cells };
    });
}

/** Returns the entries of the first array in a program's state that looks like a Raft log, from index 1. */
export function readLog(state: NodeState | null): readonly LogCell[] {
  const isEntry = (entry: unknown): entry is { term: number; command: unknown } =>
    entry instanceof Object &&
    'command' in entry &&
    'term' in entry &&
    typeof entry.term === 'number' &&
    entry.term > 0;
  const fields: readonly unknown[] = [state?.durable, state?.volatile].flatMap((part) =>
    Object.values(part ?? {}),
  );
  const log = fields.find((field): field is unknown[] => Array.isArray(field) && field.some(isEntry)) ?? [];
  // Many programs keep a placeholder at position 0, so that positions equal log indexes.
  return log.slice(isEntry(log[0]) ? 0 : 1).map((entry) => {
    if (!isEntry(entry)) return {};
    const value = findField(entry.command, 'value');
    const command = value ?? findField(entry.command, 'type') ?? figureText.value.internalEntries['no-op'];
    return { text: `t${entry.term} ${command}`, tone: findValueTone(value) ?? 'muted' };
  });
}
