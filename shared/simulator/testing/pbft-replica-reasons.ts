import { isRuleDisabled, maxCounterJump } from '@quorate/protocols/core';
import { computeBatchDigest, nullRequestDigest } from '@quorate/protocols/pbft/digests.js';
import type { pbftRules } from '@quorate/protocols/pbft/rules.js';
import type { PbftState } from '@quorate/protocols/pbft/state.js';
import { isIgnored } from './client-reasons.js';
import type { ClientCode } from './pbft-client-reasons.js';
import {
  acceptedAt,
  addsVote,
  countVotes,
  findReportedDigest,
  is,
  isCommittedAt,
  isPrefix,
  isPreparedAt,
  knowsOutcome,
  listAskedViews,
  listVotes,
  notes,
  primaryOf,
  quorumOf,
  readMessage,
  type Step,
  sends,
  witnessesOf,
} from './pbft-steps.js';
import type { ReasonOracle } from './reasons.js';

type Mismatch = { readonly sequence: number; readonly digest: string; readonly accepted: string };

const hasViews = ({ view, ownView }: { view: number; ownView: number }, step: Step) =>
  view === readMessage(step).view && ownView === step.before.view;
const leads = (step: Step) => step.before.isActive && primaryOf(step, step.before.view) === step.before.self;
const isQueued = (state: PbftState, client: string, { message }: Step) =>
  is(message, 'request') &&
  client === message.request.signer &&
  state.waiting.some(
    ({ request }) => request.signer === client && request.body.number === message.request.body.number,
  );
const isAnswered = ({ before, message }: Step) =>
  is(message, 'request') && before.replies[message.request.signer]?.number === message.request.body.number;
const leaves = (view: number, step: Step) =>
  view === step.before.view + 1 && step.after.view >= view && sends(step, 'viewChange');
const timesOut = ({ event }: Step, timer: string) => event.type === 'timeout' && event.timer === timer;
const countAsking = ({ after }: Step, view: number) =>
  listAskedViews(after).filter((each) => each >= view).length;
const awaitsView = (view: number, step: Step) =>
  is(step.message, 'viewChange') &&
  view === readMessage(step).view &&
  view === step.after.view &&
  !step.after.isActive;
const refusesNewView = (view: number, step: Step) =>
  view === readMessage(step).view &&
  notes(step, 'new-view-refused') &&
  !(step.after.isActive && step.after.view === view);
const installs = ({ effects }: Step) => effects.some(({ type }) => type === 'installSnapshot');

function differs({ sequence, digest, accepted }: Mismatch, step: Step): boolean {
  const [message, own] = [readMessage(step), acceptedAt(step.before, sequence)];
  return (
    sequence === message.sequence &&
    message.view === own?.view &&
    message.digest !== own?.digest &&
    isPrefix(digest, message.digest) &&
    isPrefix(accepted, own?.digest) &&
    step.sent.length === 0
  );
}

/** Returns the vote that the delivered vote's sender had cast before for the same sequence number. */
function findEarlierVote(step: Step) {
  const { signer, sequence } = readMessage(step);
  return is(step.message, 'prepare', 'commit')
    ? listVotes(step.before, step.message.type, sequence).get(signer)
    : undefined;
}

function startsView(
  { view, count, proposals }: { view: number; count: number; proposals: number },
  step: Step,
) {
  const { isActive, newViewRecord: record } = step.after;
  return (
    isActive &&
    view === step.after.view &&
    (view > step.before.view || !step.before.isActive) &&
    count >= quorumOf(step) &&
    count === record?.viewChanges.length &&
    proposals === record.newView.body.prePrepares.length
  );
}

/** Returns whether `count` COMMITs or reports agree with the delivered one. A Byzantine node may report a number twice. */
function hasWitnesses(
  { sequence, count, isReport }: { sequence: number; count: number; isReport: boolean },
  step: Step,
): boolean {
  const { message, after, before, from } = step;
  if (isReport && is(message, 'commitReport')) {
    const others = Object.entries(before.slots[sequence]?.reports ?? {}).filter(([id]) => id !== from);
    return message.proposals.some(
      (each) =>
        each.sequence === sequence &&
        count === 1 + others.filter(([, { digest }]) => digest === each.digest).length,
    );
  }
  if (isReport || !is(message, 'commit') || message.view >= before.view) return false;
  const commits = [...listVotes(after, 'commit', sequence).values()];
  return (
    count === commits.filter(({ view, digest }) => view === message.view && digest === message.digest).length
  );
}

export const replicaOracle: Omit<ReasonOracle<typeof pbftRules, Step>, ClientCode> = {
  'in-view': ({ view, primary }, step) =>
    step.after.isActive && view === step.after.view && primary === primaryOf(step, view),
  'not-from-primary': ({ view, signer, primary }, step) =>
    view === readMessage(step).view &&
    signer === readMessage(step).signer &&
    primary === primaryOf(step, view) &&
    signer !== primary &&
    isIgnored(step),
  'old-view': (reason, step) =>
    hasViews(reason, step) &&
    reason.view < reason.ownView &&
    !sends(step, 'prepare') &&
    !sends(step, 'commit'),
  'future-view': (reason, step) =>
    is(step.message, 'prePrepare') &&
    hasViews(reason, step) &&
    reason.view > reason.ownView &&
    isIgnored(step),
  'early-pre-prepare': ({ view }, step) =>
    view === readMessage(step).view &&
    view === step.before.view + Number(step.before.isActive) &&
    step.after.early.at(-1)?.prePrepare.body.sequence === readMessage(step).sequence,
  'view-started': (reason, step) =>
    is(step.message, 'viewChange', 'newView') &&
    hasViews(reason, step) &&
    reason.view < reason.ownView + Number(step.before.isActive) &&
    isIgnored(step),
  'below-watermark': ({ sequence, low }, step) =>
    sequence === readMessage(step).sequence &&
    low === step.before.stable.sequence &&
    sequence <= low &&
    isIgnored(step),
  'above-watermark': ({ sequence, high }, step) =>
    sequence === readMessage(step).sequence &&
    high === step.before.stable.sequence + step.before.options.window &&
    sequence > high &&
    isIgnored(step),

  'request-queued': ({ client }, step) => leads(step) && isQueued(step.after, client, step),
  'request-relayed': ({ primary }, step) =>
    primary === primaryOf(step, step.before.view) &&
    isQueued(step.after, step.from ?? '', step) &&
    step.effects.some((each) => each.type === 'send' && each.to === primary && is(each.message, 'request')),
  'request-ordered': ({ client }, step) =>
    isQueued(step.after, client, step) &&
    !sends(step, 'request') &&
    Object.values(step.before.slots).some(
      ({ sequence, batch }) =>
        acceptedAt(step.before, sequence) && batch?.some(({ signer }) => signer === client),
    ),
  'request-kept': ({ client, isActive }, step) =>
    isQueued(step.after, client, step) &&
    isActive === step.before.isActive &&
    !leads(step) &&
    !(isActive && step.from === client) &&
    !sends(step, 'request'),

  proposed: ({ sequence, digest }, step) =>
    primaryOf(step, step.after.view) === step.after.self &&
    acceptedAt(step.before, sequence)?.view !== step.after.view &&
    step.sent.some(
      (each) =>
        is(each, 'prePrepare') &&
        each.prePrepare.body.sequence === sequence &&
        isPrefix(digest, computeBatchDigest(each.batch)),
    ),
  'pre-prepared': ({ sequence, digest }, step) =>
    acceptedAt(step.before, sequence)?.view !== step.after.view &&
    step.sent.some(
      (each) =>
        is(each, 'prepare') &&
        each.prepare.body.sequence === sequence &&
        isPrefix(digest, each.prepare.body.digest),
    ),
  'conflicting-pre-prepare': (reason, step) => is(step.message, 'prePrepare') && differs(reason, step),
  'wrong-digest': ({ sequence }, { message, after }) =>
    is(message, 'prePrepare') &&
    sequence === message.prePrepare.body.sequence &&
    computeBatchDigest(message.batch) !== message.prePrepare.body.digest &&
    !acceptedAt(after, sequence),
  'repeated-pre-prepare': ({ sequence }, step) =>
    is(step.message, 'prePrepare') &&
    acceptedAt(step.before, sequence)?.digest === readMessage(step).digest &&
    isIgnored(step),
  'prepare-mismatch': (reason, step) =>
    is(step.message, 'prepare') && differs(reason, step) && !addsVote(step, 'prepare'),
  'commit-mismatch': (reason, step) =>
    is(step.message, 'commit') && differs(reason, step) && !addsVote(step, 'commit'),
  'early-vote': ({ view, sequence }, step) =>
    is(step.message, 'prepare', 'commit') &&
    view === readMessage(step).view &&
    view >= step.before.view &&
    acceptedAt(step.before, sequence)?.view !== view &&
    listVotes(step.after, step.message.type, sequence).get(readMessage(step).signer)?.view === view,
  'repeated-vote': (_, step) =>
    findEarlierVote(step)?.digest === acceptedAt(step.before, readMessage(step).sequence)?.digest &&
    isIgnored(step),
  'superseded-vote': ({ view, laterView }, step) =>
    view === readMessage(step).view &&
    laterView === findEarlierVote(step)?.view &&
    laterView > view &&
    isIgnored(step),
  'few-prepares': ({ count, needed }, step) =>
    addsVote(step, 'prepare') &&
    count === countVotes(step.after, 'prepare', readMessage(step).sequence) &&
    needed === quorumOf(step) &&
    count < needed &&
    !sends(step, 'commit'),
  prepared: ({ sequence, digest, count }, step) =>
    !isPreparedAt(step.before, sequence) &&
    count === quorumOf(step) &&
    countVotes(step.after, 'prepare', sequence) >= count &&
    step.sent.some(
      (each) => is(each, 'commit') && each.sequence === sequence && isPrefix(digest, each.digest),
    ) !== isRuleDisabled(step.before, 'commit-phase'),
  'late-prepare': (_, step) =>
    addsVote(step, 'prepare') && isPreparedAt(step.before, readMessage(step).sequence),
  'prepare-from-primary': ({ view, primary }, step) =>
    is(step.message, 'prepare') &&
    view === readMessage(step).view &&
    primary === readMessage(step).signer &&
    primary === primaryOf(step, view) &&
    isIgnored(step),
  'not-prepared': (_, step) =>
    addsVote(step, 'commit') && !isPreparedAt(step.after, readMessage(step).sequence),
  'few-commits': ({ count, needed }, step) =>
    addsVote(step, 'commit') &&
    listVotes(step.after, 'commit', readMessage(step).sequence).get(step.after.self)?.view ===
      step.after.view &&
    count === countVotes(step.after, 'commit', readMessage(step).sequence) &&
    needed === quorumOf(step) &&
    count < needed,
  committed: ({ sequence, digest, count }, { before, after }) =>
    !isCommittedAt(before, sequence) &&
    isCommittedAt(after, sequence) &&
    count === countVotes(after, 'commit', sequence) &&
    isPrefix(digest, acceptedAt(after, sequence)?.digest),
  'commit-skipped': ({ sequence, digest }, { before, after }) =>
    isRuleDisabled(before, 'commit-phase') &&
    !isCommittedAt(before, sequence) &&
    isCommittedAt(after, sequence) &&
    isPrefix(digest, acceptedAt(after, sequence)?.digest),
  'late-commit': (_, step) =>
    addsVote(step, 'commit') && isCommittedAt(step.before, readMessage(step).sequence),
  executed: ({ sequence }, { before, after, effects }) =>
    sequence > before.lastSubmitted &&
    sequence === after.lastSubmitted &&
    effects.some(({ type }) => type === 'commit'),
  'earlier-first': ({ sequence, next }, { after }) =>
    isCommittedAt(after, sequence) && next === after.lastSubmitted + 1 && next < sequence,
  'reply-repeated': (_, step) =>
    isAnswered(step) && step.from === readMessage(step).signer && sends(step, 'reply'),
  'request-executed': ({ client }, step) =>
    isAnswered(step) && client === readMessage(step).signer && step.from !== client && isIgnored(step),
  'request-outdated': ({ client }, step) =>
    isIgnored(step) &&
    step.before.newest.some(
      (each) =>
        each.client === client &&
        is(step.message, 'request') &&
        client === step.message.request.signer &&
        each.number > step.message.request.body.number,
    ),

  'checkpoint-counted': ({ sequence, count, needed }, step) => {
    if (!is(step.message, 'checkpoint') || sequence <= step.before.stable.sequence) return false;
    const { checkpoints } = step.message;
    const all = [...Object.values(step.before.checkpoints).flat(), ...checkpoints].filter(
      ({ body }) => body.sequence === sequence,
    );
    // Only a replica's first statement for a sequence number counts.
    const first = all.filter((each) => all.find(({ signer }) => signer === each.signer) === each);
    const digest = first.at(-1)?.body.digest;
    return needed === quorumOf(step) && count === first.filter(({ body }) => body.digest === digest).length;
  },
  'checkpoint-proven': ({ sequence, needed }, step) =>
    is(step.message, 'checkpoint') &&
    needed === quorumOf(step) &&
    sequence > step.before.stable.sequence &&
    new Set(
      step.message.checkpoints.flatMap(({ signer, body }) => (body.sequence === sequence ? signer : [])),
    ).size >= needed,
  'checkpoint-stable': ({ sequence, count }, step) =>
    sequence > step.before.stable.sequence &&
    sequence <= step.after.stable.sequence &&
    count === quorumOf(step) &&
    step.after.slots[sequence] === undefined,
  'late-checkpoint': ({ low }, step) =>
    is(step.message, 'checkpoint') &&
    low === step.before.stable.sequence &&
    step.message.checkpoints.every(({ body }) => body.sequence <= low) &&
    isIgnored(step),
  'unusable-checkpoint': (_, step) => is(step.message, 'checkpoint') && isIgnored(step),
  'state-offered': ({ sequence }, { message, before, after, from = '' }) =>
    is(message, 'fetch') &&
    sequence === message.sequence &&
    (before.snapshot?.meta.sequence ?? 0) >= sequence &&
    (after.sending.includes(from) || after.fetchers.some(({ node }) => node === from)),
  'state-unavailable': ({ sequence }, step) =>
    is(step.message, 'fetch') &&
    sequence === step.message.sequence &&
    (step.before.snapshot?.meta.sequence ?? 0) < sequence &&
    isIgnored(step),
  'state-accepted': ({ sequence, needed }, step) =>
    is(step.message, 'state') &&
    sequence === step.message.checkpoint.sequence &&
    sequence > step.before.executed &&
    needed === witnessesOf(step) &&
    step.message.checkpoint.proof.length >= needed &&
    installs(step),
  'state-unproven': ({ sequence, needed }, step) =>
    is(step.message, 'state') &&
    sequence === step.message.checkpoint.sequence &&
    needed === witnessesOf(step) &&
    notes(step, 'state-refused') &&
    !installs(step),
  'state-unwanted': ({ sequence, isBusy }, step) => {
    const { installing, pendingSnapshot, executing, executed, stable } = step.before;
    return (
      is(step.message, 'state') &&
      isBusy === Boolean(installing ?? pendingSnapshot ?? executing[0]) &&
      (isBusy || sequence <= executed || sequence < stable.sequence) &&
      isIgnored(step)
    );
  },

  'request-not-executed': ({ view }, step) =>
    timesOut(step, 'view') && step.before.isActive && step.before.waiting.length > 0 && leaves(view, step),
  'view-change-invalid': ({ view, signer }, step) =>
    view === readMessage(step).view &&
    signer === readMessage(step).signer &&
    notes(step, 'view-change-refused') &&
    listAskedViews(step.after).join() === listAskedViews(step.before).join(),
  'few-view-changes': ({ view, count, needed }, step) =>
    awaitsView(view, step) &&
    count === countAsking(step, view) &&
    needed === quorumOf(step) &&
    count < needed,
  'few-usable-view-changes': ({ view, needed }, step) =>
    awaitsView(view, step) &&
    primaryOf(step, view) === step.after.self &&
    needed === quorumOf(step) &&
    countAsking(step, view) >= needed,
  'new-view-sent': (reason, step) =>
    startsView(reason, step) && primaryOf(step, reason.view) === step.after.self && sends(step, 'newView'),
  'new-view-accepted': (reason, step) =>
    startsView(reason, step) &&
    is(step.message, 'newView') &&
    readMessage(step).signer === primaryOf(step, reason.view),
  'new-view-unchecked': ({ view }, { after, message }) =>
    isRuleDisabled(after, 'check-new-view') &&
    is(message, 'newView') &&
    after.isActive &&
    after.view === view,
  'new-view-incomplete': ({ view, signer }, step) =>
    is(step.message, 'newView') &&
    view === readMessage(step).view &&
    step.message.newView.body.viewChanges.some(([each]) => each === signer) &&
    notes(step, 'new-view-incomplete') &&
    step.after.view === step.before.view,
  'new-view-unproven': ({ view, count, needed }, step) => {
    const signers = is(step.message, 'newView')
      ? step.message.newView.body.viewChanges.map(([each]) => each)
      : [];
    return (
      refusesNewView(view, step) &&
      count === new Set(signers).size &&
      needed === quorumOf(step) &&
      count < Math.max(needed, signers.length)
    );
  },
  'new-view-wrong': ({ view, sequence, digest, expected }, step) => {
    const given = is(step.message, 'newView') ? step.message.newView.body.prePrepares : [];
    return (
      refusesNewView(view, step) &&
      digest !== expected &&
      (expected === null || isPrefix(expected, findReportedDigest(step, sequence) ?? nullRequestDigest)) &&
      (digest === null ||
        given.some(({ body }) => body.sequence === sequence && isPrefix(digest, body.digest)))
    );
  },
  'new-view-refused': ({ view }, step) => refusesNewView(view - 1, step) && leaves(view, step),
  'batch-received': ({ digest }, { message }) =>
    is(message, 'batch', 'prePrepare') && isPrefix(digest, computeBatchDigest(message.batch)),
  'new-view-awaited': ({ view, count, primary }, step) =>
    awaitsView(view, step) &&
    count === countAsking(step, view) &&
    count >= quorumOf(step) &&
    primary === primaryOf(step, view) &&
    primary !== step.after.self &&
    step.after.timer === 'new-view',
  'no-new-view': ({ view }, step) => timesOut(step, 'view') && !step.before.isActive && leaves(view, step),
  'few-have-left': ({ ownView, count, needed }, step) =>
    is(step.message, 'viewChange') &&
    ownView === step.after.view &&
    ownView === step.before.view &&
    count === countAsking(step, ownView + 1) &&
    needed === witnessesOf(step) &&
    count > 0 &&
    count < needed,
  'others-left': ({ view, count }, step) =>
    view > step.before.view &&
    count >= witnessesOf(step) &&
    count === countAsking(step, view) - 1 &&
    step.sent.some((each) => is(each, 'viewChange') && each.viewChange.body.view === view),

  status: (_, { message, after, event, from = '' }) =>
    is(message, 'status') && after.lastStatusAnswered[from]?.at === event.now,
  'status-too-soon': (_, step) =>
    is(step.message, 'status') &&
    step.event.now - (step.before.lastStatusAnswered[step.from ?? '']?.at ?? Number.NaN) <
      step.before.options.statusMs &&
    isIgnored(step),
  'own-vote-unsaved': (_, step) => {
    const slot = step.after.slots[readMessage(step).sequence ?? 0];
    return addsVote(step, 'prepare')
      ? slot?.isAcceptedDurable === false
      : addsVote(step, 'commit') && slot?.isPreparedDurable === false;
  },
  'few-witnesses': ({ sequence, count, needed, isReport }, step) =>
    hasWitnesses({ sequence, count, isReport }, step) &&
    needed === (isReport ? witnessesOf(step) : quorumOf(step)) &&
    count < needed &&
    !knowsOutcome(step.after, sequence),
  learned: ({ sequence, digest, count, isReport }, step) =>
    hasWitnesses({ sequence, count, isReport }, step) &&
    count >= (isReport ? witnessesOf(step) : quorumOf(step)) &&
    !knowsOutcome(step.before, sequence) &&
    isPrefix(digest, step.after.slots[sequence]?.learned?.proposal.digest),
  'nothing-to-learn': (_, { message, before }) =>
    is(message, 'commit', 'commitReport') &&
    (is(message, 'commit') ? [message] : message.proposals).every(
      ({ sequence }) =>
        knowsOutcome(before, sequence) ||
        sequence <= before.stable.sequence ||
        sequence > before.stable.sequence + before.options.window,
    ),
  'batch-not-committed': ({ view }, step) => {
    const { stall, options } = step.before;
    return (
      timesOut(step, 'status') &&
      stall !== null &&
      step.event.now - stall.since >= options.viewTimeoutMaxMs &&
      !knowsOutcome(step.before, stall.proposal.sequence) &&
      leaves(view, step)
    );
  },
  'queue-full': ({ client }, step) =>
    client === readMessage(step).signer &&
    notes(step, 'request-refused') &&
    !isQueued(step.after, client, step),
  'not-permitted': (_, step) =>
    isIgnored(step) &&
    (is(step.message, 'reply', 'state') ||
      [step.from, readMessage(step).signer ?? step.from].some(
        (id) => id === step.before.self || !step.before.group.replicas.includes(id ?? ''),
      )),
  'own-message': (_, step) => readMessage(step).signer === step.before.self && isIgnored(step),
  'view-too-high': (reason, step) =>
    hasViews(reason, step) && reason.view - reason.ownView > maxCounterJump && isIgnored(step),
};
