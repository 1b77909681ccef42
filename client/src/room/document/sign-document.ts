import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { maxCounter, type NodeId, nextCounterValue } from '@quorate/shared/core';
import { countHostAppointees, encodeCharter, encodePolicy, encodeValue } from '@quorate/shared/wire';
import type { RoomDocument } from './document.js';
import {
  decodeDocumentVersion,
  extractPolicy,
  type HostSignedCoHostList,
  InvalidDocumentVersionError,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
} from './signed.js';

type OnSigned = (version: RoomDocumentVersion | null) => void;

/** Signs a room's first version as its host. Calls `done` with null if signing fails. */
export function signFirstDocumentVersion(signer: Signer, document: RoomDocument, done: OnSigned): void {
  const charter = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signAll(signer, charter, document, done);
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
    coHosts.length === base.charter.coHosts.length &&
    coHosts.every((id, i) => id === base.charter.coHosts[i]);
  // A co-host can sign any version number. If numbers get too high, the host restarts them under a new
  // charter.
  const mustRenumber = document.version > maxCounter / 2 && signer.node === document.host;
  if (isSame && !mustRenumber) return signDocument(signer, base.charter, base.signed, document, done);
  const { appointments, ...charter } = base.charter;
  if (appointments && signer.node !== document.host) {
    const kept = appointments.filter((_, i) =>
      charter.coHosts
        .slice(0, countHostAppointees(base.charter) + i + 1)
        .every((id, at) => id === coHosts[at]),
    );
    return signAppointments(
      signer,
      base,
      { ...charter, coHosts: [...coHosts], appointments: kept },
      document,
      done,
    );
  }
  const version = nextCounterValue(base.charter.version);
  const first = mustRenumber ? { ...document, version: 1 } : document;
  const extension = document.groupWork?.includesHost && { appointments: [] };
  signAll(signer, { ...charter, ...extension, version, coHosts: [...coHosts] }, first, done);
}

type SignedCharter = Pick<SignedDocument, 'charter' | 'charterSignature'>;

/** Signs, as a co-host, each appointment that `charter` still lacks, and then the document. */
function signAppointments(
  signer: Signer,
  base: RoomDocumentVersion,
  charter: Required<HostSignedCoHostList>,
  document: RoomDocument,
  done: OnSigned,
): void {
  const count = countHostAppointees(base.charter) + charter.appointments.length;
  if (count >= charter.coHosts.length)
    return signDocument(signer, charter, { ...base.signed, charter: encodeValue(charter) }, document, done);
  signer.sign(encodeCharter(charter.code, charter, count + 1), (signature) => {
    if (signature === null) return done(null);
    const added = { key: bytesToHex(signer.publicKey), signature: bytesToHex(signature) };
    signAppointments(
      signer,
      base,
      { ...charter, appointments: [...charter.appointments, added] },
      document,
      done,
    );
  });
}

function signAll(
  signer: Signer,
  charter: HostSignedCoHostList,
  document: RoomDocument,
  done: OnSigned,
): void {
  const bytes = encodeValue(charter);
  signer.sign(encodeCharter(charter.code, charter), (signature) => {
    if (signature === null) return done(null);
    signDocument(signer, charter, { charter: bytes, charterSignature: signature.slice() }, document, done);
  });
}

function signDocument(
  signer: Signer,
  coHostList: HostSignedCoHostList,
  { charter, charterSignature }: SignedCharter,
  document: RoomDocument,
  done: OnSigned,
): void {
  const body = encodeValue({ charter: sha256(charter), document });
  const parts = { charter, charterSignature, body, key: signer.publicKey };
  signer.sign(encodePolicy(extractPolicy(parts, coHostList, document)), (signature) => {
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
