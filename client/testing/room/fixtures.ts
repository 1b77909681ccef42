import { sha512 } from '@noble/hashes/sha2.js';
import { equalBytes, type NodeId } from '@quorate/protocols/core';
import { QuorateError } from '../../src/api/error.js';
import { Listeners, type SignatureVerifier } from '../../src/net/index.js';
import { deriveNodeId } from '../../src/node/index.js';
import { PollAnswers, type PollAnswersDependencies } from '../../src/room/groups/polls/poll-answers.js';
import { emptyStoredAnswers } from '../../src/room/groups/polls/stored-answers.js';
import type { PageEnvironment } from '../../src/room/index.js';
import type { TabRecord } from '../../src/room/members/tabs/roster.js';
import {
  encodeBroadcastStatement,
  type SignedBroadcast,
  toGossip,
} from '../../src/room/members/tabs/signed-broadcast.js';
import { applyDocumentChange } from '../../src/room/state/changes/apply-change.js';
import type { DocumentChange } from '../../src/room/state/changes/changes.js';
import { createRoomDocument, type RunEntry } from '../../src/room/state/document/document.js';
import type { Poll } from '../../src/room/state/document/poll.js';
import {
  signFirstDocumentVersion,
  signNextDocumentVersion,
} from '../../src/room/state/document/sign-document.js';
import type { RoomDocumentVersion, Signer } from '../../src/room/state/document/signed.js';
import type { DoneCallback } from '../../src/room/state/done-callback.js';
import type { Witnesses } from '../../src/room/state/replication/proposal.js';
import type { ControlMessage, RoomBroadcast } from '../../src/room/transport/control-plane/messages.js';
import { encodeBroadcast } from '../../src/room/transport/control-plane/room-broadcaster.js';
import { createFakePublicKey, createFakeSignature, createFakeTicket } from '../net/virtual-identity.js';
import { VirtualClock } from '../net/virtual-network.js';

/*
 * Test fixtures for a room and its signers. A signature is just a hash of the key and the bytes, so signing
 * is cheap and synchronous.
 */

export const testRoomCode = 'maple-otter-42';

let signerCount = 0;

/** Creates a signer with a unique key. */
export function createSigner(): Signer {
  signerCount += 1;
  const publicKey = sha512(Uint8Array.of(signerCount)).slice(0, 32);
  return {
    node: deriveNodeId(publicKey),
    publicKey,
    sign: (bytes, done) => done(createFakeSignature(publicKey, bytes)),
  };
}

export const verifyFakeSignature: SignatureVerifier = (publicKey, bytes, signature, done) => {
  done(equalBytes(createFakeSignature(publicKey, bytes), signature));
};

/** The witnesses of a tab that is alone. */
export const noWitnesses: Witnesses = {
  now: () => 0,
  isSoleSigner: () => true,
  propose: (_, done) => done('alone'),
};

export function openTestRoom(host: Signer): RoomDocumentVersion {
  return runSigningSynchronously((done) =>
    signFirstDocumentVersion(host, createRoomDocument(testRoomCode, host.node, 1_000), done),
  );
}

/** Applies `change` to `base` and signs the result as `signer`, without checking permissions. */
export function signChange(
  base: RoomDocumentVersion,
  signer: Signer,
  change: DocumentChange,
  atMs = 2_000,
): RoomDocumentVersion {
  const { document, coHosts } = applyDocumentChange(base, change, signer.node, atMs);
  return runSigningSynchronously((done) => signNextDocumentVersion(signer, base, document, coHosts, done));
}

/** Runs a signing operation that completes synchronously and returns the signed version. */
export function runSigningSynchronously(
  sign: (done: (version: RoomDocumentVersion | null) => void) => void,
): RoomDocumentVersion {
  let signed: RoomDocumentVersion | null = null;
  sign((version) => {
    signed = version;
  });
  if (signed === null) throw new Error('the signer did not complete synchronously');
  return signed;
}

/** Creates the status record of an idle tab without links. */
export function createTabRecord(id: NodeId, overrides: Partial<TabRecord> = {}): TabRecord {
  return {
    id,
    publicKey: createFakePublicKey(id),
    ticket: createFakeTicket(id),
    stamp: 1,
    hidden: false,
    left: false,
    nodeState: 'idle',
    browser: 'Chrome, laptop',
    answered: 0,
    projectorReplay: null,
    projectorOverlay: null,
    projectorPanel: null,
    links: [],
    ...overrides,
  };
}

/** Runs an operation and returns `ok`, its error code, or `no answer` if it does not complete synchronously. */
export function outcomeOf(work: (done: DoneCallback) => void): string {
  let outcome = 'no answer';
  work((error) => {
    outcome = error?.code ?? 'ok';
  });
  return outcome;
}

/** Signs a broadcast in the name of `origin`. It is a forgery unless `key` belongs to that tab. */
export function signBroadcast(
  room: string,
  key: Uint8Array,
  message: RoomBroadcast,
  fields: Pick<SignedBroadcast, 'origin'> & Partial<SignedBroadcast>,
): SignedBroadcast {
  const stamp = message.type === 'tab' ? message.tab.stamp : 2 ** 47;
  const broadcast = { originIncarnation: 1, sequence: 1, stamp, body: encodeBroadcast(message), ...fields };
  return { ...broadcast, signature: createFakeSignature(key, encodeBroadcastStatement(room, broadcast)) };
}

/** Creates a small broadcast that a test can recognise with `readProbe`. */
export function createProbe(serial: number): Extract<RoomBroadcast, { type: 'summary' }> {
  return { type: 'summary', events: [], faultCounts: { probe: serial } };
}

/** Returns a list with the serial number of a probe. It is empty for any other summary. */
export function readProbe(message: Pick<ReturnType<typeof createProbe>, 'faultCounts'>): number[] {
  return Object.entries(message.faultCounts).flatMap(([key, serial]) => (key === 'probe' ? serial : []));
}

export function createGossipMessage(signed: SignedBroadcast): ControlMessage {
  return {
    type: 'overlay',
    message: { type: 'gossip', message: toGossip(signed), round: 1, isRepair: false },
  };
}

/** Creates the document entry of a newly started, room-wide Raft run, with optional overrides. */
export function createRunEntry(id: string, voters: NodeId[], overrides: Partial<RunEntry> = {}): RunEntry {
  return {
    id,
    protocol: 'raft',
    voters,
    servers: voters,
    retired: [],
    excluded: [],
    options: {},
    running: true,
    speed: 1,
    paused: false,
    breakpoints: [],
    stoppedAt: null,
    faults: [],
    revealed: [],
    isAgreementViolated: false,
    ...overrides,
  };
}

/**
 * Creates a fake browser page environment for tests. It has a simulated clock and never reports the tab as
 * hidden.
 */
export function createFakePageEnvironment(
  scheduler = new VirtualClock(),
): PageEnvironment & { readonly scheduler: VirtualClock } {
  return {
    scheduler,
    wallMs: () => scheduler.dateMs(),
    random: () => 0.5,
    isHidden: () => false,
    onVisibility: () => undefined,
    verify: verifyFakeSignature,
  };
}

/** Creates a tab's `PollAnswers` in a small room that has this poll, and in which every tab is a participant. */
export function createPollAnswers(
  self: NodeId,
  poll: Poll,
  commands: PollAnswersDependencies['commands'],
  write = (done: DoneCallback): void => done(null),
): PollAnswers {
  const first = openTestRoom(createSigner());
  let secrets = { answers: emptyStoredAnswers };
  return new PollAnswers({
    self,
    commands,
    changed: new Listeners(),
    document: { version: { ...first, document: { ...first.document, poll } }, isRemoved: () => false },
    roster: { get: (node) => createTabRecord(node), list: () => [] },
    reachability: { isPresent: () => true, isLargeRoom: false },
    presence: { own: { write: () => undefined, writeLazily: () => undefined } },
    facts: {
      answer: (_question, _choice, done) => done(new QuorateError('no-group', 'There are no groups.')),
    },
    saver: {
      get stored() {
        return secrets;
      },
      save: (changed, done) => {
        secrets = { ...secrets, ...changed };
        write(done ?? (() => undefined));
      },
    },
  });
}
