import type { NodeId } from '@quorate/shared/core';
import type { AppliedChange } from './apply-change.js';
import type { Authoring } from './authoring.js';
import { DocumentReplica, type DocumentReplicaOptions } from './document-replica.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
  verifyDocumentSignatures,
} from './signed.js';

export type RoomDocumentReplicaOptions = DocumentReplicaOptions & {
  readonly code: string;
  /** The host whose room has admitted this tab. */
  readonly host: NodeId;
  /** The verified version that this tab loaded from disk, if any. */
  readonly stored: RoomDocumentVersion | null;
};

/** This tab's replica of the room document, which the host and co-hosts sign. */
export class RoomDocumentReplica extends DocumentReplica<RoomDocumentVersion> {
  readonly #code: string;
  readonly #host: NodeId;

  constructor(options: RoomDocumentReplicaOptions) {
    const { self, stored, host, code } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for a newer one.
    const wasRemoved = stored?.document.removed.includes(self) === true;
    super(options, wasRemoved ? null : stored);
    this.#code = code;
    this.#host = host;
  }

  protected override compare = compareDocumentVersions;
  protected override verify = verifyDocumentSignatures;

  protected override combine(version: RoomDocumentVersion): RoomDocumentVersion {
    return version;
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
    { document, coHosts, signRoomDocument }: AppliedChange & Authoring,
    done: (version: RoomDocumentVersion | null) => void,
  ): void {
    signRoomDocument(signer, base, document, coHosts, done);
  }
}
