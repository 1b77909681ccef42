import type { PermittedSenderTable, Protocol } from '../core/index.js';
import { type ClientState, pbftClient } from './client.js';
import { describePbftMessage, extractProposalsFromDiskWrites } from './describe.js';
import { pbftManifest } from './manifest.js';
import type { PbftMessage } from './messages.js';
import type { PbftOptions } from './options.js';
import { pbftReplica } from './replica.js';
import { parseMessage } from './schemas.js';
import { computeMaxSignaturesPerMessage, getSignedStatements } from './signed-statements.js';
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
  ...pbftManifest,
  instances: {
    server: { ...pbftManifest.instances.server, process: pbftReplica },
    client: { ...pbftManifest.instances.client, process: pbftClient },
  },
  parseMessage,
  isSentOnRequest: (sent, { type }) => type === 'status' || (type === 'request' && sent.type === 'request'),
  senderOf: ({ type }) => senders[type],
  signed: {
    ...pbftManifest.signed,
    statementsIn: getSignedStatements,
    maxStatements: computeMaxSignaturesPerMessage,
    provesSnapshots: true,
  },
  describe: describePbftMessage,
  proposalsIn: extractProposalsFromDiskWrites,
  // The view timeout must cover three phases.
  criticalTimeoutMs: ({ viewTimeoutMs }) => viewTimeoutMs / 3,
  faultModel: {
    ...pbftManifest.faultModel,
    // A request needs three round trips, which must fit within the view timeout (section 4.4).
    links: ({ viewTimeoutMs, statusMs }) => ({
      roundTripMs: viewTimeoutMs / 6,
      heartbeatMs: statusMs,
      toleratesPartialConnectivity: true,
    }),
  },
};
