import { bestEffortMutants } from './broadcast/best-effort.js';
import { gossipMutants } from './broadcast/gossip.js';
import { reliableMutants } from './broadcast/reliable.js';
import { detectorMutants } from './detector.js';
import { multiPaxosMutants } from './multi-paxos.js';
import type { BaseMutant, ListedMutant, Mutant, MutantList } from './mutant.js';
import { paxosMutants } from './paxos.js';
import { agreementMutants, pbftClientMutants } from './pbft/agreement.js';
import { byzantineMutants } from './pbft/byzantine.js';
import { catchUpMutants, checkpointMutants } from './pbft/checkpoints.js';
import { durabilityMutants } from './pbft/durability.js';
import { viewChangeMutants } from './pbft/views.js';
import { raftClientMutants } from './raft/clients.js';
import { electionMutants } from './raft/elections.js';
import { membershipMutants } from './raft/membership.js';
import { commitmentMutants, replicationMutants, snapshotMutants } from './raft/replication.js';
import { runtimeMutants } from './raft/runtime.js';
import { zabMutants } from './zab.js';

/** The mutant lists of the protocols that have mutants. */
const lists: readonly MutantList[] = [
  {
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
  },
  zabMutants,
  {
    protocol: 'pbft',
    mutants: [
      ...agreementMutants,
      ...durabilityMutants,
      ...viewChangeMutants,
      ...catchUpMutants,
      ...checkpointMutants,
      ...pbftClientMutants,
      ...byzantineMutants,
    ],
  },
  paxosMutants,
  multiPaxosMutants,
  bestEffortMutants,
  reliableMutants,
  gossipMutants,
  detectorMutants,
];

/** Returns the mutants of a protocol. Throws a `RangeError` if it has none. */
export function getMutants(protocol: string): readonly Mutant[] {
  const list = lists.find((each) => each.protocol === protocol);
  if (list === undefined) throw new RangeError(`${protocol} has no mutants.`);
  return list.mutants;
}

export function listProtocolsWithMutants(): readonly string[] {
  return lists.map(({ protocol }) => protocol);
}

/** Returns the mutants of every protocol and of the failure detector, followed by the given ones of the room. */
export function listMutants(roomMutants: readonly BaseMutant[]): readonly ListedMutant[] {
  return [...lists, { protocol: 'room', mutants: roomMutants }].flatMap(({ protocol: set, mutants }) =>
    mutants.map((mutant) => ({ ...mutant, set, id: `${set}/${mutant.name}` })),
  );
}
