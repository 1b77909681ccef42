import {
  createMirror,
  type DiskMirror,
  type Effect,
  type NodeId,
  type Reign,
  valueHeldBy,
  type WriteId,
} from '../../core/index.js';
import type {
  Digest,
  PbftMessage,
  PreparedCertificate,
  ProposalBody,
  Sequence,
  SignedNewView,
  SignedViewChange,
  StableCheckpoint,
  StateMeta,
} from './messages.js';
import type { RuleName } from './rules.js';
import type { PbftState } from './state.js';

export type Found = readonly [rule: RuleName, why: string];
type HeldView = { readonly view: Reign; readonly isActive: boolean };

/** The checker's record of one replica's earlier state, against which its next step is checked. */
export type NodeMemory = {
  readonly mirror: DiskMirror;
  /** The digests that the replica has durably accepted, keyed by view and sequence number. */
  readonly words: Map<string, Digest>;
  view: Reign;
  low: Sequence;
  handed: Sequence;
  handedIndex: number;
  executed: Sequence;
};

export function createMemory(): NodeMemory {
  return {
    mirror: createMirror(),
    words: new Map(),
    view: 0,
    low: 0,
    handed: 0,
    handedIndex: 0,
    executed: 0,
  };
}

/** Maximum number of sequence numbers that the checker tracks. It spans many watermark windows. */
export const placesMax = 8_192;

export function beginLife(memory: NodeMemory): void {
  const held = memory.mirror.values.get('view') as HeldView | undefined;
  memory.view = held?.view ?? 0;
  memory.low = (memory.mirror.values.get('stable') as StableCheckpoint | undefined)?.sequence ?? 0;
  standAtSnapshot(memory);
}

/** Returns the metadata stored with the snapshot on a node's disk, if there is a snapshot. */
export function stateOf({ snapshot }: DiskMirror): StateMeta | undefined {
  return snapshot?.meta as StateMeta | undefined;
}

/** Resets the recorded execution progress to that of the snapshot on disk. */
export function standAtSnapshot(memory: NodeMemory): void {
  memory.handed = stateOf(memory.mirror)?.sequence ?? 0;
  memory.handedIndex = stateOf(memory.mirror)?.index ?? 0;
  memory.executed = memory.handed;
}

export function remember(memory: NodeMemory, state: PbftState): void {
  memory.view = state.view;
  memory.low = state.stable.sequence;
  memory.handed = state.handed;
  memory.handedIndex = state.handedIndex;
  memory.executed = state.executed;
  for (const key of memory.words.keys()) {
    if (memory.words.size <= placesMax) return;
    memory.words.delete(key);
  }
}

/**
 * Checks the pre-prepares in a primary's own NEW-VIEW for conflicts. Signing the NEW-VIEW counts as accepting
 * all of them, even if their batches are missing.
 */
export function checkWords(node: NodeId, memory: NodeMemory, { signer, body }: SignedNewView): Found | null {
  let found: Found | null = null;
  if (signer === node)
    for (const { body: proposal } of body.prePrepares) found ??= checkWord(memory, proposal);
  return found;
}

export function checkWord(memory: NodeMemory, { view, sequence, digest }: ProposalBody): Found | null {
  const key = wordKey(view, sequence);
  const known = memory.words.get(key);
  memory.words.set(key, digest);
  if (known === undefined || known === digest) return null;
  return [
    'no-contradiction',
    `has accepted ${short(known)} and ${short(digest)} at ${sequence} in view ${view}`,
  ];
}

/**
 * Checks that a VIEW-CHANGE is sent only after the view is persisted, and that its set P includes every
 * prepared certificate on disk (section 4.4). An omission could lose a committed batch.
 */
export function checkViewChangeSent(
  memory: NodeMemory,
  { body }: SignedViewChange,
  after: WriteId,
): Found | null {
  const held = valueHeldBy(memory.mirror, after, 'view') as HeldView | undefined;
  if ((held?.view ?? 0) < body.view) {
    return ['promise-needs-disk', `sends VIEW-CHANGE for view ${body.view} before persisting the view`];
  }
  const told = new Map(body.prepared.map(({ prePrepare }) => [prePrepare.body.sequence, prePrepare.body]));
  for (const [key, value] of memory.mirror.values) {
    if (!key.startsWith('prepared/')) continue;
    const { view, sequence } = (value as PreparedCertificate).prePrepare.body;
    const isNews = sequence > body.stable.sequence && view < body.view;
    if (!isNews || (told.get(sequence)?.view ?? -1) >= view) continue;
    return ['view-change-tells-all', `VIEW-CHANGE omits that ${sequence} prepared in view ${view}`];
  }
  return null;
}

export function checkEntries(
  memory: NodeMemory,
  entries: Extract<Effect<PbftMessage>, { type: 'commit' }>['entries'],
): Found | null {
  let next = memory.handedIndex + 1;
  for (const { index } of entries) {
    if (index !== next)
      return ['executed-in-order', `passes entry ${index} to the store, but entry ${next} is next`];
    next += 1;
  }
  return null;
}

export function wordKey(view: Reign, sequence: Sequence): string {
  return `${view}/${sequence}`;
}

export function short(digest: Digest): string {
  return digest.slice(0, 8);
}
