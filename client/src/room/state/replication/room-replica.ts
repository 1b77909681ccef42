import type { NodeId } from '@quorate/protocols/core';
import { comparePolicies } from '@quorate/runtime/wire';
import { QuorateError } from '../../../api/error.js';
import { changesAdmission } from '../changes/change-rules.js';
import type { DocumentChange } from '../changes/changes.js';
import { listSigners } from '../changes/permissions.js';
import { isActivityTooLarge } from '../document/document.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
  verifyDocumentSignatures,
} from '../document/signed.js';
import type { NextVersion } from './change-author.js';
import { DocumentReplica, type DocumentReplicaOptions } from './document-replica.js';
import type { StoredChanges } from './own-changes.js';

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
  readonly #admission: RoomDocumentReplicaOptions['admission'];

  constructor(options: RoomDocumentReplicaOptions) {
    const { self, stored, host, code, storedChanges = [] } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for a newer one.
    const wasRemoved = stored?.document.removed.includes(self) === true;
    super(options, wasRemoved ? null : stored, wasRemoved ? [] : storedChanges);
    this.#self = self;
    this.onLost((kind, by, message) => this.note(kind, by, message));
    this.#code = code;
    this.#host = host;
    this.#admission = options.admission;
  }

  protected override compare = compareDocumentVersions;
  protected override verify = verifyDocumentSignatures;

  protected override combine(version: RoomDocumentVersion): RoomDocumentVersion {
    return version;
  }

  /** Restores the activity if a version with fewer witnessed controls has won, as one with a new co-host list does. */
  protected override findMerge(
    { document: replaced, coHostList, signer }: RoomDocumentVersion,
    version: RoomDocumentVersion,
  ): DocumentChange | null {
    const { document } = version;
    const signers = listSigners(version);
    if (replaced.witnessed <= document.witnessed || !signers.includes(this.#self)) return null;
    // A dismissed co-host may have written any part of the replaced version.
    const isDismissed = (id: NodeId) =>
      !signers.includes(id) && document.admission.formerCoHosts.includes(id);
    if (!signers.includes(signer) || coHostList.coHosts.some(isDismissed)) return null;
    const { witnessed, groupWork, runs, speed, poll, lesson } = replaced;
    return { kind: 'restoreActivity', activity: { witnessed, groupWork, runs, speed, poll, lesson } };
  }

  protected override decode(from: NodeId, signed: SignedDocument): RoomDocumentVersion | null {
    const version = decodeDocumentVersion(signed, this.#code);
    if (isActivityTooLarge(version.document)) throw new InvalidDocumentVersionError('it is too large');
    const { host } = version.document;
    if (host === this.#host) return version;
    this.refuse(from, 'other-host', `a room document from another host, ${host}`);
    return null;
  }

  protected override sign(
    signer: Signer,
    base: RoomDocumentVersion,
    { document, coHosts, signRoomDocument, change, isWitnessed }: NextVersion,
    done: (version: RoomDocumentVersion | QuorateError | null) => void,
  ): void {
    // An appointment outranks other versions by its co-host list.
    const isRanked = isWitnessed && change.kind !== 'appoint';
    const witnessedStep = change.kind === 'reaffirm' ? change.kind : 'control';
    const step = changesAdmission(change) ? 'admission' : isRanked ? witnessedStep : null;
    const newest = this.#admission?.policy ?? base.policy;
    signRoomDocument(signer, base, { document, coHosts, step }, newest, (version) => {
      if (!version || step !== 'admission' || comparePolicies(version.policy, newest) > 0)
        return done(version);
      // The server would ignore these rules. Only a co-host can be outranked here.
      done(
        new QuorateError('conflict', 'The room has newer rules than this tab. Try again, or ask the host.'),
      );
    });
  }
}
