import { type ClaimSlotKind, getOwn } from '@quorate/protocols/core';
import type { ManualChoice } from '@quorate/runtime/faults';
import { defineText } from '../../ui/text/language.js';
import { formatNumber } from '../../ui/text/sentence.js';

/**
 * Phrases that name the protocol step in which a node equivocated, such as "its PREPARE for sequence number 6
 * in view 0". The arguments are the numbers in the phrase.
 */
const places: { readonly [Kind in ClaimSlotKind]: (a: number, b: number) => string } = {
  'pre-prepare': (view, sequence) =>
    `its PRE-PREPARE for sequence number ${formatNumber(sequence)} in view ${formatNumber(view)}`,
  prepare: (view, sequence) =>
    `its PREPARE for sequence number ${formatNumber(sequence)} in view ${formatNumber(view)}`,
  checkpoint: (sequence) => `its checkpoint at sequence number ${formatNumber(sequence)}`,
  'new-view': (view) => `its NEW-VIEW for view ${formatNumber(view)}`,
  entry: (term, index) => `entry ${formatNumber(index)} of term ${formatNumber(term)}`,
  vote: (term) => `its vote in term ${formatNumber(term)}`,
  broadcast: (_incarnation, sequence) => `the content of its broadcast ${formatNumber(sequence)}`,
  accept: (ballot) => `the value of ballot ${formatNumber(ballot)}`,
  accepted: (ballot) => `the value it accepted in ballot ${formatNumber(ballot)}`,
  value: (ballot, slot) => `slot ${formatNumber(slot)} in ballot ${formatNumber(ballot)}`,
  transaction: (epoch, counter) => `transaction ${formatNumber(counter)} of epoch ${formatNumber(epoch)}`,
  promise: (epoch) => `its promise for epoch ${formatNumber(epoch)}`,
};

/** Readable labels for fields of signed messages, for the fields whose names are not self-explanatory. */
const fields: { readonly [field: string]: string } = {
  '': 'content',
  digest: 'request',
  sequence: 'sequence number',
  viewChanges: 'VIEW-CHANGEs',
  prePrepare: 'PRE-PREPARE',
  prePrepares: 'PRE-PREPAREs',
};

/** Text for Byzantine behaviours and the controls that enable and reveal them. */
export const byzantineText = defineText('byzantine', {
  keepSecret: 'Keep it secret',
  /** What equivocating does, by the node's role or the kind of protocol. */
  equivocation: {
    primary: 'Proposes the command to some backups, and another one to the rest.',
    backup: 'Sends some nodes a vote for the command, and the rest a vote for another one.',
    leader: 'Sends some followers the command, and the rest a different entry.',
    follower: 'Has no effect until this node leads. Then it sends conflicting entries.',
    decision: 'Proposes, or claims to accept, a different value for some nodes.',
    broadcast: 'Alters some of the copies that it sends or relays.',
  },
  /** The other descriptions under a broadcast protocol, which has no votes. */
  broadcasts: {
    silent: 'Sends and relays nothing.',
  } as { readonly [strategy: string]: string },
  choose: {
    own: 'Choose my messages',
    other: 'Choose its messages',
    text: 'You decide what each node gets, phase by phase.',
  },
  stop: 'Follow protocol',
  reveal: 'Reveal',
  setByHost: 'The host or a co-host made this node Byzantine. Only they can undo that.',
  unavailable: 'That is not available right now.',
  tabClosed: 'This node’s tab is closed. Reopen it first.',
});

/** Text for the evidence that a node has equivocated. */
export const evidenceText = defineText('evidence', {
  title: 'Evidence',
  staysPrimary: 'The backups replace a primary only when a request times out.',
  /** The button after the headline's reason. */
  proof: 'See the proof',
  showWho: 'Show who',
  show: 'Show',
  none: 'No evidence in this run.',
  field: (name: string) => getOwn(fields, name) ?? name,
  equivocates: (name: string, place: string) => `Conflicting messages from ${name}: ${place}`,
  conflicting: (name: string, message: string, view: number, sequence: number) =>
    `${name} signed two conflicting ${message}s for sequence number ${formatNumber(sequence)} in view ${formatNumber(view)}.`,
  place: (kind: string, a: number, b: number) =>
    Object.hasOwn(places, kind) ? places[kind as ClaimSlotKind](a, b) : kind,
  statement: (which: number) => `Message ${which}`,
  copyOf: (name: string) => `${name}’s copy`,
  receivedBy: (name: string) => `${name} received`,
  signature: 'signature',
  unknownRequest: 'another request',
  valid: 'valid',
  /** Stands for content of which the evidence holds only a digest. */
  version: (which: number) => `version ${which}`,
  signed: (name: string) => `${name} signed both, so any node can verify this.`,
  unsigned: 'Unsigned: these are only the receivers’ claims, and prove nothing.',
  foundBy: (name: string) => `Detected by ${name}, verified by this tab.`,
  differs: 'differs',
  of: (at: number, all: number) => `${at} of ${all}`,
  earlier: 'Previous evidence',
  later: 'Next evidence',
  save: 'Save',
  saveTitle: 'Saves this run’s evidence as JSON. docs/evidence.md explains how to verify it',
});

/** The paper's names for the messages, which are the same in every language. */
export const phaseNames: { readonly [Phase in ManualChoice['phase']]: string } = {
  ViewChange: 'VIEW-CHANGE',
  NewView: 'NEW-VIEW',
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
};

/** Text for playing a Byzantine node by hand. */
export const manualText = defineText('manualPlay', {
  nothing: 'nothing',
  byzantine: (names: string) => `Byzantine: ${names}`,
  picture: 'What each correct replica received',
  fromTo: 'From ↓ to →',
  executed: 'Executed',
});
