import { summarizeNames } from '../ui/text/names.en.js';
import {
  type EventSentenceFormatters,
  formatCount,
  formatEventField,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
} from '../ui/text/sentence.js';

const viewChangeReasons: { readonly [reason: string]: string } = {
  'request-not-executed': 'a request timed out',
  'no-new-view': 'the previous view did not start in time',
  'others-left': 'enough other replicas have requested one',
  'lone-view-change': 'a replica left the view alone, and its replies are needed',
  'new-view-refused': 'the previous primary sent an invalid NEW-VIEW',
};

const carriedOver = (proposals: number): string =>
  proposals === 0 ? 'no proposals carried over' : `${formatCount(proposals, 'proposal')} carried over`;

/** English sentences for the explanatory notes that PBFT adds to the trace, keyed by the note's code. */
export const pbftNotesEn = {
  'view-change': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} requested a view change to view ${formatEventField(d, 'view')}: ${getReasonText(viewChangeReasons, d)}.`,
  'view-entered': (me, d, name) =>
    `${summarizeNames(getReportingNodeNames(me, d, name))} entered view ${formatEventField(d, 'view')}, with ${carriedOver(Number(d['prePrepares']))}.`,
  // These sentences do not name the primary, so that the class can work out which node is Byzantine.
  'conflicting-pre-prepare': (me, d) =>
    `${me} has two conflicting PRE-PREPAREs for sequence number ${formatEventField(d, 'sequence')}, both signed by the primary of view ${formatEventField(d, 'view')}.`,
  'wrong-digest': (me, d, name) =>
    `${me} rejected ${getNodeNameFromField(d, 'from', name)}’s proposal for sequence number ${formatEventField(d, 'sequence')}: the digest does not match the batch.`,
  'batch-missing': (me, d) =>
    `${me} has only the digest for sequence number ${formatEventField(d, 'sequence')} and requests the batch.`,
  'view-change-refused': (me, d, name) =>
    `${me} rejected ${getNodeNameFromField(d, 'from', name)}’s VIEW-CHANGE for view ${formatEventField(d, 'view')}: its certificates are invalid.`,
  'new-view-incomplete': (me, d, name) =>
    `${me} can’t verify ${getNodeNameFromField(d, 'from', name)}’s NEW-VIEW for view ${formatEventField(d, 'view')} yet: a VIEW-CHANGE is missing.`,
  'new-view-refused': (me, d) =>
    `${me} left view ${formatEventField(d, 'view')}: the primary’s NEW-VIEW contradicts the certificates.`,
  'checkpoint-stable': (me, d, name) =>
    `The checkpoint at sequence number ${formatEventField(d, 'sequence')} is stable on ${summarizeNames(getReportingNodeNames(me, d, name))}: a quorum has the same state.`,
  'state-diverged': (me, d) =>
    `${me}’s state at sequence number ${formatEventField(d, 'sequence')} differs from a quorum’s: more than f replicas are Byzantine.`,
  'state-requested': (me, d, name) =>
    `${me} is behind and requests the state at sequence number ${formatEventField(d, 'sequence')} from ${getNodeNameFromField(d, 'from', name)}.`,
  'state-sent': (me, d, name) =>
    `${me} sent the state at sequence number ${formatEventField(d, 'sequence')} to ${getNodeNameFromField(d, 'to', name)}.`,
  'state-refused': (me, d, name) =>
    `${me} rejected the state from ${getNodeNameFromField(d, 'from', name)}: it does not match the checkpoint’s proof.`,
  'request-refused': (me, d, name) =>
    `${me} rejected a request from ${getNodeNameFromField(d, 'client', name)}: too many are pending.`,
  'read-refused': (me, d, name) =>
    `${me} rejected a read from ${getNodeNameFromField(d, 'client', name)}: too many are pending.`,
} as const satisfies EventSentenceFormatters;
