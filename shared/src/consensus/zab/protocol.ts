import type { Protocol, Senders } from '../../core/index.js';
import { type ClientState, clientSenders, leaderClient } from '../client/index.js';
import { describe } from './describe.js';
import { drawOptions } from './draw-options.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import type { Transaction } from './history.js';
import { ZabChecker } from './invariants.js';
import { parseMessage, type ZabMessage } from './messages.js';
import type { ZabOptions } from './options.js';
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
  ...facts,
  instances: {
    server: { ...facts.instances.server, process: zabServer },
    client: { ...facts.instances.client, process: leaderClient },
  },
  parseMessage,
  senderOf: ({ type }, { localReads }) => (localReads ? sendersWithObservers : senders)[type],
  forgery: { ...facts.forgery, ...forgery },
  describe,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const { zxid, command } = write.value as Transaction;
    return { index: write.index, reign: zxid.epoch, command };
  },
  bears: {
    links: ({ tickMs, syncLimit }) => ({
      roundTripMs: (tickMs * syncLimit) / 2,
      heartbeatMs: tickMs,
      halfLinks: true,
    }),
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (voters) => new ZabChecker(voters),
    provingNotes: ['epoch-promised'],
  },
};
