import * as v from 'valibot';
import { admitJump, type NodeId, NodeNameSchema } from '../../core/index.js';
import type { ClientState, ClientStep } from './client-state.js';
import { isNewer, votersMax } from './configuration-id.js';
import { type ClientMessage, type ClusterServers, clientSchemas, votersSchema } from './messages.js';

const serversKey = 'servers';
const formerKey = 'former';
/** Former servers that are remembered: two whole configurations. */
const formerMax = 2 * votersMax;
const formerSchema = v.pipe(v.array(NodeNameSchema), v.maxLength(formerMax));

/** The servers that this client knew when it last ran may be all that are left of those that the run began with. */
export function recallServers(state: ClientState, values: { readonly [key: string]: unknown }): void {
  const { [serversKey]: servers, [formerKey]: former = [] } = values;
  if (servers !== undefined) takeServers(state, v.parse(clientSchemas.clusterServers, servers));
  state.former = v.parse(formerSchema, former);
}

/** Raft's dissertation, 6.1: the configuration has changed since; from now on these servers are asked, and believed. */
export function onClusterServers(step: ClientStep, message: ClusterServers): void {
  const { state, effects } = step;
  if (!isNewer(message.configuration, state.configuration)) return;
  if (!admitJump(state, message.configuration.term, state.configuration.term)) return;
  takeServers(state, message);
  state.lastWrite += 1;
  const ops = [
    { kind: 'set', key: serversKey, value: message },
    { kind: 'set', key: formerKey, value: state.former },
  ] as const;
  effects.push({ type: 'persist', write: state.lastWrite, ops });
}

function takeServers(state: ClientState, { configuration, servers }: ClusterServers): void {
  state.configuration = configuration;
  const known = new Set([...state.servers, ...state.former]);
  state.former = [...known].filter((node) => !servers.includes(node)).slice(0, formerMax);
  state.servers = servers;
  state.leader = servers.find((node) => node === state.leader) ?? null;
}

/**
 * Only servers answer, and the one beside this client, which passes requests on; any other node with a link here could only pretend to.
 * Who served before may say who does now, as long as nobody who serves can be reached.
 */
export function isBelieved(state: ClientState, node: NodeId, { type }: ClientMessage): boolean {
  const { servers, self } = state;
  return (
    node === self || servers.includes(node) || (type === 'clusterServers' && askable(state).includes(node))
  );
}

/**
 * The servers to ask when nobody is known to lead, the one beside this client among them. A message to a server without a link is lost, and
 * its silence costs more time than any answer, so such a server is asked only where there is no other: first those that served before, since
 * the voters may have changed while this client was away.
 */
export function askable({ servers, former, self, linked }: ClientState): readonly NodeId[] {
  const all = servers.includes(self) ? servers : [...servers, self];
  const isReachable = (node: NodeId): boolean => node === self || linked.includes(node);
  const reachable = all.filter(isReachable);
  const others = servers.filter((node) => node !== self);
  if (others.length === 0 || others.some(isReachable)) return reachable;
  const past = former.filter((node) => node !== self && isReachable(node));
  if (past.length > 0) return [...reachable, ...past];
  return servers.includes(self) ? reachable : all;
}

export function isVoterSet(nodes: readonly NodeId[]): boolean {
  return v.is(votersSchema, nodes);
}
