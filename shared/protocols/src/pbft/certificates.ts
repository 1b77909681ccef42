import type { Epoch, NodeId } from '../core/index.js';
import type {
  PreparedCertificate,
  SignedCheckpoint,
  SignedViewChange,
  StableCheckpoint,
} from './messages.js';
import { getPrimaryForView, type ReplicaGroup } from './replica-group.js';

/**
 * Validates a prepared certificate, which must come from a view earlier than `before`. Returns the reason if
 * it is invalid, or null. Signatures are not checked here, because they were verified on receipt.
 */
export function validatePreparedCertificate(
  group: ReplicaGroup,
  { prePrepare, prepares }: PreparedCertificate,
  before: Epoch,
): string | null {
  const { view, sequence, digest } = prePrepare.body;
  if (view >= before) return 'certificate is not from an earlier view';
  const primary = getPrimaryForView(group, view);
  if (prePrepare.signer !== primary) return 'pre-prepare is not signed by the primary';
  const backups = new Set<NodeId>();
  for (const { signer, body } of prepares) {
    const isSame = body.view === view && body.sequence === sequence && body.digest === digest;
    if (!isSame) return 'prepare does not match the pre-prepare';
    if (signer === primary || !group.replicas.includes(signer)) return 'prepare is not signed by a backup';
    backups.add(signer);
  }
  return backups.size >= group.quorum - 1 ? null : 'too few prepares';
}

/**
 * Checks that at least `needed` distinct replicas have signed this checkpoint. Returns the reason if the
 * proof is invalid, or null. The initial checkpoint, at sequence number 0, needs no signatures.
 *
 * A quorum proves that the checkpoint is stable. f + 1 signatures prove that a correct replica has reached it
 * (section 4.3).
 */
export function validateCheckpointProof(
  group: ReplicaGroup,
  { sequence, digest, proof }: StableCheckpoint,
  interval: number,
  needed: number,
): string | null {
  if (sequence === 0)
    return proof.length === 0 && digest === '' ? null : 'initial checkpoint must have no digest or proof';
  if (sequence % interval !== 0) return 'sequence number is not a multiple of the checkpoint interval';
  const signers = new Set<NodeId>();
  for (const { signer, body } of proof) {
    if (body.sequence !== sequence || body.digest !== digest) return 'proof is for a different checkpoint';
    if (!group.replicas.includes(signer)) return 'proof is signed by a non-replica';
    signers.add(signer);
  }
  return signers.size >= needed ? null : 'too few checkpoints';
}

/**
 * Checks that a VIEW-CHANGE could have come from a correct replica. Returns the reason if it is invalid, or
 * null.
 */
export function validateViewChange(
  group: ReplicaGroup,
  { signer, body }: SignedViewChange,
  { interval, window }: { readonly interval: number; readonly window: number },
): string | null {
  const { view, stable, prepared } = body;
  if (!group.replicas.includes(signer)) return 'signer is not a replica';
  const fault = validateCheckpointProof(group, stable, interval, group.quorum);
  if (fault !== null) return fault;
  let last = stable.sequence;
  for (const certificate of prepared) {
    const { sequence } = certificate.prePrepare.body;
    if (sequence <= last || sequence > stable.sequence + window)
      return 'certificates are out of order or outside the window';
    last = sequence;
    const problem = validatePreparedCertificate(group, certificate, view);
    if (problem !== null) return problem;
  }
  return null;
}

/**
 * Looks for `needed` signed CHECKPOINT messages from distinct replicas that agree on the digest at
 * `sequence`. Returns them as a proof, or null if there are too few.
 */
export function findCheckpointProof(
  needed: number,
  statements: readonly SignedCheckpoint[],
  sequence: number,
): StableCheckpoint | null {
  const byDigest = new Map<string, SignedCheckpoint[]>();
  for (const statement of statements) {
    if (statement.body.sequence !== sequence) continue;
    const { digest } = statement.body;
    const same = byDigest.get(digest) ?? [];
    byDigest.set(digest, same);
    if (!same.some(({ signer }) => signer === statement.signer)) same.push(statement);
    if (same.length >= needed) return { sequence, digest, proof: same };
  }
  return null;
}
