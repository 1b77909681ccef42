import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { maxCounter, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { countHostAppointees, encodeCoHostList, encodePolicy } from '@quorate/runtime/wire';
import type { RoomDocument } from './document.js';
import {
  type CoHostList,
  decodeDocumentVersion,
  extractPolicy,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
} from './signed.js';

type OnSigned = (version: RoomDocumentVersion | null) => void;

/** Signs a room's first version as its host. Calls `done` with null if signing fails. */
export function signFirstDocumentVersion(signer: Signer, document: RoomDocument, done: OnSigned): void {
  const coHostList = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signAll(signer, coHostList, document, done);
}

/**
 * Signs the document version that follows `base`, and calls `done` with null if signing fails. Only the host
 * can change the part of `coHosts` that carries its signature.
 */
export function signNextDocumentVersion(
  signer: Signer,
  base: RoomDocumentVersion,
  document: RoomDocument,
  coHosts: readonly NodeId[],
  done: OnSigned,
): void {
  const isSame =
    coHosts.length === base.coHostList.coHosts.length &&
    coHosts.every((id, i) => id === base.coHostList.coHosts[i]);
  // A co-host can sign any version number. If numbers get too high, the host restarts them under a new
  // co-host list.
  const mustRenumber = document.version > maxCounter / 2 && signer.node === document.host;
  if (isSame && !mustRenumber) return signDocument(signer, base.coHostList, base.signed, document, done);
  const { appointments, ...coHostList } = base.coHostList;
  if (appointments && signer.node !== document.host) {
    const kept = appointments.filter((_, i) =>
      coHostList.coHosts
        .slice(0, countHostAppointees(base.coHostList) + i + 1)
        .every((id, at) => id === coHosts[at]),
    );
    return signAppointments(
      signer,
      base,
      { ...coHostList, coHosts: [...coHosts], appointments: kept },
      document,
      done,
    );
  }
  const version = nextCounterValue(base.coHostList.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  const extension = document.groupWork?.includesHost && { appointments: [] };
  signAll(signer, { ...coHostList, ...extension, version, coHosts: [...coHosts] }, first, done);
}

type SignedCoHostList = Pick<SignedDocument, 'coHostList' | 'coHostListSignature'>;

/** Signs, as a co-host, each appointment that `coHostList` still lacks, and then the document. */
function signAppointments(
  signer: Signer,
  base: RoomDocumentVersion,
  coHostList: Required<CoHostList>,
  document: RoomDocument,
  done: OnSigned,
): void {
  const count = countHostAppointees(base.coHostList) + coHostList.appointments.length;
  if (count >= coHostList.coHosts.length)
    return signDocument(
      signer,
      coHostList,
      { ...base.signed, coHostList: encodeValue(coHostList) },
      document,
      done,
    );
  signer.sign(encodeCoHostList(coHostList.code, coHostList, count + 1), (signature) => {
    if (signature === null) return done(null);
    const added = { key: bytesToHex(signer.publicKey), signature: bytesToHex(signature) };
    signAppointments(
      signer,
      base,
      { ...coHostList, appointments: [...coHostList.appointments, added] },
      document,
      done,
    );
  });
}

function signAll(signer: Signer, coHostList: CoHostList, document: RoomDocument, done: OnSigned): void {
  const bytes = encodeValue(coHostList);
  signer.sign(encodeCoHostList(coHostList.code, coHostList), (signature) => {
    if (signature === null) return done(null);
    signDocument(
      signer,
      coHostList,
      { coHostList: bytes, coHostListSignature: signature.slice() },
      document,
      done,
    );
  });
}

function signDocument(
  signer: Signer,
  decoded: CoHostList,
  { coHostList, coHostListSignature }: SignedCoHostList,
  document: RoomDocument,
  done: OnSigned,
): void {
  const body = encodeValue({ coHostList: sha256(coHostList), document });
  const parts = { coHostList, coHostListSignature, body, key: signer.publicKey };
  signer.sign(encodePolicy(extractPolicy(parts, decoded, document)), (signature) => {
    if (signature === null) return done(null);
    done(decodeOwnVersion({ ...parts, signature: signature.slice() }, document.code));
  });
}

/**
 * Decodes a room document that this tab has just signed. If it is invalid, returns null instead of throwing,
 * because an exception would block all later changes.
 */
function decodeOwnVersion(signed: SignedDocument, code: string): RoomDocumentVersion | null {
  try {
    return decodeDocumentVersion(signed, code);
  } catch (error) {
    if (!(error instanceof InvalidDocumentVersionError)) throw error;
    console.warn(`The changed room document is invalid: ${error.message}`);
    return null;
  }
}
