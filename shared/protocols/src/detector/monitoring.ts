import { type NodeId, nextInt, type RandomState } from '../core/index.js';
import {
  createMonitoredPeer,
  type DetectorState,
  type MemberState,
  type MonitoredPeerState,
} from './state.js';
import type { DetectorStepContext } from './step.js';

/**
 * Chooses which live nodes to monitor and which failed nodes to retry, up to `watchedMax` of each. The limit
 * keeps each node's traffic constant in a large cluster.
 */
export function chooseNodesToMonitor(step: DetectorStepContext): void {
  const { state, now } = step;
  const { members, watches, options } = state;
  for (const node of Object.keys(watches)) {
    if (members[node]?.status !== 'confirmed') continue;
    delete watches[node];
    if (state.retried.length >= options.watchedMax) releaseLink(step, node);
    else state.retried.push(node);
  }
  const back = state.retried.filter((node) => members[node]?.status !== 'confirmed');
  state.retried = state.retried.filter((node) => !back.includes(node));
  for (const node of back) {
    if (Object.keys(watches).length >= options.watchedMax) releaseLink(step, node);
    else watches[node] = createMonitoredPeer(now, options);
  }
  while (Object.keys(watches).length < options.watchedMax) {
    const node = pickNextInTurn(
      state,
      ({ status }, one) => status !== 'confirmed' && !Object.hasOwn(watches, one),
    );
    if (node === null) break;
    watches[node] = createMonitoredPeer(now, options);
    requestLink(step, node);
  }
  while (state.retried.length < options.watchedMax) {
    const node = pickNextInTurn(
      state,
      ({ status }, one) => status === 'confirmed' && !state.retried.includes(one),
    );
    if (node === null) break;
    state.retried.push(node);
    requestLink(step, node);
  }
}

/**
 * Periodically replaces one watched node, so that every member is watched within bounded time (SWIM section
 * 4.3).
 */
export function rotateMonitoredNodeIfDue(step: DetectorStepContext): void {
  const { state, now } = step;
  if (now < state.rotateAt) return;
  state.rotateAt = now + state.options.rotateMs;
  const { members, watches, options } = state;
  const count = Object.keys(members).length;
  const [oldest] =
    Object.entries(watches).find(
      ([node, watch]) => members[node]?.status === 'alive' && isResponsive(watch),
    ) ?? [];
  const watchable = Object.values(members).filter(({ status }) => status !== 'confirmed').length;
  if (oldest !== undefined && watchable > options.watchedMax) {
    delete watches[oldest];
    releaseLink(step, oldest);
  }
  if (count - watchable > options.watchedMax) {
    const [retried] = state.retried.splice(0, 1);
    if (retried !== undefined) releaseLink(step, retried);
  }
  chooseNodesToMonitor(step);
}

/**
 * Returns whether a monitored node has answered a ping and is not being probed indirectly. Only such a node
 * may be replaced in the monitored set.
 */
function isResponsive(watch: MonitoredPeerState): boolean {
  return watch.sequence > 0 && watch.probe === null;
}

/**
 * Picks the next member to monitor in round-robin order (SWIM section 4.3): a random one that has never been
 * picked, or else the one that was picked longest ago.
 */
function pickNextInTurn(
  state: DetectorState,
  isWanted: (member: MemberState, node: NodeId) => boolean,
): NodeId | null {
  const wanted = Object.entries(state.members).filter(([node, member]) => isWanted(member, node));
  const longestAgo = Math.min(...wanted.map(([, { turn }]) => turn));
  const [next] = sampleItems(
    state.random,
    wanted.filter(([, { turn }]) => turn === longestAgo),
    1,
  );
  if (next === undefined) return null;
  const [node, member] = next;
  state.turns += 1;
  member.turn = state.turns;
  return node;
}

/** Returns up to `count` random items, sampled without replacement. */
export function sampleItems<Item>(random: RandomState, items: readonly Item[], count: number): Item[] {
  const left = [...items];
  const sampled: Item[] = [];
  while (sampled.length < count && left.length > 0)
    sampled.push(...left.splice(nextInt(random, 0, left.length - 1), 1));
  return sampled;
}

function requestLink({ effects }: DetectorStepContext, peer: NodeId): void {
  effects.push({ type: 'connect', peer });
}

export function releaseLink({ effects }: DetectorStepContext, peer: NodeId): void {
  effects.push({ type: 'disconnect', peer });
}
