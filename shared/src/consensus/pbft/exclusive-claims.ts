import * as v from 'valibot';
import { type ExclusiveClaim, type NodeId, type Signed, serverInstance } from '../../core/index.js';
import { createReplicaGroup, primaryOf } from './certificates.js';
import { newViewDigest } from './digests.js';
import type { CheckpointBody, NewViewBody, ProposalBody } from './messages.js';
import { checkpointBodySchema, newViewBodySchema, proposalBodySchema } from './schemas.js';

/**
 * Maps a signed statement to the claim that a correct replica makes at most once, for equivocation detection.
 * A replica signs one digest per view and sequence number (PRE-PREPARE, PREPARE), one digest per checkpoint,
 * and one NEW-VIEW per view, because it persists each before sending. A PREPARE also implies the primary's
 * PRE-PREPARE.
 *
 * Returns null for a VIEW-CHANGE, which may legitimately differ after a restart, and for a client request.
 */
export function exclusiveClaimOf(
  { signer, instance, statement, body }: Signed<unknown>,
  voters: readonly NodeId[],
): ExclusiveClaim | null {
  if (instance !== serverInstance || !voters.includes(signer)) return null;
  switch (statement) {
    case 'pre-prepare':
      return v.is(proposalBodySchema, body) ? prePrepareClaim(body) : null;
    case 'prepare':
      return v.is(proposalBodySchema, body) ? prepareClaim(body, voters) : null;
    case 'checkpoint':
      return v.is(checkpointBodySchema, body) ? checkpointClaim(body) : null;
    case 'new-view':
      return v.is(newViewBodySchema, body) ? newViewClaim(body) : null;
    default:
      return null;
  }
}

function prePrepareClaim({ view, sequence, digest }: ProposalBody): ExclusiveClaim {
  return { slot: `pre-prepare ${view}/${sequence}`, what: digest };
}

function prepareClaim(body: ProposalBody, voters: readonly NodeId[]): ExclusiveClaim {
  const { view, sequence, digest } = body;
  const basis = { signer: primaryOf(createReplicaGroup(voters), view), ...prePrepareClaim(body) };
  return { slot: `prepare ${view}/${sequence}`, what: digest, basis };
}

function checkpointClaim({ sequence, digest }: CheckpointBody): ExclusiveClaim {
  return { slot: `checkpoint ${sequence}`, what: digest };
}

function newViewClaim(body: NewViewBody): ExclusiveClaim {
  return { slot: `new-view ${body.view}`, what: newViewDigest(body) };
}
