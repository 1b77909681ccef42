import {
  defineSentences,
  formatEventField,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';
import { formatCount } from '../../ui/text/sentence.js';
import { createInvariantTexts } from '../common/invariant-text.js';
import type { ConsensusText } from '../protocol-text.js';

const viewChangeReasons: { readonly [reason: string]: string } = {
  'request-not-executed': 'a request timed out',
  'batch-not-committed': 'an accepted batch did not commit in time',
  'no-new-view': 'the previous view did not start in time',
  'others-left': 'enough other replicas have requested one',
  'new-view-refused': 'the previous primary sent an invalid NEW-VIEW',
};

const carriedOver = (proposals: number): string =>
  proposals === 0 ? 'no proposals carried over' : `${formatCount(proposals, 'proposal')} carried over`;

/** Text for PBFT. */
export const pbftText = defineText('pbft', {
  name: 'PBFT',
  description: 'a replicated log that tolerates f Byzantine nodes among 3f + 1',
  survives: 'Survives liars, if fewer than a third',
  indices: { appliedIndex: 'commands executed' },
  roles: {
    primary: 'primary',
    backup: 'backup',
    'view-change': 'view change',
  },
  messageNames: {
    PrePrepare: 'PRE-PREPARE',
    Prepare: 'PREPARE',
    Commit: 'COMMIT',
    ViewChange: 'VIEW-CHANGE',
    NewView: 'NEW-VIEW',
    Request: 'Request',
    Reply: 'Reply',
    Checkpoint: 'Checkpoint',
    Status: 'Status',
    Fetch: 'Fetch',
    State: 'State',
    Batch: 'Batch',
    CommitReport: 'CommitReport',
  },
  timers: {
    view: 'view change timer',
    status: 'status timer',
    fetch: 'state fetch',
  },
  /** Labels for PBFT's state fields in the inspector. `values` has labels for the values of some fields. */
  fields: {
    f: 'tolerated faults (f)',
    quorum: 'quorum',
    lowWatermark: 'stable checkpoint',
    highWatermark: 'high watermark',
    stableDigest: 'checkpoint digest',
    executed: 'executed up to',
    committed: 'committed up to',
    waiting: 'pending requests',
    viewTimer: 'view timer waits for',
    fetching: 'fetching state at',
  },
  fieldValues: {
    viewTimer: { none: 'nothing', request: 'a request to be executed', 'new-view': 'the new view' },
  },
  wording: {
    leader: 'primary',
    staleLeader: 'stale primary',
    epoch: 'view',
    pauseAtVote: 'a VIEW-CHANGE is counted',
    epochLabel: (epoch) => `view ${epoch}`,
    groupLeader: (name, view) => `Primary ${name}, ${view}`,
    groupNoLeader: (view) => `No primary, ${view}`,
    pauseAtLead: 'a new view starts',
  },
  invariants: createInvariantTexts({
    'one-prepared': 'At most one request is prepared per number',
    'executed-in-order': 'Executed in order',
    'one-primary-per-view': 'One primary per view',
    'view-monotonic': 'Views never decrease',
  }),
  events: defineSentences({
    'role:primary': (me, d) => `${me} is the primary of view ${formatEventField(d, 'epoch')}.`,
    'role:backup': (_, d, name) =>
      `${summarizeNames(getNodeNamesFromField(d, 'nodes', name))}: ${name(formatEventField(d, 'leader'))} is the primary of view ${formatEventField(d, 'epoch')}.`,
    'slot:pre-prepared': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} accepted the PRE-PREPARE of ${formatEventField(d, 'request')} for sequence number ${formatEventField(d, 'sequence')}.`,
    'slot:prepared': (me, d, name) =>
      `Sequence number ${formatEventField(d, 'sequence')} is prepared on ${summarizeNames(getReportingNodeNames(me, d, name))}: a quorum of ${formatEventField(d, 'quorum')} agrees on ${formatEventField(d, 'request')}.`,
    'slot:executed': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} committed and executed sequence number ${formatEventField(d, 'sequence')}.`,
    'slot:learned': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} learned from other replicas that sequence number ${formatEventField(d, 'sequence')} is committed, and executed it.`,
    'note:view-change': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} requested a view change to view ${formatEventField(d, 'view')}: ${getReasonText(viewChangeReasons, d)}.`,
    'note:view-entered': (me, d, name) =>
      `${summarizeNames(getReportingNodeNames(me, d, name))} entered view ${formatEventField(d, 'view')}, with ${carriedOver(Number(d['prePrepares']))}.`,
    // These sentences do not name the primary, so that the class can work out which node is Byzantine.
    'note:conflicting-pre-prepare': (me, d) =>
      `${me} has two conflicting PRE-PREPAREs for sequence number ${formatEventField(d, 'sequence')}, both signed by the primary of view ${formatEventField(d, 'view')}.`,
    'note:wrong-digest': (me, d, name) =>
      `${me} rejected ${getNodeNameFromField(d, 'from', name)}’s proposal for sequence number ${formatEventField(d, 'sequence')}: the digest does not match the batch.`,
    'note:batch-missing': (me, d) =>
      `${me} has only the digest for sequence number ${formatEventField(d, 'sequence')} and requests the batch.`,
    'note:view-change-refused': (me, d, name) =>
      `${me} rejected ${getNodeNameFromField(d, 'from', name)}’s VIEW-CHANGE for view ${formatEventField(d, 'view')}: its certificates are invalid.`,
    'note:new-view-incomplete': (me, d, name) =>
      `${me} can’t verify ${getNodeNameFromField(d, 'from', name)}’s NEW-VIEW for view ${formatEventField(d, 'view')} yet: a VIEW-CHANGE is missing.`,
    'note:new-view-refused': (me, d) =>
      `${me} left view ${formatEventField(d, 'view')}: the primary’s NEW-VIEW contradicts the certificates.`,
    'note:checkpoint-stable': (me, d, name) =>
      `The checkpoint at sequence number ${formatEventField(d, 'sequence')} is stable on ${summarizeNames(getReportingNodeNames(me, d, name))}: a quorum has the same state.`,
    'note:state-diverged': (me, d) =>
      `${me}’s state at sequence number ${formatEventField(d, 'sequence')} differs from a quorum’s: more than f replicas are faulty, or a rule is changed.`,
    'note:state-requested': (me, d, name) =>
      `${me} is behind and requests the state at sequence number ${formatEventField(d, 'sequence')} from ${getNodeNameFromField(d, 'from', name)}.`,
    'note:state-sent': (me, d, name) =>
      `${me} sent the state at sequence number ${formatEventField(d, 'sequence')} to ${getNodeNameFromField(d, 'to', name)}.`,
    'note:state-refused': (me, d, name) =>
      `${me} rejected the state from ${getNodeNameFromField(d, 'from', name)}: it does not match the checkpoint’s proof.`,
    'note:request-queued': (me, d, name) =>
      `${me} queued a request from ${getNodeNameFromField(d, 'client', name)}.`,
    'note:request-refused': (me, d, name) =>
      `${me} rejected a request from ${getNodeNameFromField(d, 'client', name)}: too many are pending.`,
  }),
} satisfies ConsensusText);
