import type { MutantList } from '../mutant.js';
import { raftClientMutants } from './clients.js';
import { commitmentMutants } from './commitment.js';
import { electionMutants } from './elections.js';
import { membershipMutants } from './membership.js';
import { replicationMutants } from './replication.js';
import { runtimeMutants } from './runtime.js';
import { snapshotMutants } from './snapshots.js';

/** The mutants of Raft and of the runtime under Raft, each of which breaks one rule. */
export const raftMutants: MutantList = {
  protocol: 'raft',
  mutants: [
    ...electionMutants,
    ...replicationMutants,
    ...commitmentMutants,
    ...snapshotMutants,
    ...raftClientMutants,
    ...membershipMutants,
    ...runtimeMutants,
  ],
};
