import type { Epoch, NodeId } from '@quorate/protocols/core';
import { nullRequestDigest } from '@quorate/protocols/pbft/digests.js';
import type {
  PreparedCertificate,
  ProposalBody,
  SignedViewChange,
  StableCheckpoint,
} from '@quorate/protocols/pbft/messages.js';
import type { NewViewRecord } from '@quorate/protocols/pbft/state.js';

/**
 * The replica ids and quorum size that the invariant checker uses. The checker has its own validation code,
 * so that it does not share the replicas' bugs.
 */
export type InvariantCheckerReplicaGroup = { readonly replicas: readonly NodeId[]; readonly quorum: number };

/**
 * Checks a prepared certificate that a replica has accepted (section 4.2). Returns a description of the
 * problem, or null.
 */
export function checkCertificate(
  { replicas, quorum }: InvariantCheckerReplicaGroup,
  { prePrepare, prepares }: PreparedCertificate,
): string | null {
  const { view, sequence, digest } = prePrepare.body;
  const primary = replicas[view % replicas.length];
  if (prePrepare.signer !== primary)
    return `pre-prepared by ${prePrepare.signer}, but ${primary} is the primary`;
  const mismatched = prepares.find(
    ({ body }) => body.view !== view || body.sequence !== sequence || body.digest !== digest,
  );
  if (mismatched !== undefined) return `with a prepare from ${mismatched.signer} for a different proposal`;
  const backups = new Set(prepares.map(({ signer }) => signer));
  backups.delete(prePrepare.signer);
  for (const backup of backups) if (!replicas.includes(backup)) backups.delete(backup);
  return backups.size + 1 >= quorum ? null : `with statements from only ${backups.size + 1} replicas`;
}

/**
 * Checks that `needed` replicas (by default a quorum) have signed a checkpoint (section 4.3). Returns a
 * description of the problem, or null.
 */
export function checkCheckpointProof(
  { replicas, quorum }: InvariantCheckerReplicaGroup,
  { sequence, digest, proof }: StableCheckpoint,
  needed = quorum,
): string | null {
  if (sequence === 0) return null;
  const agreeing = proof.filter(({ body }) => body.sequence === sequence && body.digest === digest);
  const signers = new Set(agreeing.map(({ signer }) => signer).filter((signer) => replicas.includes(signer)));
  return signers.size >= needed ? null : `signed by only ${signers.size} replicas`;
}

/**
 * Checks a NEW-VIEW against the VIEW-CHANGE messages that it references (section 4.4). Returns a description
 * of the problem, or null.
 */
export function checkNewView(
  group: InvariantCheckerReplicaGroup,
  { newView, viewChanges }: NewViewRecord,
): string | null {
  const { view, prePrepares } = newView.body;
  const signers = new Set(viewChanges.map(({ signer }) => signer));
  if (signers.size < group.quorum) return `started with view changes from only ${signers.size} replicas`;
  for (const viewChange of viewChanges) {
    const reason = checkViewChange(group, viewChange, view);
    if (reason !== null) return `started with a view change from ${viewChange.signer} ${reason}`;
  }
  const given = new Map(prePrepares.map(({ body }) => [body.sequence, body]));
  const minS = Math.max(...viewChanges.map(({ body }) => body.stable.sequence));
  const certificates = viewChanges.flatMap(({ body }) => body.prepared);
  const maxS = Math.max(minS, ...certificates.map(({ prePrepare }) => prePrepare.body.sequence));
  if (given.size !== maxS - minS || prePrepares.length !== given.size)
    return `started with ${prePrepares.length} pre-prepares, but ${minS + 1} to ${maxS} are required`;
  for (let sequence = minS + 1; sequence <= maxS; sequence++) {
    const reason = checkRequiredPrePrepare(certificates, given.get(sequence), view, sequence);
    if (reason !== null) return reason;
  }
  return null;
}

function checkViewChange(
  group: InvariantCheckerReplicaGroup,
  { body }: SignedViewChange,
  view: Epoch,
): string | null {
  if (body.view !== view) return `for view ${body.view}`;
  const reason = checkCheckpointProof(group, body.stable);
  if (reason !== null) return `with a checkpoint ${reason}`;
  for (const certificate of body.prepared) {
    const error = checkCertificate(group, certificate);
    if (error !== null) return `with a certificate ${error}`;
    if (certificate.prePrepare.body.view >= view) return 'with a certificate of a later view';
  }
  return null;
}

function checkRequiredPrePrepare(
  certificates: readonly PreparedCertificate[],
  given: ProposalBody | undefined,
  view: Epoch,
  sequence: number,
): string | null {
  if (given === undefined || given.view !== view) return `started without a pre-prepare for ${sequence}`;
  const here = certificates.filter(({ prePrepare }) => prePrepare.body.sequence === sequence);
  const newest = Math.max(-1, ...here.map(({ prePrepare }) => prePrepare.body.view));
  const required = here
    .filter(({ prePrepare }) => prePrepare.body.view === newest)
    .map(({ prePrepare }) => prePrepare.body.digest);
  if (here.length === 0) required.push(nullRequestDigest);
  if (required.includes(given.digest)) return null;
  return `started with ${given.digest.slice(0, 8)} at ${sequence}, but ${required[0]?.slice(0, 8)} prepared in view ${newest}`;
}
