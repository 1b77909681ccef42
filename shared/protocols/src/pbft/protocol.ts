import type { PermittedSenderTable, Protocol } from '../core/index.js';
import { type ClientState, pbftClient } from './client.js';
import { describePbftMessage, extractProposalsFromDiskWrites } from './describe.js';
import { manifest } from './manifest.js';
import { computeMaxSignaturesPerMessage, getSignedStatements, type PbftMessage } from './messages.js';
import type { PbftOptions } from './options.js';
import { pbftReplica } from './replica.js';
import { parseMessage } from './schemas.js';
import type { PbftState } from './state.js';

const senders: PermittedSenderTable<PbftMessage> = {
  request: 'participant',
  prePrepare: 'server',
  prepare: 'server',
  commit: 'server',
  commitReport: 'server',
  reply: 'server',
  checkpoint: 'server',
  viewChange: 'server',
  newView: 'server',
  batch: 'server',
  status: 'server',
  fetch: 'server',
  state: 'server',
};

/** The PBFT protocol definition that the runtime and the simulator use. */
export const pbft: Protocol<PbftState, ClientState, PbftMessage, PbftOptions> = {
  ...manifest,
  instances: {
    server: { ...manifest.instances.server, process: pbftReplica },
    client: { ...manifest.instances.client, process: pbftClient },
  },
  parseMessage,
  isSentOnRequest: (sent, { type }) => type === 'status' || (type === 'request' && sent.type === 'request'),
  senderOf: ({ type }) => senders[type],
  signed: {
    ...manifest.signed,
    statementsIn: getSignedStatements,
    maxStatements: computeMaxSignaturesPerMessage,
    provesSnapshots: true,
  },
  describe: describePbftMessage,
  proposalsIn: extractProposalsFromDiskWrites,
  // The view timeout must cover three phases.
  criticalTimeoutMs: ({ viewTimeoutMs }) => viewTimeoutMs / 3,
  faultModel: {
    ...manifest.faultModel,
    // A request needs three round trips, which must fit within the view timeout (section 4.4).
    links: ({ viewTimeoutMs, statusMs }) => ({
      roundTripMs: viewTimeoutMs / 6,
      heartbeatMs: statusMs,
      toleratesPartialConnectivity: true,
    }),
    smallLimits: { checkpointInterval: 16, window: 32 },
  },
  cost: {
    messagesPerCommand: (n) => (n - 1) * (2 * n + 1),
    delays: [4, 5],
    quietOptions: { statusMs: 5_000, viewTimeoutMs: 60_000, viewTimeoutMaxMs: 60_000 },
    batchingOptions: { oneEntryPerCommand: false, requestsPerBatchMax: 64 },
  },
};
