import * as v from 'valibot';
import { type NodeId, type Signed, type SignedClaim, serverInstanceName } from '../../core/index.js';
import { createReplicaGroup, getPrimaryForView } from './certificates.js';
import { computeNewViewDigest } from './digests.js';
import type { CheckpointBody, NewViewBody, ProposalBody } from './messages.js';
import { checkpointBodySchema, newViewBodySchema, proposalBodySchema } from './schemas.js';

/**
 * Returns what a signed message commits its signer to, so that two conflicting messages can be detected as
 * equivocation. A correct replica signs one digest per view and sequence number (PRE-PREPARE, PREPARE), one
 * digest per checkpoint, and one NEW-VIEW per view, because it persists each before sending. A PREPARE also
 * implies the primary's PRE-PREPARE.
 *
 * Returns null for a VIEW-CHANGE, which may legitimately differ after a restart, and for a client request.
 */
export function extractPbftEquivocationClaim(
  { signer, instance, statement, body }: Signed<unknown>,
  voters: readonly NodeId[],
): SignedClaim | null {
  if (instance !== serverInstanceName || !voters.includes(signer)) return null;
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

function prePrepareClaim({ view, sequence, digest }: ProposalBody): SignedClaim {
  return { slot: `pre-prepare ${view}/${sequence}`, what: digest };
}

function prepareClaim(body: ProposalBody, voters: readonly NodeId[]): SignedClaim {
  const { view, sequence, digest } = body;
  const basis = { signer: getPrimaryForView(createReplicaGroup(voters), view), ...prePrepareClaim(body) };
  return { slot: `prepare ${view}/${sequence}`, what: digest, basis };
}

function checkpointClaim({ sequence, digest }: CheckpointBody): SignedClaim {
  return { slot: `checkpoint ${sequence}`, what: digest };
}

function newViewClaim(body: NewViewBody): SignedClaim {
  return { slot: `new-view ${body.view}`, what: computeNewViewDigest(body) };
}
