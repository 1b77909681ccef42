import { maxCounter, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import type { DocumentChange } from '../changes/changes.js';
import { listSigners } from '../changes/permissions.js';
import { countChangesBySigner } from '../document/document.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
  verifyDocumentSignatures,
} from '../document/signed.js';
import type { NextVersion } from './change-author.js';
import { DocumentReplica, type DocumentReplicaOptions } from './document-replica.js';
import type { StoredChanges } from './own-changes.js';

/**
 * How much a witnessed change adds to the version number, whose order the signaling server shares. Both kinds outrank
 * the changes that a tab has made alone, and a control outranks those who have only reaffirmed an older version.
 */
const versionSteps = { reaffirm: 100, control: 10_000 } as const;

export type RoomDocumentReplicaOptions = DocumentReplicaOptions & {
  readonly code: string;
  /** The host whose room has admitted this tab. */
  readonly host: NodeId;
  /** The verified version that this tab loaded from disk, if any. */
  readonly stored: RoomDocumentVersion | null;
  readonly storedChanges?: StoredChanges;
};

/** This tab's replica of the room document, which the host and co-hosts sign. */
export class RoomDocumentReplica extends DocumentReplica<RoomDocumentVersion> {
  override readonly key = null;
  readonly #self: NodeId;
  readonly #code: string;
  readonly #host: NodeId;

  constructor(options: RoomDocumentReplicaOptions) {
    const { self, stored, host, code, storedChanges = [] } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for a newer one.
    const wasRemoved = stored?.document.removed.includes(self) === true;
    super(options, wasRemoved ? null : stored, wasRemoved ? [] : storedChanges);
    this.#self = self;
    this.onLost((kind, by, message) => this.note(kind, by, message));
    this.#code = code;
    this.#host = host;
  }

  protected override compare = compareDocumentVersions;
  protected override verify = verifyDocumentSignatures;

  protected override combine(version: RoomDocumentVersion): RoomDocumentVersion {
    return version;
  }

  /** Restores the activity if a version with fewer witnessed controls has won, as one with a new co-host list does. */
  protected override findMerge(
    { document: replaced }: RoomDocumentVersion,
    version: RoomDocumentVersion,
  ): DocumentChange | null {
    const { document } = version;
    const signers = listSigners(version);
    if (replaced.witnessed <= document.witnessed || !signers.includes(this.#self)) return null;
    // A dismissal overrides whatever the co-host has signed meanwhile.
    const isTrusted = replaced.changes.every(
      ({ by, count }) => signers.includes(by) || count <= countChangesBySigner(document, by),
    );
    const { witnessed, groupWork, runs, speed, poll, lesson } = replaced;
    const activity = { witnessed, groupWork, runs, speed, poll, lesson };
    return isTrusted ? { kind: 'restoreActivity', activity } : null;
  }

  protected override decode(from: NodeId, signed: SignedDocument): RoomDocumentVersion | null {
    const version = decodeDocumentVersion(signed, this.#code);
    const { host } = version.document;
    if (host === this.#host) return version;
    this.refuse(from, 'other-host', `a room document from another host, ${host}`);
    return null;
  }

  protected override sign(
    signer: Signer,
    base: RoomDocumentVersion,
    { document, coHosts, signRoomDocument, change, isWitnessed }: NextVersion,
    done: (version: RoomDocumentVersion | null) => void,
  ): void {
    const kind = change.kind === 'reaffirm' ? change.kind : 'control';
    // An appointment outranks other versions by its co-host list.
    const counters = isWitnessed &&
      change.kind !== 'appoint' && {
        version: Math.min(base.document.version + versionSteps[kind], maxCounter),
        witnessed: kind === 'control' ? nextCounterValue(document.witnessed) : document.witnessed,
      };
    signRoomDocument(signer, base, { ...document, ...counters }, coHosts, done);
  }
}
