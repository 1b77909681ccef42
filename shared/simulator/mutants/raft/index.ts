import type { MutantList } from '../mutant.js';
import { raftClientMutants } from './clients.js';
import { electionMutants } from './elections.js';
import { membershipMutants } from './membership.js';
import { commitmentMutants, replicationMutants, snapshotMutants } from './replication.js';
import { runtimeMutants } from './runtime.js';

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
