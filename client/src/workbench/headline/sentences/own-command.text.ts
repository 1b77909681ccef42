import type { OwnCommandClaims } from '../../../protocols/claim.js';
import { defineText } from '../../../ui/text/language.js';
import type { Sentences } from './sentences.js';

export const ownCommandSentences = defineText<Sentences<OwnCommandClaims>>('ownCommandSentences', {
  'own-submitted': ({ value }) => `You submitted “${value}”.`,
  'own-committed': ({ value }, { terms }) => `Your “${value}” is ${terms.committed}.`,
  'on-its-way': 'The request is on its way.',
  'slow-network': ({ count }) => `The network is slow, so timeouts are now ${count}× as long.`,
  'must-wait': ({ value }) => `Your “${value}” must wait.`,
  'awaits-leader': ({ value }, { terms }) => `Your “${value}” waits for a new ${terms.leader}.`,
  'read-held': ({ node, count, needed }) =>
    `${node} holds your read until a quorum confirms that ${node} still leads: ${count} of the ${needed} needed.`,
  'read-held-jointly': ({ node }) =>
    `${node} holds your read until a majority of the old voters and of the new confirm that ${node} still leads.`,
  'no-result': ({ value }) => `Your “${value}” got no result.`,
  failure: ({ failure }) => failure.message,
  'other-chosen': ({ value, otherValue, node, origin }, { isOwn }) =>
    `${origin === 'situation' ? '' : isOwn ? 'Your ' : `${node}’s `}“${otherValue}” is chosen, not your “${value}”.`,
  'cannot-replace': ({ value }) => `A chosen value never changes, so “${value}” can’t replace it.`,
  'already-chosen': 'A chosen value never changes, so proposing it again has no effect.',
  returned: ({ value, otherValue }) => `Your “${value}” returned “${otherValue}”.`,
  'not-found': ({ value }) => `Your “${value}” found nothing.`,
  'not-swapped': ({ otherValue }) => `Nothing was swapped, because the value is “${otherValue}”.`,
  'quota-exceeded': 'Nothing was written, because your share of the store is full.',
  'store-full': 'Nothing was written, because the store is full.',
});
