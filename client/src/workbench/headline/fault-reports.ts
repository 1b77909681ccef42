import { getAvailability } from '../../api/availability.js';
import { getProtocolKind, needsQuorum } from '../../cluster/cluster.js';
import { findPartitions } from '../../cluster/state/faults/network-partitions.js';
import { findLeaders, findNodesStillAffectedByEvent } from '../../cluster/state/narration/current-state.js';
import { describeEvent } from '../../protocols/common/describe-event.js';
import { eventText } from '../../protocols/common/text.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Stores } from '../stores/index.js';
import { describePartition } from './describe-partition.js';
import { narrationText } from './text.js';

/** Reports the latest event if it is a crash, a restart or a change to the network. `progress` is the protocol's report. */
export function reportLatestFault(stores: Stores, run: NarratedRun, progress: Report | null): Report | null {
  const { narration } = run.state;
  const event = narration.events.at(-1);
  if (event === undefined) return null;
  const { seenMs } = event;
  if (event.kind === 'cut') return { ...describePartition(stores, event.links, run.self), seenMs };
  const affected = findNodesStillAffectedByEvent(narration, event)?.nodes ?? [];
  const nodes = affected.filter(
    (node) => stores.roster.nodes.value.includes(node) && run.tabOf(node)?.presence !== 'left',
  );
  if (nodes.length === 0) return null;
  if (event.kind === 'crashed' && progress !== null && nodes.every((node) => node === progress.crashedNode))
    return { ...progress, seenMs };
  const { voters, needed } = run.quorum;
  const up = voters.filter((node) => narration.members.get(node)?.isUp).length;
  const isLog = getProtocolKind(stores.cluster) === 'log';
  return {
    text: describeEvent(run, event.kind === 'crashed' ? { ...event, nodes } : event),
    why: isLog ? eventText.value.upWhy(up, voters.length, needed) : (progress?.text ?? ''),
    seenMs,
  };
}

/** Reports a partition that leaves no side with a quorum, or the only leader without one. */
export function reportBlockingPartition({ cluster, viewStore }: Stores, run: NarratedRun): Report | null {
  if (!needsQuorum(cluster)) return null;
  const text = narrationText.value;
  const { narration } = run.state;
  const { voters, needed } = run.quorum;
  const faults = viewStore.faults.value.map(({ fault }) => fault);
  const isUp = (node: string): boolean => narration.members.get(node)?.isUp === true;
  const partitions = findPartitions({ nodes: voters, clients: [], isUp, faults }, run.quorum);
  if (partitions.length > 0 && !partitions.some(({ hasQuorum }) => hasQuorum))
    return { text: text.noQuorum(needed), why: '', isOngoing: true };
  const [leader = '', rival] = findLeaders(narration);
  const side = partitions.find(({ nodes }) => nodes.includes(leader));
  if (rival !== undefined || side === undefined || side.hasQuorum) return null;
  return {
    text: run.text.wording.leaderInMinority(markUpNodeName(run.nameOf(leader)), side.up, voters.length),
    why: text.leaderInMinorityWhy(needed, voters.length),
    isOngoing: true,
  };
}

/** Reports the nodes whose tabs have stopped responding, but do not count as down yet. */
export function reportSilentNodes({ roster, viewStore }: Stores, run: NarratedRun): Report | null {
  const silent = roster.tabs.filter(
    (tab) => roster.nodes.value.includes(tab.id) && getAvailability(tab) === 'silent',
  );
  if (silent.length === 0 || viewStore.past.shown.value !== null) return null;
  const names = silent.map(({ id }) => markUpNodeName(run.nameOf(id)));
  return { text: eventText.value.silent(names), why: narrationText.value.silentWhy, isOngoing: true };
}
