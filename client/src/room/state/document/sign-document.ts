import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { maxCounter, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { countHostAppointees, encodeCoHostList, encodePolicy, type RoomPolicy } from '@quorate/runtime/wire';
import type { RoomDocument } from './document.js';
import {
  type CoHostList,
  decodeDocumentVersion,
  extractPolicy,
  InvalidDocumentVersionError,
  isListExtensible,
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
 * How much a change adds to the version number. A witnessed one outranks the changes that a tab has made alone, and a
 * control outranks those who have only reaffirmed an older version.
 */
const versionSteps = { reaffirm: 100, control: 10_000, admission: 20_000 } as const;

/** What determines the rank of a version: the kind of its change, unless it is an ordinary one. */
export type VersionStep = keyof typeof versionSteps | null;

/**
 * Numbers and signs the version that follows `base`. `newest` is the highest policy that this tab has seen.
 *
 * A witness can keep a proposal that its author never adopted, and present it at any time. A change of the admission
 * rules therefore takes a greater step than any proposal. The host takes that step in the number of the co-host list,
 * which also outranks whatever a co-host has signed.
 */
export function signRoomDocument(
  signer: Signer,
  base: RoomDocumentVersion,
  { document, coHosts, step }: { document: RoomDocument; coHosts: readonly NodeId[]; step: VersionStep },
  newest: RoomPolicy,
  done: OnSigned,
): void {
  if (step === null) return signNextDocumentVersion(signer, base, document, coHosts, done);
  if (step === 'admission' && signer.node === document.host) {
    const number = Math.max(base.coHostList.version, newest.coHostList.version) + 2;
    return signUnderNewList(signer, base, document, coHosts, number, done);
  }
  const previous = Math.max(base.document.version, step === 'admission' ? newest.version : 0);
  const version = Math.min(previous + versionSteps[step], maxCounter);
  const witnessed = step === 'control' ? nextCounterValue(document.witnessed) : document.witnessed;
  signNextDocumentVersion(signer, base, { ...document, version, witnessed }, coHosts, done);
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
  const isHost = signer.node === document.host;
  if (coHosts.join() === base.coHostList.coHosts.join() && !(isHost && isInflated(document.version)))
    return signDocument(signer, base.coHostList, base.signed, document, done);
  const { appointments, ...coHostList } = base.coHostList;
  if (isHost || !appointments)
    return signUnderNewList(signer, base, document, coHosts, coHostList.version + 1, done);
  const kept = appointments.filter((_, i) =>
    coHostList.coHosts
      .slice(0, countHostAppointees(base.coHostList) + i + 1)
      .every((id, at) => id === coHosts[at]),
  );
  signAppointments(
    signer,
    base,
    { ...coHostList, coHosts: [...coHosts], appointments: kept },
    document,
    done,
  );
}

/** Returns whether a counter is higher than correct tabs ever count. A co-host can sign any number. */
export function isInflated(counter: number): boolean {
  return counter > maxCounter / 2;
}

/** Signs a co-host list with this number as the host, and then the document. Inflated counters start again. */
function signUnderNewList(
  signer: Signer,
  base: RoomDocumentVersion,
  document: RoomDocument,
  coHosts: readonly NodeId[],
  version: number,
  done: OnSigned,
): void {
  const { code, key } = base.coHostList;
  const extension = isListExtensible({ ...base, document }) && { appointments: [] };
  const counters = {
    version: isInflated(document.version) ? 1 : document.version,
    witnessed: isInflated(document.witnessed) ? 0 : document.witnessed,
  };
  signAll(
    signer,
    { code, version, key, coHosts: [...coHosts], ...extension },
    { ...document, ...counters },
    done,
  );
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
