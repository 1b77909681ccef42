import type { SlotKind } from '@quorate/shared/core';
import { list } from './names.en.js';
import { num } from './sentence.js';

/** Where a node may say one thing only, by the kinds of `slot`. `a` and `b` are its numbers. */
const places: { readonly [Kind in SlotKind]: (a: number, b: number) => string } = {
  'pre-prepare': (view, sequence) =>
    `what it proposes in view ${num(view)} at sequence number ${num(sequence)}`,
  prepare: (view, sequence) => `what it agrees with in view ${num(view)} at sequence number ${num(sequence)}`,
  checkpoint: (sequence) => `its state at sequence number ${num(sequence)}`,
  'new-view': (view) => `how view ${num(view)} begins`,
  entry: (term, index) => `entry ${num(index)} of term ${num(term)}`,
  vote: (term) => `its vote in term ${num(term)}`,
  broadcast: (_incarnation, sequence) => `the content of its broadcast ${num(sequence)}`,
  accept: (ballot) => `the value of ballot ${num(ballot)}`,
  accepted: (ballot) => `what it has accepted in ballot ${num(ballot)}`,
  value: (ballot, slot) => `slot ${num(slot)} in ballot ${num(ballot)}`,
  transaction: (epoch, counter) => `transaction ${num(counter)} of epoch ${num(epoch)}`,
  promise: (epoch) => `whom it has promised epoch ${num(epoch)}`,
};

/** Names for the fields of signed statements, where their own don't say it. */
const fields: { readonly [field: string]: string } = {
  '': 'content',
  sequence: 'sequence number',
  viewChanges: 'view-changes',
  prePrepare: 'pre-prepare',
  prePrepares: 'pre-prepares',
};

/** Nodes that have contradicted themselves, in English. */
export const evidenceEn = {
  title: 'Evidence',
  /** In one line. Without `names` nobody is to be named. */
  summaries: {
    signed: (names: readonly string[] | null, count: number) => {
      if (names !== null)
        return `${list(names.map((name) => `${name}’s`))} own signatures prove ${count === 1 ? 'a lie' : 'lies'}`;
      return count === 1
        ? 'Somebody’s own signatures prove a lie'
        : `${count} nodes’ own signatures prove lies`;
    },
    unsigned: (names: readonly string[] | null, count: number) => {
      if (names !== null) return `${list(names)} told others different things`;
      return count === 1
        ? 'Somebody told two nodes different things'
        : `${count} nodes told others different things`;
    },
  },
  showWho: 'Show who',
  show: 'Show',
  none: 'None in this run.',
  field: (name: string) => fields[name] ?? name,
  says: (name: string, place: string) => `${name} says two things: ${place}`,
  conflicting: (name: string, message: string, view: number, sequence: number) =>
    `${name} signed two conflicting ${message}s for sequence number ${num(sequence)} in view ${num(view)}.`,
  request: 'request',
  commands: (commands: readonly string[]) =>
    commands.length === 0 ? 'a null request' : commands.map((command) => `“${command}”`).join(', '),
  place: (kind: string, a: number, b: number) =>
    Object.hasOwn(places, kind) ? places[kind as SlotKind](a, b) : kind,
  statement: (which: number) => `Statement ${which}`,
  passedOn: (name: string) => `passed on by ${name}`,
  wasTold: (name: string) => `${name} was told`,
  signature: 'signature',
  signed: (name: string) => `Both signed by ${name}: anyone can verify it.`,
  unsigned: 'Unsigned: each is its receiver’s word, and provable by nobody.',
  foundBy: (name: string) => `Found by ${name}, checked by this tab.`,
  differs: 'differs',
  of: (at: number, all: number) => `${at} of ${all}`,
  earlier: 'Earlier evidence',
  later: 'Later evidence',
  save: 'Save',
  saveTitle: 'All evidence of this run as JSON; docs/evidence.md says how to check it',
};
