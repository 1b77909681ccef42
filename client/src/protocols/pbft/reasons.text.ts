import type { pbftRules } from '@quorate/protocols/pbft/rules.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount, pluralize } from '../../ui/text/sentence.js';
import type { RulesText } from '../rule-book.js';

export type Mismatch = {
  readonly me: string;
  readonly sequence: number;
  readonly digest: string;
  readonly accepted: string;
};

function compareRequests({ me, sequence, digest, accepted }: Mismatch): string {
  return `It names ${digest} for sequence number ${sequence}, but ${me} has accepted ${accepted} for that number.`;
}

function countPrepares(count: number): string {
  return `the PRE-PREPARE and ${formatCount(count - 1, 'matching PREPARE')}`;
}

function countWitnesses(count: number, isReport: boolean): string {
  return isReport
    ? `${formatCount(count, 'replica reports', 'replicas report')} that it is committed`
    : `${formatCount(count, 'replica has', 'replicas have')} sent a matching COMMIT in an earlier view`;
}

function askForView(me: string, view: number): string {
  return `${me} asked for a change to view ${view}.`;
}

/** What a node did on each branch of PBFT's rules. A digest arrives as a quoted command or as a phrase. */
export const pbftReasonsText = defineText<RulesText<typeof pbftRules>['reasons']>('pbftReasons', {
  'in-view': ({ me, view, primary }) => ({
    did: `${me} is ${primary === me ? 'the primary' : 'a backup'} in view ${view}.`,
    because: `The replicas take turns as the primary, and view ${view} is ${primary}’s turn.`,
  }),
  'not-from-primary': ({ me, view, signer, primary }) => ({
    did: `${me} rejected the message.`,
    because: `${signer} signed it, but the primary of view ${view} is ${primary}.`,
  }),
  'old-view': ({ me, view, ownView }) => ({
    did: `${me} no longer votes in view ${view}.`,
    because: `The message is for view ${view}, which ${me} has left for view ${ownView}.`,
  }),
  'future-view': ({ me, view, ownView }) => ({
    did: `${me} ignored the PRE-PREPARE.`,
    because: `It is for view ${view}, and ${me} has only reached view ${ownView}.`,
  }),
  'early-pre-prepare': ({ me, view }) => ({
    did: `${me} kept the PRE-PREPARE for later.`,
    because: `It is for view ${view}, and ${me} has not accepted that view’s NEW-VIEW yet.`,
  }),
  'view-started': ({ me, view, ownView }) => ({
    did: `${me} ignored the message about starting view ${view}.`,
    because:
      view === ownView ? `${me} has already entered that view.` : `${me} has moved on to view ${ownView}.`,
  }),
  'below-watermark': ({ me, sequence, low }) => ({
    did: `${me} ignored the message for sequence number ${sequence}.`,
    because: `Everything up to ${low} is settled by ${me}’s stable checkpoint.`,
  }),
  'above-watermark': ({ me, sequence, high }) => ({
    did: `${me} ignored the message for sequence number ${sequence}.`,
    because: `Until its next stable checkpoint, ${me} handles no number above ${high}.`,
  }),
  'request-queued': ({ me, client }) => ({
    did: `${me} took ${client}’s request.`,
    because: `${me} is the primary, which gives each request a sequence number in turn.`,
  }),
  'request-relayed': ({ me, primary }) => ({
    did: `${me} passed the request on to ${primary}, and waits for it to be executed.`,
    because: `${me} is a backup. Only the primary, ${primary}, may give it a sequence number.`,
  }),
  'request-ordered': ({ me, client }) => ({
    did: `${me} waits for ${client}’s request to be executed.`,
    because: 'The primary has already given it a sequence number.',
  }),
  'request-kept': ({ me, client, isActive }) => ({
    did: `${me} keeps ${client}’s request until it is executed.`,
    because: isActive
      ? `${me} is not the primary, and does not pass on a request that another replica has passed on.`
      : `${me} is changing view, and has no primary until the new view starts.`,
  }),
  'few-replies': ({ me, from, count, needed }) => ({
    did: `${me}’s client counted ${from}’s reply, and keeps waiting.`,
    because: `It has ${count} of the ${needed} matching replies that it needs. So few could all be lies.`,
  }),
  'replies-differ': ({ me, from, count, needed }) => ({
    did: `${me}’s client has conflicting replies, and keeps waiting.`,
    because: `Another replica’s result differs from ${from}’s, which has ${count} of the ${needed} matching replies needed.`,
  }),
  'result-accepted': ({ me, count }) => ({
    did: `${me}’s client accepted the result.`,
    because:
      count === 1
        ? 'A cluster this small tolerates no Byzantine replica (f = 0), so one reply is enough.'
        : `${count} replicas sent the same result, and the cluster tolerates only ${formatCount(count - 1, 'Byzantine replica')}.`,
  }),
  'late-reply': ({ me, from }) => ({
    did: `${me}’s client did not need ${from}’s reply.`,
    because: 'It is not waiting for that result: it has accepted one already, or has given up.',
  }),
  proposed: ({ me, sequence, digest }) => ({
    did: `${me} proposed ${digest} for sequence number ${sequence}.`,
    because: `${me} is the primary, and ${sequence} is its next unused number.`,
  }),
  'pre-prepared': ({ me, sequence, digest }) => ({
    did: `${me} accepted ${digest} for sequence number ${sequence}, and votes for it with PREPARE.`,
    because: `The primary signed the proposal, and ${me} has no record of another for that number in this view.`,
  }),
  'conflicting-pre-prepare': (values) => ({
    did: `${values.me} rejected a second PRE-PREPARE.`,
    because: `${compareRequests(values)} The primary signed both in one view.`,
  }),
  'wrong-digest': ({ me, sequence }) => ({
    did: `${me} rejected the PRE-PREPARE for sequence number ${sequence}.`,
    because: 'The request in it does not have the digest that the primary signed.',
  }),
  'repeated-pre-prepare': ({ me, sequence }) => ({
    did: `${me} ignored a repeated PRE-PREPARE.`,
    because: `${me} has already accepted the same proposal for sequence number ${sequence}.`,
  }),
  'prepare-mismatch': (values) => ({
    did: `${values.me} did not count the PREPARE, because it does not match.`,
    because: compareRequests(values),
  }),
  'commit-mismatch': (values) => ({
    did: `${values.me} did not count the COMMIT, because it does not match.`,
    because: compareRequests(values),
  }),
  'early-vote': ({ me, view, sequence }) => ({
    did: `${me} kept the vote, but can’t count it yet.`,
    because: `${me} has no PRE-PREPARE for sequence number ${sequence} in view ${view} to compare it with.`,
  }),
  'repeated-vote': ({ me }) => ({
    did: `${me} did not count the vote again.`,
    because: `${me} already has the same vote from that replica.`,
  }),
  'superseded-vote': ({ me, view, laterView }) => ({
    did: `${me} ignored the vote for view ${view}.`,
    because: `The same replica has already voted on that sequence number in view ${laterView}.`,
  }),
  'few-prepares': ({ me, count, needed }) => ({
    did: `${me} counted the PREPARE, and keeps waiting.`,
    because: `${me} has ${count} of the ${needed} votes that it needs: ${countPrepares(count)}.`,
  }),
  prepared: ({ me, sequence, digest, count }) => ({
    did: `${me} is prepared for ${digest} at sequence number ${sequence}.`,
    because: `${me} has a quorum of ${formatCount(count, 'vote')}, counting its own: ${countPrepares(count)}.`,
  }),
  'late-prepare': ({ me }) => ({
    did: `${me} did not need the PREPARE.`,
    because: `It matches, but ${me} already has a quorum and is prepared.`,
  }),
  'prepare-from-primary': ({ me, view, primary }) => ({
    did: `${me} did not count the PREPARE.`,
    because: `${primary} is the primary of view ${view}, and votes with its PRE-PREPARE. It must not count twice.`,
  }),
  'not-prepared': ({ me, from }) => ({
    did: `${me} kept ${from}’s COMMIT, and keeps waiting.`,
    because: `It matches, but ${me} must first be prepared itself.`,
  }),
  'few-commits': ({ me, from, count, needed }) => ({
    did: `${me} counted ${from}’s COMMIT, and keeps waiting.`,
    because: `${me} has ${count} of the ${needed} matching COMMITs that it needs, counting its own.`,
  }),
  committed: ({ me, sequence, digest, count }) => ({
    did: `${me} committed ${digest} at sequence number ${sequence}.`,
    because: `${me} is prepared and has a quorum: ${formatCount(count, 'matching COMMIT')}, counting its own.`,
  }),
  'commit-skipped': ({ me, sequence, digest }) => ({
    did: `${me} committed ${digest} at sequence number ${sequence} as soon as it was prepared.`,
    because: `The commit phase is switched off, so ${me} does not know whether any other replica is prepared.`,
  }),
  'new-view-unchecked': ({ me, view }) => ({
    did: `${me} entered view ${view}, although the NEW-VIEW does not follow from a quorum’s VIEW-CHANGEs.`,
    because: `Checking a NEW-VIEW is switched off, so ${me} trusts the new primary’s proposals.`,
  }),
  'late-commit': ({ me, from }) => ({
    did: `${me} did not need ${from}’s COMMIT.`,
    because: `It matches, but ${me} already has a quorum and has committed the request.`,
  }),
  executed: ({ me, sequence }) => ({
    did: `${me} executed the requests up to sequence number ${sequence}.`,
    because: 'They are all committed, with no gap before them.',
  }),
  'earlier-first': ({ me, sequence, next }) => ({
    did: `${me} does not execute sequence number ${sequence} yet.`,
    because: `${me} must execute number ${next} first.`,
  }),
  'reply-repeated': ({ me, from }) => ({
    did: `${me} sent its reply to ${from} again.`,
    because: `${me} has already executed this request, and kept the result.`,
  }),
  'request-executed': ({ me, client }) => ({
    did: `${me} ignored a forwarded copy of ${client}’s request.`,
    because: `${me} has already executed it.`,
  }),
  'request-outdated': ({ me, client }) => ({
    did: `${me} ignored an old request from ${client}.`,
    because: `${me} has already executed a newer one from that client.`,
  }),
  'checkpoint-counted': ({ me, sequence, count, needed }) => ({
    did: `${me} counted the CHECKPOINT for sequence number ${sequence}.`,
    because: `${formatCount(count, 'replica has', 'replicas have')} signed this state. It is stable for ${me} once ${needed} have, and ${me} has that state too.`,
  }),
  'checkpoint-proven': ({ me, sequence, needed }) => ({
    did: `${me} accepted the proof of the checkpoint at sequence number ${sequence}.`,
    because: `The message has matching CHECKPOINTs from a quorum (${needed}).`,
  }),
  'checkpoint-stable': ({ me, sequence, count }) => ({
    did: `${me} discarded its messages up to sequence number ${sequence}.`,
    because: `That checkpoint is stable: a quorum (${count}) has signed the same state.`,
  }),
  'late-checkpoint': ({ me, low }) => ({
    did: `${me} did not need the CHECKPOINT.`,
    because: `${me} already has a stable checkpoint at sequence number ${low}.`,
  }),
  'unusable-checkpoint': ({ me }) => ({
    did: `${me} did not count the CHECKPOINT.`,
    because: `It adds no vote that ${me} can use. Each replica counts once, and only where a checkpoint is due.`,
  }),
  'state-offered': ({ me, from, sequence }) => ({
    did: `${me} accepted ${from}’s request for its state.`,
    because: `${me} has a checkpoint at sequence number ${sequence} or later, and sends it once f + 1 replicas have signed it.`,
  }),
  'state-unavailable': ({ me, from, sequence }) => ({
    did: `${me} ignored ${from}’s request for its state.`,
    because: `${me} has no checkpoint at sequence number ${sequence} or later.`,
  }),
  'state-accepted': ({ me, from, sequence, needed }) => ({
    did: `${me} installs ${from}’s state at sequence number ${sequence}.`,
    because: `${me} is behind it, and at least ${formatCount(needed, 'replica')} (f + 1) signed its digest.`,
  }),
  'state-unproven': ({ me, from, sequence, needed }) => ({
    did: `${me} rejected ${from}’s state at sequence number ${sequence}.`,
    because: `It lacks valid proof that ${formatCount(needed, 'replica')} (f + 1) signed exactly this state.`,
  }),
  'state-unwanted': ({ me, from, sequence, isBusy }) => ({
    did: `${me} ignored ${from}’s state at sequence number ${sequence}.`,
    because: isBusy
      ? `${me} is busy executing requests, or saving or installing a state.`
      : `${me} has already executed that far, or needs a later checkpoint.`,
  }),
  'request-not-executed': ({ me, view }) => ({
    did: askForView(me, view),
    because: `${me} was waiting for a request, and its timer expired before the request was executed.`,
  }),
  'view-change-invalid': ({ me, view, signer }) => ({
    did: `${me} rejected ${signer}’s VIEW-CHANGE for view ${view}.`,
    because: 'It does not come from a replica with valid proof of everything that it reports.',
  }),
  'few-view-changes': ({ me, view, count, needed }) => ({
    did: `${me} counted the VIEW-CHANGE, and keeps waiting.`,
    because: `Only ${count} of the ${needed} replicas needed ${pluralize(count, 'has', 'have')} asked for view ${view} or later, counting ${me}.`,
  }),
  'few-usable-view-changes': ({ me, view, needed }) => ({
    did: `${me} can’t start view ${view} yet.`,
    because: `It needs ${needed} VIEW-CHANGEs for exactly that view. Some are for a later one, or report an old request that ${me} must fetch first.`,
  }),
  'new-view-sent': ({ me, view, count, proposals }) => ({
    did: `${me} started view ${view} as its primary, with a NEW-VIEW.`,
    because: `${me} has VIEW-CHANGEs from a quorum (${count}). They leave ${proposals === 0 ? 'nothing' : formatCount(proposals, 'sequence number')} to propose again.`,
  }),
  'new-view-accepted': ({ me, view, count, proposals }) => ({
    did: `${me} accepted the NEW-VIEW, and entered view ${view}.`,
    because: `From its ${count} VIEW-CHANGEs, ${me} worked out the same as the primary: ${proposals === 0 ? 'nothing' : formatCount(proposals, 'proposal')} to carry over.`,
  }),
  'new-view-incomplete': ({ me, view, signer }) => ({
    did: `${me} can’t check the NEW-VIEW for view ${view}, and does not enter it yet.`,
    because: `It cites a VIEW-CHANGE from ${signer} that ${me} does not have.`,
  }),
  'new-view-unproven': ({ me, view, count, needed }) => ({
    did: `${me} rejected the NEW-VIEW for view ${view}.`,
    because:
      count < needed
        ? `It cites VIEW-CHANGEs from only ${count} of the ${needed} replicas needed.`
        : 'It cites one replica’s VIEW-CHANGE twice.',
  }),
  'new-view-wrong': ({ me, view, sequence, digest, expected }) => ({
    did: `${me} rejected the NEW-VIEW for view ${view}.`,
    because:
      expected === null
        ? `It has an extra proposal for sequence number ${sequence}, which does not follow from its VIEW-CHANGEs.`
        : `Its VIEW-CHANGEs require ${expected} at sequence number ${sequence}, but it ${digest === null ? 'has no valid proposal in that place' : `proposes ${digest}`}.`,
  }),
  'new-view-refused': ({ me, view }) => ({
    did: askForView(me, view),
    because: `The primary of view ${view - 1} signed an invalid NEW-VIEW, so ${me} does not wait for its timer.`,
  }),
  'batch-received': ({ me, digest }) => ({
    did: `${me} received a copy of ${digest}.`,
    because: `${me} uses it only where it has the matching digest but lacks the request.`,
  }),
  'new-view-awaited': ({ me, view, count, primary }) => ({
    did: `${me} waits for ${primary}’s NEW-VIEW, with its timer running.`,
    because: `A quorum has asked for view ${view} or later (${count} replicas), and only its primary can start it.`,
  }),
  'no-new-view': ({ me, view }) => ({
    did: askForView(me, view),
    because: `Its timer expired without a valid NEW-VIEW for view ${view - 1}.`,
  }),
  'few-have-left': ({ me, ownView, count, needed }) => ({
    did: `${me} noted the VIEW-CHANGE, but does not join it.`,
    because: `Only ${formatCount(count, 'replica wants', 'replicas want')} to go beyond view ${ownView}, and could be lying. It takes ${needed} (f + 1).`,
  }),
  'others-left': ({ me, view, count }) => ({
    did: `${me} joined the change to view ${view}.`,
    because: `${formatCount(count, 'other replica has', 'other replicas have')} asked for that view or a later one, which is more than the f that may lie.`,
  }),
  status: ({ me, from }) => ({
    did: `${me} checked whether ${from} has missed anything.`,
    because: `The status says how far ${from} has got, so that ${me} can resend what is missing.`,
  }),
  'status-too-soon': ({ me, from }) => ({
    did: `${me} ignored ${from}’s status.`,
    because: `${me} handled another one from ${from} a moment ago.`,
  }),
  'own-vote-unsaved': ({ me }) => ({
    did: `${me} counted the vote, and keeps waiting.`,
    because: `It matches, but ${me} goes on only once its own vote in this phase is saved on disk.`,
  }),
  'few-witnesses': ({ me, sequence, count, needed, isReport }) => ({
    did: `${me} does not treat sequence number ${sequence} as committed yet.`,
    because: `Only ${countWitnesses(count, isReport)}. It takes ${needed}.`,
  }),
  learned: ({ me, sequence, digest, count, isReport }) => ({
    did: `${me} learned that sequence number ${sequence} belongs to ${digest}.`,
    because: `${countWitnesses(count, isReport)}, which is ${isReport ? 'more than the f that may lie' : 'a quorum'}.`,
  }),
  'nothing-to-learn': ({ me, from }) => ({
    did: `${me} learned nothing new from ${from}’s message.`,
    because: `It names no sequence number between ${me}’s watermarks whose outcome ${me} does not know.`,
  }),
  'batch-not-committed': ({ me, view }) => ({
    did: askForView(me, view),
    because: `A proposal that ${me} accepted has stayed uncommitted for a long time, although ${me} can reach a quorum.`,
  }),
  'queue-full': ({ me, client }) => ({
    did: `${me} dropped ${client}’s request.`,
    because: `Too many requests are already waiting at ${me}.`,
  }),
  'not-permitted': ({ me, from }) => ({
    did: `${me} ignored ${from}’s message.`,
    because: `${from} may not send such a message to ${me}.`,
  }),
  'own-message': ({ me, from }) => ({
    did: `${me} ignored the message that ${from} passed on.`,
    because: `${me} signed it itself.`,
  }),
  'view-too-high': ({ me, view, ownView }) => ({
    did: `${me} ignored the VIEW-CHANGE.`,
    because: `Its view ${view} is implausibly far ahead of ${me}’s view ${ownView}.`,
  }),
});
