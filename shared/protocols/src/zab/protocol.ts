import {
  type ClientState,
  fifoClientProcess,
  isForwardedRequest,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import type { PermittedSenderTable, Protocol } from '../core/index.js';
import { describeZabMessage } from './describe.js';
import type { Transaction } from './history.js';
import { zabManifest } from './manifest.js';
import { parseMessage, type ZabMessage } from './messages.js';
import type { ZabOptions } from './options.js';
import type { ZabState } from './state.js';
import { zabServer } from './zab.js';

const senders: PermittedSenderTable<ZabMessage> = {
  ...permittedClientMessageSenders,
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

/** The ZAB protocol definition, as used by the runtime and the simulator. */
export const zab: Protocol<ZabState, ClientState, ZabMessage, ZabOptions> = {
  ...zabManifest,
  instances: {
    server: { ...zabManifest.instances.server, process: zabServer },
    client: { ...zabManifest.instances.client, process: fifoClientProcess },
  },
  parseMessage,
  isSentOnRequest: isForwardedRequest,
  senderOf: ({ type }) => senders[type],
  describe: describeZabMessage,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const { zxid, command } = write.value as Transaction;
    return { index: write.index, epoch: zxid.epoch, command };
  },
  valueIn: (message) => (message.type === 'propose' ? message.transactions.at(-1)?.command : undefined),
  criticalTimeoutMs: ({ tickMs, syncLimit }) => tickMs * syncLimit,
  faultModel: {
    links: ({ tickMs, syncLimit }) => ({
      roundTripMs: (tickMs * syncLimit) / 2,
      heartbeatMs: tickMs,
      toleratesPartialConnectivity: true,
    }),
    smallLimits: { snapshotEveryTransactions: 32, snapshotTrailingTransactions: 16 },
  },
  invariants: {
    ...zabManifest.invariants,
    hasFifoClientOrder: true,
    evidenceNotes: ['epoch-promised'],
  },
  cost: { messagesPerCommand: (n) => 2 * (n - 1), delays: [2, 4], quietOptions: { tickMs: 250 } },
};
