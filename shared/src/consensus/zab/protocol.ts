import type { Protocol, Senders } from '../../core/index.js';
import { type ClientState, clientSenders, leaderClient } from '../client/index.js';
import { describe } from './describe.js';
import type { Transaction } from './history.js';
import { ZabChecker } from './invariants.js';
import { manifest } from './manifest.js';
import { parseMessage, type ZabMessage } from './messages.js';
import { mutator } from './mutator.js';
import type { ZabOptions } from './options.js';
import { sampleOptions } from './sample-options.js';
import type { ZabState } from './state.js';
import { zabServer } from './zab.js';

const senders: Senders<ZabMessage> = {
  ...clientSenders,
  notification: 'server',
  followerInfo: 'server',
  leaderInfo: 'server',
  ackEpoch: 'server',
  synchronize: 'server',
  snap: 'server',
  propose: 'server',
  newLeader: 'server',
  ack: 'server',
  commit: 'server',
  ping: 'server',
};

/** With local reads every participant is an observer. It finds and follows the leader, but never counts towards a quorum. */
const sendersWithObservers: Senders<ZabMessage> = {
  ...senders,
  notification: 'participant',
  followerInfo: 'participant',
  ackEpoch: 'participant',
  ack: 'participant',
};

/** The ZAB protocol definition, as used by the runtime and the simulator. */
export const zab: Protocol<ZabState, ClientState, ZabMessage, ZabOptions> = {
  ...manifest,
  instances: {
    server: { ...manifest.instances.server, process: zabServer },
    client: { ...manifest.instances.client, process: leaderClient },
  },
  parseMessage,
  senderOf: ({ type }, { localReads }) => (localReads ? sendersWithObservers : senders)[type],
  mutator: { ...manifest.mutator, ...mutator },
  describe,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const { zxid, command } = write.value as Transaction;
    return { index: write.index, epoch: zxid.epoch, command };
  },
  faultModel: {
    links: ({ tickMs, syncLimit }) => ({
      roundTripMs: (tickMs * syncLimit) / 2,
      heartbeatMs: tickMs,
      toleratesPartialConnectivity: true,
    }),
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (voters) => new ZabChecker(voters),
    evidenceNotes: ['epoch-promised'],
  },
};
