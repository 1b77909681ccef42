import { computed } from '@preact/signals';
import { findVoterSetWithoutMajority, getQuorumSize } from '../api/majorities.js';
import type { Cluster, RunIdentity } from '../cluster/cluster.js';
import type { QuorumConfig } from '../cluster/state/membership/voters.js';
import { isSilentOutage } from '../cluster/state/narration/current-state.js';
import { combineText, type ProtocolText } from '../protocols/protocol-text.js';
import type { NarratedRun, ProtocolView } from '../protocols/protocol-view.js';
import { getProtocolView } from '../protocols/registry.js';
import { markUpNodeName } from '../ui/text/sentence.js';
import type { Stores } from './stores/index.js';

/** The view of a cluster that has not run any protocol yet. It draws nothing. */
const idleView: ProtocolView = {
  text: computed(() => combineText({ name: '', description: '' })),
  trace: {},
  figure: {
    describeNode: () => ({ role: '' }),
    describeMessage: () => ({ label: '' }),
    getLog: () => ({ length: 0, getCell: () => ({}) }),
    getLogHeading: () => '',
  },
  describeRun: () => null,
  listStored: () => [],
};

const lastRuns = new WeakMap<Cluster, RunIdentity>();

/** Returns the run in progress or, because a run stays on screen after it stops, the last one. */
function getDisplayedRun(cluster: Cluster): RunIdentity | null {
  const { run, protocol, voters } = cluster.status.value;
  if (run !== null && protocol !== null) lastRuns.set(cluster, { run, protocol, voters });
  return lastRuns.get(cluster) ?? cluster.stoppedRun ?? null;
}

/** Returns the UI definition (`ProtocolView`) of the displayed run's protocol. */
export function getRunProtocol(cluster: Cluster): ProtocolView {
  const displayed = getDisplayedRun(cluster);
  return displayed === null ? idleView : getProtocolView(displayed.protocol);
}

/** Returns the UI strings for the running protocol, in the current language. */
export function getRunProtocolText(cluster: Cluster): ProtocolText {
  return getRunProtocol(cluster).text.value;
}

/**
 * Returns the data that a protocol needs to narrate the displayed run. It reads signals, so a calling
 * component re-renders when they change.
 */
export function getNarratedRun(stores: Stores<'cluster' | 'viewStore' | 'roster'>): NarratedRun {
  const { cluster, viewStore, roster } = stores;
  return {
    text: getRunProtocolText(cluster),
    state: viewStore.panels.value,
    nowMs: viewStore.localNowMs(),
    quorum: getQuorumConfig(stores),
    status: cluster.status.value,
    nameOf: (node) => roster.nameOf(node),
    name: (node) => markUpNodeName(roster.nameOf(node)),
    self: roster.self?.id ?? null,
    tabOf: (node) => roster.tab(node),
    wasSilent: (node, atMs) => wasSilent(stores, node, atMs),
    isKnownByzantine: (node) =>
      cluster.byzantineNodes.value.some((each) => each.node === node && each.revealed),
  };
}

/** Returns whether a node that was down at a cluster time, by default now, is not known to have crashed. */
export function wasSilent(
  { viewStore, roster }: Stores<'viewStore' | 'roster'>,
  node: string,
  atMs = Number.POSITIVE_INFINITY,
): boolean {
  return isSilentOutage(viewStore.timelineView.value.narration, node, roster.tab(node), atMs);
}

/**
 * Returns the voters and the quorum size of the displayed cluster.
 * During a membership change, both the old and the new voters need a majority. If one of these sets lacks it,
 * that set is returned.
 */
export function getQuorumConfig({ cluster, roster }: Stores<'cluster' | 'roster'>): QuorumConfig {
  const displayed = getDisplayedRun(cluster);
  const voters =
    findVoterSetWithoutMajority(cluster.status.value, (id) => roster.isUp(id)) ?? displayed?.voters ?? [];
  return { voters, needed: getQuorumSize(displayed?.protocol ?? null, voters.length) };
}
