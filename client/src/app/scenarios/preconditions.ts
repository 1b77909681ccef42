import type { NodeId } from '@quorate/shared/core';
import { without } from '../../activities/stage/nodes.js';
import { isNodeUp } from '../../api/availability.js';
import { findCurrentLeader } from '../../model/view-state/state.js';
import { getQuorumConfig, getRunProtocolText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import { canManageRoom } from '../../stores/room.js';
import { scenariosText } from './text.js';

/* Each `needs…` function returns the reason why a scenario cannot start, or null if it can. */

export function needsLeader({ cluster, viewStore }: Stores): string | null {
  const hasLeader = findCurrentLeader(viewStore.panels.value) !== null;
  return hasLeader ? null : getRunProtocolText(cluster).wording.noLeaderNow;
}

export function needsThreeNodes({ roster }: Stores): string | null {
  return roster.nodes.value.length < 3 ? scenariosText.value.needsThreeNodes : null;
}

/**
 * Returns why a scenario cannot start, or null if there is a leader and enough running voters to replace it.
 */
export function needsReplaceableLeader(stores: Stores): string | null {
  const reason = needsLeader(stores) ?? needsThreeNodes(stores);
  if (reason !== null) return reason;
  const { voters, needed } = getQuorumConfig(stores);
  const followers = without(voters, getShownLeader(stores));
  const running = stores.roster.tabs.filter((tab) => followers.includes(tab.id) && isNodeUp(tab));
  return running.length < needed ? scenariosText.value.needsQuorumOfFollowers : null;
}

/**
 * Returns why a scenario cannot start, or null if this tab is the host or a co-host. Only they may submit
 * commands at other tabs' nodes or make those nodes Byzantine.
 */
export function needsHostOrCoHost({ room }: Stores): string | null {
  return room === null || canManageRoom(room) ? null : scenariosText.value.needsHostOrCoHost;
}

/** Returns the leader that the screen shows. Throws if there is none, which `needsLeader` rules out. */
export function getShownLeader({ viewStore }: Stores): NodeId {
  const leader = findCurrentLeader(viewStore.panels.value);
  if (leader === null) throw new RangeError('the cluster has no leader');
  return leader;
}

/** Returns this tab's node. Throws if the page only observes. */
export function getOwnNode({ roster }: Stores): NodeId {
  if (roster.self === undefined) throw new RangeError('this page has no node');
  return roster.self.id;
}
