import * as v from 'valibot';
import { type Exclusive, type NodeId, type Signed, serverInstance } from '../../core/index.js';
import { groupOf, primaryOf } from './certificates.js';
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
export function exclusive(
  { signer, instance, statement, body }: Signed<unknown>,
  voters: readonly NodeId[],
): Exclusive | null {
  if (instance !== serverInstance || !voters.includes(signer)) return null;
  switch (statement) {
    case 'pre-prepare':
      return v.is(proposalBodySchema, body) ? prePrepared(body) : null;
    case 'prepare':
      return v.is(proposalBodySchema, body) ? prepared(body, voters) : null;
    case 'checkpoint':
      return v.is(checkpointBodySchema, body) ? stated(body) : null;
    case 'new-view':
      return v.is(newViewBodySchema, body) ? begun(body) : null;
    default:
      return null;
  }
}

function prePrepared({ view, sequence, digest }: ProposalBody): Exclusive {
  return { slot: `pre-prepare ${view}/${sequence}`, what: digest };
}

function prepared(body: ProposalBody, voters: readonly NodeId[]): Exclusive {
  const { view, sequence, digest } = body;
  const rests = { signer: primaryOf(groupOf(voters), view), ...prePrepared(body) };
  return { slot: `prepare ${view}/${sequence}`, what: digest, rests };
}

function stated({ sequence, digest }: CheckpointBody): Exclusive {
  return { slot: `checkpoint ${sequence}`, what: digest };
}

function begun(body: NewViewBody): Exclusive {
  return { slot: `new-view ${body.view}`, what: newViewDigest(body) };
}
