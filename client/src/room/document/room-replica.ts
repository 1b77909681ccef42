import type { NodeId } from '@quorate/shared/core';
import type { AppliedChange } from './apply-change.js';
import { DocumentReplica, type DocumentReplicaOptions } from './document-replica.js';
import {
  compareDocumentVersions,
  decodeDocumentVersion,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
  signNextDocumentVersion,
  verifyDocumentSignatures,
} from './signed.js';

export type RoomDocumentReplicaOptions = DocumentReplicaOptions & {
  readonly code: string;
  /**
   * A prefix of the host's id from the invite link. If null, this tab trusts the host that is named in the
   * first room document it receives.
   */
  readonly hostKey: string | null;
  /** The verified version that this tab loaded from disk, if any. */
  readonly stored: RoomDocumentVersion | null;
};

/** This tab's replica of the room document, which the host and co-hosts sign. */
export class RoomDocumentReplica extends DocumentReplica<RoomDocumentVersion> {
  readonly #code: string;
  /** A prefix of the trusted host's id. If null, the first host seen is trusted. */
  readonly #hostKey: string | null;
  #hasSeenOtherHost = false;

  constructor(options: RoomDocumentReplicaOptions) {
    const { self, stored, hostKey, code } = options;
    // A removed tab may have been readmitted since, so discard its version and wait for one from the same
    // host.
    const wasRemoved = stored?.document.removed.includes(self) === true;
    super(options, wasRemoved ? null : stored);
    this.#code = code;
    this.#hostKey = wasRemoved ? stored.document.host : hostKey;
  }

  /** True if the invite link named a host but the peers reached so far belong to another host's room. */
  get hasHostMismatch(): boolean {
    return this.#hasSeenOtherHost && this.version === null;
  }

  protected override compare = compareDocumentVersions;
  protected override verify = verifyDocumentSignatures;

  protected override combine(version: RoomDocumentVersion): RoomDocumentVersion {
    return version;
  }

  protected override decode(from: NodeId, signed: SignedDocument): RoomDocumentVersion | null {
    const version = decodeDocumentVersion(signed, this.#code);
    const { host } = version.document;
    const isTrusted =
      this.version === null
        ? this.#hostKey === null || host.startsWith(this.#hostKey)
        : host === this.version.document.host;
    if (isTrusted) return version;
    this.#hasSeenOtherHost = true;
    this.refuse(from, 'other-host', `a room document from another host, ${host}`);
    return null;
  }

  protected override sign(
    signer: Signer,
    base: RoomDocumentVersion,
    { document, coHosts }: AppliedChange,
    done: (version: RoomDocumentVersion | null) => void,
  ): void {
    signNextDocumentVersion(signer, base, document, coHosts, done);
  }
}
