import { computed } from '@preact/signals';
import type { SafetyRule } from '@quorate/protocols/core';
import { findChangedRules } from '../api/changed-rules.js';
import type { ChangedRules } from '../api/cluster.js';
import { findVoterSetWithoutMajority, getQuorumSize } from '../api/majorities.js';
import type { Cluster, RunIdentity } from '../cluster/cluster.js';
import type { QuorumConfig } from '../cluster/state/membership/voters.js';
import { combineText, type ProtocolText } from '../protocols/protocol-text.js';
import type { DisplayedRun, ProtocolView } from '../protocols/protocol-view.js';
import { getProtocolView } from '../protocols/registry.js';
import { isDown, type NodeTable } from '../room/observation/index.js';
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
function findRunIdentity(cluster: Cluster): RunIdentity | null {
  const { run, protocol, voters, options } = cluster.status.value;
  if (run !== null && protocol !== null) lastRuns.set(cluster, { run, protocol, voters, options });
  return lastRuns.get(cluster) ?? cluster.stoppedRun ?? null;
}

/** Returns the UI definition (`ProtocolView`) of the displayed run's protocol. */
export function getRunProtocol(cluster: Cluster): ProtocolView {
  const displayed = findRunIdentity(cluster);
  return displayed === null ? idleView : getProtocolView(displayed.protocol);
}

/** Returns the displayed run's changed rules, or undefined if it has the standard ones. */
export function findRunRules(cluster: Cluster): ChangedRules | undefined {
  const run = findRunIdentity(cluster);
  return run === null ? undefined : findChangedRules(run.protocol, run.options, run.voters.length);
}

/** Returns whether the displayed run has switched a rule off. */
export function isRuleOff(cluster: Cluster, rule: SafetyRule): boolean {
  return findRunRules(cluster)?.disabledRules.includes(rule) === true;
}

/** Returns the UI strings for the running protocol, in the current language. */
export function getRunProtocolText(cluster: Cluster): ProtocolText {
  return getRunProtocol(cluster).text.value;
}

/**
 * Returns the information about the run on screen. It reads signals, so a calling
 * component re-renders when they change.
 */
export function getDisplayedRun(stores: Stores<'cluster' | 'viewStore' | 'roster'>): DisplayedRun {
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
    scriptedRequests: viewStore.scriptedRequests.value,
    isFromSituation: cluster.situation.value !== null,
    isKnownByzantine: (node) =>
      cluster.byzantineNodes.value.some((each) => each.node === node && each.revealed),
  };
}

/**
 * Returns the voters and the quorum size of the displayed cluster.
 * During a membership change, both the old and the new voters need a majority. If one of these sets lacks it,
 * that set is returned.
 */
export function getQuorumConfig({ cluster, viewStore }: Stores<'cluster' | 'viewStore'>): QuorumConfig {
  const displayed = findRunIdentity(cluster);
  const { nodeTable } = viewStore.panels.value.narration;
  const voters =
    (viewStore.past.shown.value === null ? null : findFormerVoters(nodeTable)) ??
    findVoterSetWithoutMajority(cluster.status.value, (id) => !isDown(nodeTable.get(id))) ??
    displayed?.voters ??
    [];
  return { voters, needed: getQuorumSize(displayed?.protocol ?? null, voters.length, displayed?.options) };
}

/** Returns the voters in the longest log of an earlier time, if the protocol reports them and all of them have reported. */
function findFormerVoters(nodeTable: NodeTable): readonly string[] | null {
  const [longest] = [...nodeTable.values()]
    .flatMap(({ observation }) => observation ?? [])
    .sort((a, b) => b.lastIndex - a.lastIndex);
  return longest?.voters?.length && longest.voters.every((node) => nodeTable.has(node))
    ? longest.voters
    : null;
}
