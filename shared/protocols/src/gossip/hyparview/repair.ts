import type { NodeId } from '../../core/index.js';
import { maxBackoffFactor, maxJoinAttempts, maxNeighbourRefusals } from '../limits.js';
import type { HyParViewState } from '../state.js';
import { addJitter, gossipTimerNames, type OverlayStepContext, pickRandomOrNull, setTimer } from '../step.js';
import { failNeighbourRequest, requestNeighbour } from './neighbours.js';
import { findPendingNeighbourRequest } from './views.js';

/** Sends NEIGHBOR requests to candidates from the passive view, one for each free slot in the active view. */
export function fillActiveView(step: OverlayStepContext): void {
  const { membership, options } = step.state;
  const isAlone = membership.active.length === 0 && membership.requests.length === 0;
  if (isAlone && !membership.hasJoined) return joinViaContact(step);
  for (;;) {
    const open = membership.active.length + membership.requests.length;
    const target = options.activeViewMax - membership.spareSlots;
    if (open >= target || membership.refused.length >= maxNeighbourRefusals) return;
    const candidate = pickRandomOrNull(
      membership.random,
      membership.passive.filter(
        (node) => !membership.refused.includes(node) && findPendingNeighbourRequest(step, node) === undefined,
      ),
    );
    if (candidate === null) break;
    if (!requestNeighbour(step, candidate, membership.active.length === 0 ? 'high' : 'low')) return;
  }
  if (membership.active.length === 0 && membership.requests.length === 0) joinViaContact(step);
}

/**
 * Sends JOIN to a contact, preferably a connected peer, when the node has no neighbours. Each contact is
 * tried once per repair interval, because attempts that fail immediately would otherwise loop forever.
 */
function joinViaContact(step: OverlayStepContext): void {
  const { self, membership } = step.state;
  const { linked, contacts, lost, tried, random } = membership;
  if (tried.length >= maxJoinAttempts) return;
  const isUntried = (node: NodeId): boolean => node !== self && !tried.includes(node);
  const near = linked.filter((node) => isUntried(node) && !lost.includes(node));
  const contact = pickRandomOrNull(random, near.length > 0 ? near : [...contacts, ...lost].filter(isUntried));
  if (contact === null) return;
  tried.push(contact);
  requestNeighbour(step, contact, 'join');
}

export function setRepairTimer(step: OverlayStepContext): void {
  const { membership, options } = step.state;
  setTimer(step, gossipTimerNames.repair, addJitter(membership.random, options.repairMs));
}

/**
 * Runs the periodic repair of the active view: gives up requests that have timed out, asks peers to fill free
 * slots, and retries previously failed peers.
 */
export function onRepairTimeout(step: OverlayStepContext): void {
  const { membership } = step.state;
  const late = membership.requests.filter(({ deadlineAt }) => deadlineAt <= step.now);
  for (const request of late) failNeighbourRequest(step, request);
  membership.fillIn -= 1;
  if (membership.fillIn <= 0 || membership.active.length === 0) {
    membership.fillIn = membership.fillEvery;
    membership.fillEvery = Math.min(maxBackoffFactor, membership.fillEvery * 2);
    membership.refused.length = 0;
    membership.tried.length = 0;
    fillActiveView(step);
  }
  probeLost(step);
  setRepairTimer(step);
}

/**
 * Asks one previously failed peer to become a neighbour, with high priority. This extension to HyParView
 * merges the two sides after a partition heals. Without it they would stay apart, because every active view
 * is already full.
 */
function probeLost(step: OverlayStepContext): void {
  const { membership } = step.state;
  membership.probeIn -= 1;
  if (membership.probeIn > 0) return;
  const peer = membership.lost.find((node) => findPendingNeighbourRequest(step, node) === undefined);
  if (peer === undefined) return;
  membership.probeIn = membership.probeEvery;
  membership.probeEvery = Math.min(maxBackoffFactor, membership.probeEvery * 2);
  moveToEnd(membership, peer);
  requestNeighbour(step, peer, 'high');
}

function moveToEnd({ lost }: HyParViewState, peer: NodeId): void {
  lost.splice(lost.indexOf(peer), 1);
  lost.push(peer);
}
