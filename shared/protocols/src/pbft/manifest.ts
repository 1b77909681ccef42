import * as v from 'valibot';
import {
  byzantineFaultsTolerated,
  byzantineQuorumSize,
  type NodeId,
  type ProtocolManifest,
  type Signed,
  type SignedClaim,
  serverInstanceName,
} from '../core/index.js';
import { computeNewViewDigest } from './digests.js';
import {
  type CheckpointBody,
  maxReplicas,
  type NewViewBody,
  type PbftMessage,
  type ProposalBody,
} from './messages.js';
import { limits, type PbftOptions, parseOptions, switchableRules } from './options.js';
import { createReplicaGroup, getPrimaryForView } from './replica-group.js';
import { checkpointBodySchema, newViewBodySchema, proposalBodySchema } from './statement-schemas.js';

/** PBFT's manifest: the metadata that the UI needs without loading the protocol's implementation. */
export const pbftManifest = {
  name: 'pbft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Three replicas tolerate no Byzantine node, which is also worth demonstrating.
    min: 3,
    max: maxReplicas,
    canChange: false,
  },
  limits,
  parseOptions,
  changeable: { rules: switchableRules, quorums: ['quorumSize'] },
  freeClusterOptions: () => ({ fastViewChanges: true, retryMinMs: 200, viewTimeoutMs: 400 }),
  byzantineStrategies: ['equivocating', 'forge-votes', 'colluding'],
  signed: { claimOf: extractPbftEquivocationClaim },
  faultModel: {
    // The remaining replicas must still form a quorum.
    maxCrashes: (voters, { quorumSize }) => voters - (quorumSize || byzantineQuorumSize(voters)),
    maxByzantineNodes: byzantineFaultsTolerated,
  },
  invariants: {},
} satisfies ProtocolManifest<PbftMessage, PbftOptions>;

/**
 * Returns the claim that a signed message makes, such as "sequence number 7 in view 5 has digest d". Two
 * conflicting claims from one signer prove equivocation.
 *
 * Returns null for a client request, and for a VIEW-CHANGE, which a correct replica may send with different
 * contents after a restart.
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
