import type { NodeId } from '@quorate/protocols/core';
import type { RoomDocument } from '../document/document.js';
import type { SignedBody, SignedDocument } from '../document/signed.js';

/** What replication needs to know about a version of the room document or of a group's document. */
export type AnyVersion = {
  readonly signed: (SignedBody & Partial<SignedDocument>) | null;
  readonly document: Pick<RoomDocument, 'version' | 'changes'>;
  readonly signer: NodeId;
  readonly digest: string;
};
export type Signed<Version extends AnyVersion> = NonNullable<Version['signed']>;

/** The version that a replica holds. It only ever advances in the order of `compare`. */
export type VersionHolder<Version extends AnyVersion> = {
  current(): Version | null;
  /** Returns a positive number if `a` takes precedence over `b`. */
  compare(a: Version, b: Version): number;
  /** `mustBroadcast` is true if other tabs may not have received the version. */
  adopt(version: Version, mustBroadcast: boolean): void;
};
