import type { zabRules } from '@quorate/protocols/zab/rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';
import type { LogRulesText } from '../common/log/rule-book.js';

export type Tally = { readonly count: number; readonly needed: number };
export type History = { readonly epoch: number; readonly zxid: string };
export type Histories = History & {
  readonly me: string;
  readonly node: string;
  readonly ownEpoch: number;
  readonly ownZxid: string;
};

/** The last zxid of a history without transactions. */
const empty = '(0, 0)';

function describeEnd(last: string): string {
  return last === empty ? 'is empty' : `ends at zxid ${last}`;
}

function describeHistory({ epoch, zxid }: History): string {
  return `current epoch ${epoch}, last zxid ${zxid}`;
}

function compareHistories({ me, node, epoch, zxid, ownEpoch, ownZxid }: Histories): string {
  if (epoch !== ownEpoch)
    return `${node}’s current epoch is ${epoch}, and ${me}’s is ${ownEpoch}. That counts before any zxid.`;
  if (zxid === ownZxid) return `Their histories are equally recent (${describeHistory({ epoch, zxid })}).`;
  return `Both have current epoch ${epoch}. ${node}’s history ${describeEnd(zxid)}, and ${me}’s ${describeEnd(ownZxid)}.`;
}

/** Returns a count against the quorum, as in “1 vote, counting its own. A quorum is 2.” */
function tally({ count, needed }: Tally, noun: string): string {
  return `${formatCount(count, noun)}, counting its own. A quorum is ${needed}.`;
}

function countNodes({ count, needed }: Tally): string {
  return `${formatCount(count, 'node')}, counting itself. A quorum is ${needed}.`;
}

const ignore = (me: string, from: string, what = 'message'): string => `${me} ignored ${from}’s ${what}.`;
const startElection = (me: string): string => `${me} started an election.`;
const giveUp = (me: string): string => `${me} gave up leading, and started an election.`;

export const zabReasonsText = defineText<LogRulesText<typeof zabRules>['reasons']>('zabReasons', {
  'own-promise-unsaved': ({ me, epoch }) => ({
    did: `${me} waits for its disk before it counts promises.`,
    because: `Its own promise of epoch ${epoch} is not saved yet.`,
  }),
  'still-looking': ({ me, from }) => ({
    did: ignore(me, from),
    because: `${me} is in an election, so it neither leads nor follows anyone.`,
  }),
  'not-my-leader': ({ me, from, leader }) => ({
    did: ignore(me, from),
    because: `${me} follows ${leader}, and acts only on that node’s messages.`,
  }),
  'other-epoch': ({ me, from, epoch, ownEpoch }) => ({
    did: ignore(me, from),
    because: `It belongs to epoch ${epoch}, but ${me} ${ownEpoch === 0 ? 'has not settled on an epoch since its last election' : `is in epoch ${ownEpoch}`}.`,
  }),
  'wrong-role': ({ me, from, isLeader }) => ({
    did: ignore(me, from),
    because: isLeader
      ? `It is meant for a follower, and ${me} leads.`
      : `It is meant for a leader, and ${me} is a follower.`,
  }),
  started: ({ me }) => ({
    did: startElection(me),
    because: `${me} has just started, and knows of no leader.`,
  }),
  'leader-silent': ({ me, leader }) => ({
    did: startElection(me),
    because: `Its timeout passed without a message from its leader ${leader}, election messages aside.`,
  }),
  'leader-gone': ({ me, leader }) => ({
    did: startElection(me),
    because: `Its link to its leader ${leader} has closed.`,
  }),
  'leader-looking': ({ me, from, round, ownRound }) => ({
    did: `${me} stopped following ${from}, and joined the election.`,
    because: `${from} is looking for a leader itself, in round ${round}. The last round that ${me} knew of was ${ownRound}.`,
  }),
  'no-quorum': (values) => ({
    did: giveUp(values.me),
    because: `It is in recent contact with only ${countNodes(values)}`,
  }),
  'discovery-stalled': ({ me }) => ({
    did: giveUp(me),
    because: 'Its timeout passed before it had a quorum’s promises.',
  }),
  voted: (values) => ({
    did: `${values.me} voted for ${values.node}.`,
    because:
      values.epoch === values.ownEpoch && values.zxid === values.ownZxid
        ? `${compareHistories(values)} Among such candidates, ${values.node} has the highest id.`
        : `${values.node}’s history is more recent. ${compareHistories(values)}`,
  }),
  'voted-for-self': (values) => ({
    did: `${values.me} voted for itself.`,
    because: `It knows of a quorum in which no history is more recent than its own (${describeHistory(values)}), and of no better candidate.`,
  }),
  'vote-kept': (values) => ({
    did: `${values.me} kept its vote for ${values.node}.`,
    because: `No candidate in two-way contact with ${values.me} beats ${values.node} (${describeHistory(values)}).`,
  }),
  'no-candidate': ({ me, from }) => ({
    did: `${me} noted ${from}’s history, and has not voted yet.`,
    because: `${me} can’t be a candidate yet, and has two-way contact with no candidate that it could follow.`,
  }),
  'too-few-votes': (values) => ({
    did: `${values.me} keeps waiting for votes.`,
    because: `It has only ${tally(values, 'vote')}`,
  }),
  'awaiting-better-candidate': (values) => ({
    did: `${values.me} has enough votes, but waits briefly for a better candidate.`,
    because: `Some connected node has not voted for it. It has ${tally(values, 'vote')}`,
  }),
  elected: (values) => ({
    did: `${values.me} became the prospective leader.`,
    because: `It has ${tally(values, 'vote')}`,
  }),
  'leadership-announced': ({ me, from }) => ({
    did: `${me} invited ${from} to follow it.`,
    because: `${from} was looking for a leader, and ${me} has already been elected.`,
  }),
  'leader-found': ({ me, from }) => ({
    did: `${me} ended its election, and asks to follow ${from}.`,
    because: `${from} says that it has been elected.`,
  }),
  'election-over': ({ me, from, leader }) => ({
    did: ignore(me, from, 'election message'),
    because: leader === me ? `${me} has been elected itself.` : `${me} already follows ${leader}.`,
  }),
  'older-round': ({ me, from, round, ownRound }) => ({
    did: `${me} did not count ${from}’s message, and answered with its own round.`,
    because: `The message is from election round ${round}, but ${me} is already in round ${ownRound}.`,
  }),
  'sender-disconnected': ({ me, from }) => ({
    did: ignore(me, from, 'election message'),
    because: `${me} has no open link to ${from}.`,
  }),
  'candidate-gone': ({ me, node }) => ({
    did: `${me} started a new election round.`,
    because: `It had voted for ${node}, and its link to that node has closed.`,
  }),
  'round-expired': ({ me, node }) => ({
    did: `${me} started a new election round.`,
    because:
      node === me
        ? 'It had voted for itself, and did not win in time.'
        : `It had voted for ${node}, and has received nothing from that node for too long.`,
  }),
  'first-epoch': ({ me, leader }) => ({
    did: `${me} promised epoch 1 to ${leader === me ? 'itself' : leader} without an election.`,
    because: `${me} had no promised epoch on its disk, and ${leader} is the cluster’s first node.`,
  }),
  'winner-predicted': (values) => ({
    did: `${values.me} chose ${values.node === values.me ? 'itself' : values.node} as the prospective leader, without counting votes.`,
    because: `${values.me} and its connected nodes make a quorum, and all have reported. ${values.node} ranks first (${describeHistory(values)}).`,
  }),
  'too-few-followers': (values) => ({
    did: `${values.me} waits for more followers before it chooses an epoch.`,
    because: `It knows the last promised epoch of only ${countNodes(values)}`,
  }),
  'epoch-proposed': (values) => ({
    did: `${values.me} proposed epoch ${values.epoch}.`,
    because: `That is one above the highest epoch promised by ${countNodes(values)}`,
  }),
  'later-epoch': ({ me, from, epoch, promised }) => ({
    did: giveUp(me),
    because: `${from} has promised epoch ${promised}, which is higher than ${me}’s epoch ${epoch}.`,
  }),
  'epoch-promised': ({ me, from, epoch, promised }) => ({
    did: `${me} promised epoch ${epoch} to ${from}.`,
    because:
      promised === 0
        ? `${me} had not promised any epoch before.`
        : `${epoch} is higher than ${promised}, the last epoch that ${me} had promised.`,
  }),
  'promise-repeated': ({ me, from, epoch }) => ({
    did: `${me} repeated its promise to ${from}.`,
    because: `${me} has already promised epoch ${epoch} to this same leader.`,
  }),
  'joined-without-promise': ({ me, from, epoch }) => ({
    did: `${me} reported its history to ${from}, but gave no promise.`,
    because: `${me} has already accepted epoch ${epoch}, and not from ${from}. It can follow only if others give ${from} a quorum.`,
  }),
  'epoch-refused': ({ me, from, epoch, promised }) => ({
    did: `${me} rejected ${from}’s epoch ${epoch}.`,
    because: `${me} has already promised the higher epoch ${promised}.`,
  }),
  'older-proposal': ({ me, from, epoch, promised }) => ({
    did: ignore(me, from, 'proposal'),
    because: `${from} sent it in epoch ${epoch}, but ${me} has promised the higher epoch ${promised}.`,
  }),
  'older-epoch-unchecked': ({ me, from, epoch, promised }) => ({
    did: `${me} accepted ${from}’s message from the older epoch ${epoch}.`,
    because: `${me} has promised epoch ${promised}, but the rule that rejects older epochs is switched off.`,
  }),
  'too-few-promises': (values) => ({
    did: `${values.me} keeps waiting for promises.`,
    because: `For epoch ${values.epoch}, it can use only ${tally(values, 'promise')}`,
  }),
  'not-a-promise': ({ me, from, epoch }) => ({
    did: `${me} did not count ${from}’s answer as a promise.`,
    because: `${from} had already accepted epoch ${epoch}, and not from ${me}.`,
  }),
  'quorum-promised': (values) => ({
    did: `${values.me} started to synchronize the followers with its history.`,
    because: `For epoch ${values.epoch}, it has ${tally(values, 'promise')} None of these nodes has a more recent history.`,
  }),
  'quorum-unreachable': (values) => ({
    did: giveUp(values.me),
    because: `Too few connected nodes can still promise it epoch ${values.epoch}. It has ${tally(values, 'promise')}`,
  }),
  'follower-ahead': (values) => ({
    did: `${values.me} did not count ${values.node} towards its quorum.`,
    because: `${values.node}’s history is more recent. ${compareHistories(values)}`,
  }),
  'behind-followers': (values) => ({
    did: giveUp(values.me),
    because: `It can’t get a quorum without a node that is ahead of it. ${compareHistories(values)}`,
  }),
  'history-unchecked': (values) => ({
    did: `${values.me} starts the epoch from its own history, although ${values.node}’s is more recent.`,
    because: `The rule against that is switched off. ${compareHistories(values)}`,
  }),
  'vote-unchecked': (values) => ({
    did: `${values.me} voted for ${values.node === values.me ? 'itself' : values.node} without comparing histories.`,
    because: `That rule is switched off, so the candidate with the highest id wins.${values.node === values.me ? '' : ` ${compareHistories(values)}`}`,
  }),
  'diff-sent': ({ me, from, last, lacks }) => ({
    did: `${me} told ${from} to keep its history (DIFF).`,
    because: `${from}’s history ${describeEnd(last)}, and has nothing that ${me}’s lacks. It is missing ${lacks === 0 ? 'nothing' : formatCount(lacks, 'transaction')}.`,
  }),
  'trunc-sent': ({ me, from, last, keep }) => ({
    did: `${me} sent ${from} TRUNC, to delete its transactions${keep === empty ? '' : ` after zxid ${keep}`}.`,
    because: `${from}’s history ends at zxid ${last}, which is not in ${me}’s history.`,
  }),
  'snap-sent': ({ me, from, last, compacted }) => ({
    did: `${me} sent ${from} its snapshot (SNAP).`,
    because: `${from}’s history ${describeEnd(last)}, and ${me} has the transactions up to ${compacted} only as a snapshot.`,
  }),
  'history-kept': ({ me, from, last }) => ({
    did: `${me} kept its history, and is ready for ${from}’s transactions.`,
    because: `${me}’s history ${describeEnd(last)}, and has nothing that ${from}’s lacks (DIFF).`,
  }),
  'history-truncated': ({ me, from, last, keep }) => ({
    did: `${me} deleted its transactions${keep === empty ? '' : ` after zxid ${keep}`}.`,
    because: `Its history ended at zxid ${last}, but its leader ${from} does not have those transactions (TRUNC).`,
  }),
  'snapshot-accepted': ({ me, from, last, zxid }) => ({
    did: `${me} replaces its history with ${from}’s snapshot.`,
    because: `The snapshot reaches zxid ${zxid}, and ${me}’s history ${describeEnd(last)}.`,
  }),
  'already-synchronizing': ({ me, from }) => ({
    did: ignore(me, from),
    because: `${from} has already told ${me} what to keep, so this is a repeat or a late copy.`,
  }),
  'history-changed': ({ me, from, last, reported }) => ({
    did: ignore(me, from),
    because: `It is for a history that ${describeEnd(reported)}, but ${me}’s history now ${describeEnd(last)}.`,
  }),
  'history-diverged': ({ me, from, keep }) => ({
    did: `${me} can’t synchronize with ${from}.`,
    because: `${from} asks it to keep everything up to zxid ${keep}, but ${me} does not have that transaction there. That takes a disabled rule, a lost disk, a changed rule or a Byzantine node.`,
  }),
  'committed-transaction-kept': ({ me, from, keep }) => ({
    did: `${me} refused to delete a committed transaction for ${from}.`,
    because: `${from} asks it to keep only its history up to zxid ${keep}. ZAB cannot repair this: it takes a lost disk, a changed rule or a Byzantine node.`,
  }),
  'not-synchronized': ({ me, from }) => ({
    did: `${me} did not act on ${from}’s message.`,
    because: `${me} is still waiting for DIFF, TRUNC or SNAP, so its history may differ from ${from}’s.`,
  }),
  'history-incomplete': ({ me, from, index, ownIndex }) => ({
    did: `${me} did not adopt ${from}’s epoch yet.`,
    because: `The epoch starts with ${formatCount(index, 'transaction')}, and ${me} has ${ownIndex === 0 ? 'none' : `only ${ownIndex}`} of them.`,
  }),
  'epoch-adopted': ({ me, from, epoch, index }) => ({
    did: `${me} made epoch ${epoch} its current epoch, and acknowledges NEWLEADER.`,
    because:
      index === 0
        ? `${from}’s epoch starts with an empty history, so ${me} lacks nothing.`
        : `${me} has the whole history with which ${from}’s epoch starts: ${formatCount(index, 'transaction')}.`,
  }),
  'already-adopted': ({ me, epoch }) => ({
    did: `${me} confirmed that it follows in epoch ${epoch}.`,
    because: `${me} has synchronized in this epoch before, so it has the epoch’s starting history.`,
  }),
  'too-few-synchronized': (values) => ({
    did: `${values.me} counted ${values.from} as synchronized, but can’t lead yet.`,
    because: `Epoch ${values.epoch} and its history are known to be on disk at only ${formatCount(values.count, 'node')}. A quorum is ${values.needed}.`,
  }),
  established: ({ me, epoch, count, needed }) => ({
    did: `${me} became the leader of epoch ${epoch}.`,
    because: `${formatCount(count, 'node has', 'nodes have')} saved the epoch and its starting history. A quorum is ${needed}.`,
  }),
  'proposal-stored': ({ me, from, zxid, last }) => ({
    did: `${me} stored ${from}’s proposal up to zxid ${zxid}, and acknowledges it.`,
    because:
      last === empty
        ? `It starts at the beginning of the history, and ${me}’s was empty.`
        : `It continues without a gap after zxid ${last}, where ${me}’s history ended.`,
  }),
  'proposal-known': ({ me, from, last }) => ({
    did: `${me} answered ${from}’s proposal, and stored nothing.`,
    because: `${me}’s history already fills those positions. It ends at zxid ${last}.`,
  }),
  'proposal-gap': ({ me, from, missing, last }) => ({
    did: ignore(me, from, 'proposal'),
    because: `${me}’s history ${describeEnd(last)}, and lacks ${formatCount(missing, 'transaction')} that must come first.`,
  }),
  'zxid-out-of-order': ({ me, from, last }) => ({
    did: ignore(me, from, 'proposal'),
    because: `Its zxids skip a number, go backwards or name a future epoch. ${me}’s history ${describeEnd(last)}.`,
  }),
  'too-few-acks': ({ me, from, zxid, count, needed }) => ({
    did: `${me} counted ${from}’s ACK for zxid ${zxid}, but can’t commit it yet.`,
    because: `${me} knows of only ${formatCount(count, 'copy', 'copies')} on disk. A quorum is ${needed}.`,
  }),
  committed: ({ me, zxid, count, needed }) => ({
    did: `${me} committed up to zxid ${zxid}.`,
    because: `${formatCount(count, 'node has', 'nodes have')} it on disk. A quorum is ${needed}.`,
  }),
  'nothing-new': ({ me, from }) => ({
    did: `${me} noted ${from}’s ACK, and has nothing to commit because of it.`,
    because: 'Everything that it acknowledges is already committed.',
  }),
  'ack-not-counted': ({ me, from, epoch }) => ({
    did: `${me} noted ${from}’s progress, but does not count it towards a quorum yet.`,
    because: `${from} has yet to confirm that it has epoch ${epoch} and its history on disk.`,
  }),
  'commit-learned': ({ me, from, zxid }) => ({
    did: `${me} delivers the transactions up to zxid ${zxid}.`,
    because: `Its leader ${from} has committed them, and ${me} has them all.`,
  }),
  'commit-known': ({ me, from }) => ({
    did: `${me} had nothing to do for ${from}’s COMMIT.`,
    because: `${me} already knows that those transactions are committed.`,
  }),
  'commit-ahead': ({ me, from, missing }) => ({
    did: `${me} can’t deliver anything for ${from}’s COMMIT yet.`,
    because: `${me} has not received ${missing === 1 ? 'the last transaction' : `the last ${missing} transactions`} that it covers.`,
  }),
  'epoch-offered': ({ me, from, epoch }) => ({
    did: `${me} sent ${from} its epoch ${epoch}.`,
    because: `${me} has already chosen that epoch, and ${from} has reported no higher promise.`,
  }),
  'follower-unknown': ({ me, from }) => ({
    did: `${me} treated ${from}’s message as a new request to follow.`,
    because: `${me} has no record of ${from} as a follower, as happens after their link breaks.`,
  }),
  'follower-joined': ({ me, from, epoch }) => ({
    did: `${me} counts ${from}’s ACKs from now on.`,
    because: `${from} has saved epoch ${epoch} and its starting history.`,
  }),
  ping: ({ me, from }) => ({
    did: `${me} answered the heartbeat, and restarted its timeout.`,
    because: `The heartbeat shows that the leader ${from} is still there.`,
  }),
  'snapshot-in-transit': ({ me, from }) => ({
    did: `${me} sent ${from} nothing new.`,
    because: `A snapshot is still on its way to ${from}.`,
  }),
  'snapshot-stale': ({ me, from, index, commitIndex }) => ({
    did: `${me} did not install ${from}’s snapshot.`,
    because: `It covers ${formatCount(index, 'transaction')}, and ${me} has already committed ${commitIndex}.`,
  }),
  'busy-with-snapshot': ({ me }) => ({
    did: `${me} carries on with its snapshot, and changes nothing else.`,
    because: `${me} must first finish installing or saving that snapshot.`,
  }),
  'writes-too-early': ({ me, count }) => ({
    did: `${me} asked the client to send ${formatCount(count, 'write')} again.`,
    because: `${me} has not proposed an earlier write of the same client, which ${pluralize(count, 'it', 'they')} must follow.`,
  }),
  'epoch-implausible': ({ me, from, epoch, promised }) => ({
    did: `${me} rejected ${from}’s epoch.`,
    because: `${epoch} is implausibly far ahead of ${promised}, the last epoch that ${me} promised.`,
  }),
  'no-epoch-left': ({ me }) => ({
    did: `${me} can’t propose a new epoch.`,
    because: `${me} has already promised the highest possible one.`,
  }),
  'epoch-not-reached': ({ me, from }) => ({
    did: `${me} did not act on ${from}’s message.`,
    because: 'It refers to an epoch that has not started, so no correct node can have sent it.',
  }),
  'ack-beyond-history': ({ me, from, index, ownIndex }) => ({
    did: `${me} did not count ${from}’s ACK.`,
    because: `It acknowledges ${formatCount(index, 'transaction')}, but ${me} has only ${ownIndex}.`,
  }),
});
