import * as v from 'valibot';
import { isWellFormed } from './util/bytes.js';

/** Identifies a node: 26 characters of lower-case base32, derived from the tab's public key. */
export type NodeId = string;
/**
 * Identifies one run of a protocol, from start to stop. Messages and stored data carry it, so that data from
 * an old run cannot reach a new one.
 */
export type RunId = string;
/** The name of one of the protocol processes that a node runs, such as `server`, `client` or `detector`. */
export type InstanceName = string;
/** A log index, starting at 1. Index 0 is the position before the first entry. */
export type Index = number;
/**
 * The number of a leadership period: Raft's term, the counter of a Paxos ballot, ZAB's epoch or PBFT's view.
 */
export type Epoch = number;
/** Identifies one disk write (`persist` effect) of a process. It increases by one with each write. */
export type WriteId = number;
/** Identifies a request that a node's own user has submitted to the protocol. */
export type RequestId = number;

/** Compares node ids by code unit. Use it wherever the order of nodes must be deterministic. */
export function compareIds(a: NodeId, b: NodeId): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Maximum length of a node id in a message. */
export const maxNodeIdLength = 64;

/**
 * Validates a node id received from a peer. It rejects `__proto__`, which cannot be a key of a plain object.
 * It also rejects malformed Unicode (lone surrogates), because encoding could make two such ids equal.
 */
export const ReceivedNodeIdSchema = v.pipe(
  v.string(),
  v.minLength(1),
  v.maxLength(maxNodeIdLength),
  v.check((id) => id !== '__proto__' && isWellFormed(id), 'invalid node id'),
);
