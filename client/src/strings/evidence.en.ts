import type { ClaimSlotKind } from '@quorate/shared/core';
import { joinNames } from '../ui/text/names.en.js';
import { formatNumber, pluralize } from '../ui/text/sentence.js';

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
  sequence: 'sequence number',
  viewChanges: 'VIEW-CHANGEs',
  prePrepare: 'PRE-PREPARE',
  prePrepares: 'PRE-PREPAREs',
};

/** English text for the evidence that a node has equivocated. */
export const evidenceEn = {
  title: 'Evidence',
  /** One-line summaries. `names` is null while the accused nodes must stay anonymous. */
  summaries: {
    signed: (names: readonly string[] | null, count: number) =>
      `Signatures prove that ${names === null ? (count === 1 ? 'a node' : `${count} nodes`) : joinNames(names)} ${pluralize(count, 'is', 'are')} Byzantine`,
    unsigned: (names: readonly string[] | null, count: number) =>
      `${names === null ? (count === 1 ? 'A node' : `${count} nodes`) : joinNames(names)} reportedly sent conflicting messages`,
  },
  showWho: 'Show who',
  show: 'Show',
  none: 'No evidence in this run.',
  field: (name: string) => fields[name] ?? name,
  equivocates: (name: string, place: string) => `Conflicting messages from ${name}: ${place}`,
  conflicting: (name: string, message: string, view: number, sequence: number) =>
    `${name} signed two conflicting ${message}s for sequence number ${formatNumber(sequence)} in view ${formatNumber(view)}.`,
  request: 'request',
  commands: (commands: readonly string[]) =>
    commands.length === 0 ? 'a null request' : commands.map((command) => `“${command}”`).join(', '),
  place: (kind: string, a: number, b: number) =>
    Object.hasOwn(places, kind) ? places[kind as ClaimSlotKind](a, b) : kind,
  statement: (which: number) => `Message ${which}`,
  passedOn: (name: string) => `forwarded by ${name}`,
  receivedBy: (name: string) => `${name} received`,
  signature: 'signature',
  signed: (name: string) => `${name} signed both, so any node can verify this.`,
  unsigned: 'Unsigned: these are only the receivers’ claims, and prove nothing.',
  foundBy: (name: string) => `Detected by ${name}, verified by this tab.`,
  differs: 'differs',
  of: (at: number, all: number) => `${at} of ${all}`,
  earlier: 'Previous evidence',
  later: 'Next evidence',
  save: 'Save',
  saveTitle: 'Saves this run’s evidence as JSON. docs/evidence.md explains how to verify it',
};
