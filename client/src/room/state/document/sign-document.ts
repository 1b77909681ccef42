import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { maxCounter, type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { countHostAppointees, encodeCoHostList, encodePolicy, type RoomPolicy } from '@quorate/runtime/wire';
import type { RoomDocument } from './document.js';
import {
  type CoHostList,
  decodeDocumentVersion,
  decodeOrWarn,
  extractPolicy,
  isListExtensible,
  type RoomDocumentVersion,
  type SignedDocument,
  type Signer,
} from './signed.js';

type OnSigned = (version: RoomDocumentVersion | null) => void;

/** Signs a room's first version as its host. Calls `done` with null if signing fails. */
export function signFirstDocumentVersion(signer: Signer, document: RoomDocument, done: OnSigned): void {
  const coHostList = { code: document.code, version: 1, key: signer.publicKey, coHosts: [] };
  signWithList(signer, coHostList, document, done);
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
  const { coHostList: list, signed } = base;
  const { appointments } = list;
  const isHost = signer.node === document.host;
  if (coHosts.join() === list.coHosts.join() && !(isHost && isInflated(document.version)))
    return signDocument(signer, list, signed.coHostListSignature, document, done);
  if (isHost || !appointments)
    return signUnderNewList(signer, base, document, coHosts, list.version + 1, done);
  // An appointment covers the list up to its co-host, so this co-host signs all that follow a difference.
  const first = countHostAppointees(list);
  const appoint = (made: typeof appointments): void => {
    const next = { ...list, coHosts: [...coHosts], appointments: made };
    const count = first + made.length;
    if (count >= coHosts.length)
      return signDocument(signer, next, signed.coHostListSignature, document, done);
    signer.sign(encodeCoHostList(list.code, next, count + 1), (signature) => {
      if (signature === null) return done(null);
      appoint([...made, { key: bytesToHex(signer.publicKey), signature: bytesToHex(signature) }]);
    });
  };
  const isUnchanged = (count: number) => list.coHosts.slice(0, count).every((id, at) => id === coHosts[at]);
  appoint(appointments.filter((_, i) => isUnchanged(first + i + 1)));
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
  const list = { code, version, key, coHosts: [...coHosts], ...extension };
  signWithList(signer, list, { ...document, ...counters }, done);
}

function signWithList(signer: Signer, list: CoHostList, document: RoomDocument, done: OnSigned): void {
  signer.sign(encodeCoHostList(list.code, list), (signature) =>
    signature === null ? done(null) : signDocument(signer, list, signature.slice(), document, done),
  );
}

function signDocument(
  signer: Signer,
  list: CoHostList,
  coHostListSignature: SignedDocument['coHostListSignature'],
  document: RoomDocument,
  done: OnSigned,
): void {
  const coHostList = encodeValue(list);
  const body = encodeValue({ coHostList: sha256(coHostList), document });
  const parts = { coHostList, coHostListSignature, body, key: signer.publicKey };
  signer.sign(encodePolicy(extractPolicy(parts, list, document)), (signature) => {
    if (signature === null) return done(null);
    const signed = { ...parts, signature: signature.slice() };
    // An exception would block all later changes.
    done(decodeOrWarn('The changed room document', () => decodeDocumentVersion(signed, document.code)));
  });
}
