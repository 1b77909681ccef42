import * as v from 'valibot';
import { maxVoters, mayAdoptPeerCounter, type NodeId, ReceivedNodeIdSchema } from '../../core/index.js';
import type { ClientState, ClientStepContext } from './client-state.js';
import {
  type ClientMessage,
  type ClusterServersMessage,
  clientMessageSchemas,
  isNewerConfiguration,
  votersSchema,
} from './messages.js';

const serversKey = 'servers';
const formerKey = 'former';
/** Maximum number of servers from earlier cluster configurations that a client remembers. */
const maxFormerServers = 2 * maxVoters;
const formerSchema = v.pipe(v.array(ReceivedNodeIdSchema), v.maxLength(maxFormerServers));

/**
 * Restores the client's list of servers from disk. The initial list is not enough, because all of those
 * servers may since have left the cluster.
 */
export function restoreKnownServers(state: ClientState, values: { readonly [key: string]: unknown }): void {
  const { [serversKey]: servers, [formerKey]: former = [] } = values;
  if (servers !== undefined) adoptServers(state, v.parse(clientMessageSchemas.clusterServers, servers));
  state.formerServers = v.parse(formerSchema, former);
}

/** Adopts and persists a newer list of servers (Raft dissertation, section 6.1). */
export function onClusterServers(step: ClientStepContext, message: ClusterServersMessage): void {
  const { state, effects } = step;
  if (!isNewerConfiguration(message.configuration, state.configuration)) return;
  if (!mayAdoptPeerCounter(state, message.configuration.term, state.configuration.term)) return;
  adoptServers(state, message);
  state.lastWrite += 1;
  const ops = [
    { kind: 'set', key: serversKey, value: message },
    { kind: 'set', key: formerKey, value: state.formerServers },
  ] as const;
  effects.push({ type: 'persist', write: state.lastWrite, ops });
}

function adoptServers(state: ClientState, { configuration, servers }: ClusterServersMessage): void {
  state.configuration = configuration;
  const known = new Set([...state.servers, ...state.formerServers]);
  state.formerServers = [...known].filter((node) => !servers.includes(node)).slice(0, maxFormerServers);
  state.servers = servers;
  state.leader = servers.find((node) => node === state.leader) ?? null;
}

/**
 * Returns whether the client accepts a message from `node`, which must be a current server or this node. A
 * former server may only announce the current servers, and only while none of those is reachable.
 */
export function isTrustedSender(state: ClientState, node: NodeId, { type }: ClientMessage): boolean {
  const { servers, self } = state;
  return (
    node === self ||
    servers.includes(node) ||
    (type === 'clusterServers' && getServersToTry(state).includes(node))
  );
}

/**
 * Returns the servers to try when no leader is known. Connected servers are preferred. If there are none, it
 * falls back to servers of earlier configurations, which may know the current members.
 */
export function getServersToTry({
  servers,
  formerServers,
  self,
  connectedPeers,
  hasLocalServer,
}: ClientState): readonly NodeId[] {
  const all = servers.includes(self) ? servers : [...servers, self];
  const isReachable = (node: NodeId): boolean => node === self || connectedPeers.includes(node);
  const reachable = all.filter(isReachable);
  const others = servers.filter((node) => node !== self);
  // Asking this node would cost a whole timeout if it runs no server. A local server announces each leader.
  if (!hasLocalServer && others.some(isReachable)) return servers.filter(isReachable);
  if (others.length === 0 || others.some(isReachable)) return reachable;
  const past = formerServers.filter((node) => node !== self && isReachable(node));
  if (past.length > 0) return [...reachable, ...past];
  return servers.includes(self) ? reachable : all;
}

export function isValidVoterList(nodes: readonly NodeId[]): boolean {
  return v.is(votersSchema, nodes);
}
