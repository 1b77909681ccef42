import type { NodeId } from '../../core/index.js';
import type { ForwardJoinMessage, ShuffleMessage, ShuffleReplyMessage } from '../messages.js';
import {
  addJitter,
  gossipTimerNames,
  type OverlayStepContext,
  pickRandomOrNull,
  sampleWithoutReplacement,
  send,
  setTimer,
} from '../step.js';
import { requestNeighbour } from './neighbours.js';
import { addToPassiveView } from './views.js';

/**
 * Handles FORWARDJOIN, which announces a new node along a random walk (HyParView paper, Algorithm 1). The
 * last node of the walk asks the new node to become its neighbour.
 */
export function onForwardJoin(step: OverlayStepContext, from: NodeId, message: ForwardJoinMessage): void {
  const { self, options } = step.state;
  const { newNode } = message;
  const timeToLive = Math.min(message.timeToLive, options.activeWalkLength);
  if (newNode === self) return;
  const next = timeToLive > 0 ? nextOfWalk(step, [from, newNode]) : null;
  if (next === null) {
    requestNeighbour(step, newNode, 'high');
    return;
  }
  if (timeToLive === options.passiveWalkLength) addToPassiveView(step, newNode);
  send(step, next, { type: 'forwardJoin', newNode, timeToLive: timeToLive - 1 });
}

function nextOfWalk({ state }: OverlayStepContext, except: readonly NodeId[]): NodeId | null {
  const { random, active } = state.membership;
  return pickRandomOrNull(
    random,
    active.map(({ node }) => node).filter((node) => !except.includes(node)),
  );
}

export function setShuffleTimer(step: OverlayStepContext): void {
  const { membership, options } = step.state;
  setTimer(step, gossipTimerNames.shuffle, addJitter(membership.random, options.shuffleMs));
}

/**
 * Starts a HyParView shuffle, which refreshes passive views. It sends this node's id and a sample of the
 * peers that it knows on a random walk.
 */
export function onShuffleTimeout(step: OverlayStepContext): void {
  const { self, membership, options } = step.state;
  setShuffleTimer(step);
  const { random, active, passive } = membership;
  const target = nextOfWalk(step, []);
  if (target === null) return;
  const neighbours = active.map(({ node }) => node).filter((node) => node !== target);
  const nodes = [
    self,
    ...sampleWithoutReplacement(random, neighbours, options.shuffleActive),
    ...sampleWithoutReplacement(random, passive, options.shufflePassive),
  ];
  const shuffle = membership.nextShuffle;
  membership.nextShuffle += 1;
  membership.shuffle = { id: shuffle, nodes };
  send(step, target, {
    type: 'shuffle',
    shuffle,
    timeToLive: options.activeWalkLength,
    path: [self],
    nodes,
  });
}

export function onShuffle(step: OverlayStepContext, from: NodeId, message: ShuffleMessage): void {
  const { self, membership, options } = step.state;
  const { shuffle, path, nodes } = message;
  if (path.at(-1) !== from || path.includes(self)) return;
  const timeToLive = Math.min(message.timeToLive, options.activeWalkLength) - 1;
  const next = timeToLive > 0 ? nextOfWalk(step, path) : null;
  if (next !== null) {
    send(step, next, { type: 'shuffle', shuffle, timeToLive, path: [...path, self], nodes });
    return;
  }
  const answer = sampleWithoutReplacement(membership.random, membership.passive, nodes.length);
  sendBack(step, { type: 'shuffleReply', shuffle, path, nodes: answer });
  integrate(step, nodes, answer);
}

/**
 * Forwards a SHUFFLEREPLY towards its initiator, or merges its nodes into the passive view if this node is
 * the initiator.
 */
export function onShuffleReply(step: OverlayStepContext, message: ShuffleReplyMessage): void {
  const { self, membership } = step.state;
  const { shuffle, path, nodes } = message;
  if (path.at(-1) !== self) return;
  const left = path.slice(0, -1);
  if (left.length > 0) return sendBack(step, { type: 'shuffleReply', shuffle, path: left, nodes });
  // Ignore unsolicited replies, which could fill the passive view with arbitrary nodes.
  if (membership.shuffle?.id !== shuffle) return;
  const { nodes: sent } = membership.shuffle;
  membership.shuffle = null;
  integrate(step, nodes, sent);
}

function sendBack(step: OverlayStepContext, message: ShuffleReplyMessage): void {
  const to = message.path.at(-1);
  if (to !== undefined) send(step, to, message);
}

function integrate(step: OverlayStepContext, nodes: readonly NodeId[], sent: readonly NodeId[]): void {
  for (const node of nodes) addToPassiveView(step, node, sent);
}
