import type { MessageLossReason } from '@quorate/runtime/trace';
import { defineText } from '../../ui/text/language.js';

const lost: Record<MessageLossReason, (receiver: string) => string> = {
  cut: (receiver) => `It never reached ${receiver}, because the link was cut.`,
  drop: (receiver) => `It never reached ${receiver}, because it was dropped on purpose.`,
  'no-link': (receiver) => `It never reached ${receiver}, because the two tabs were not connected.`,
  overflow: (receiver) => `It never reached ${receiver}, because a queue was full.`,
  crashed: (receiver) => `${receiver} went down before it could handle the message.`,
  'stale-run': (receiver) => `${receiver} discarded it, because it was not in this run at the time.`,
  'no-instance': (receiver) => `${receiver} discarded it, because it runs no process for such messages.`,
  unauthorised: (receiver) => `${receiver} discarded it, because the sender may not send it.`,
  invalid: (receiver) => `${receiver} discarded it, because it was malformed.`,
  forged: (receiver) => `${receiver} dropped it, because a signature in it was forged.`,
};

/** What causes a line that is not a step of the protocol, by the line's code. */
const causes = {
  started:
    'Nothing from this run is on its disk: the node is new, or its disk was lost. So it knows of no earlier vote or promise.',
  restarted:
    'It was down, and has been started again. It has lost what was only in memory, and continues from what it had saved.',
  'disk-lost':
    'Someone erased its disk. It has the same identity, but has forgotten what it stored, acknowledged or voted for. The other nodes still rely on all of that.',
  'note:submitted':
    'Someone submitted this command on that node. Its client sends the command for ordering, and waits for the result.',
  retried:
    'The client had no result, so it could not know whether the command was lost. It sent the same command again.',
  deduplicated: 'The client sent the command more than once, and an earlier copy had already been executed.',
  equivocation:
    'The primary gave one sequence number to two requests, which the rules forbid. It is Byzantine, or has lost its disk.',
};

/** The text around a reason and its rule. Callers pass names already marked up. */
export const whyText = defineText('why', {
  title: 'Why?',
  whyRefused: (sender: string) => `Why ${sender} refused`,
  whatFollowed: 'What became of this answer',
  inFlight: (receiver: string) => `What ${receiver} does with it appears here once it is delivered.`,
  notRecorded: 'No reason was recorded for this message.',
  noValues: 'The values that the node compared were not recorded.',
  oneOfThese: 'It followed one of these rules:',
  sentUnder: (count: number): string =>
    `A node sends this message under ${count === 1 ? 'this rule' : 'one of these rules'}:`,
  withheld: 'The reason is hidden until the answer is revealed.',
  lost,
  causes,
  byzantine: (node: string) =>
    `${node} is Byzantine, so it may send something other than what this rule says.`,
  byzantineSender: (node: string) =>
    `The sender, ${node}, is Byzantine, so it may have sent the others something different.`,
  byRule: (name: string, source: string) => `(${name}, ${source})`,
  switchedOff: 'Switched off in this run.',
  otherQuorum: 'This run sets its own quorum size.',
  neighbours: 'Show it among the other rules',
  allRules: (protocol: string) => `All rules of ${protocol}`,
  oneGroup: 'Only this group',
  request: (digest: string) => `the request with digest ${digest}`,
  unknownRequest: 'an unknown request',
  nullRequest: 'the null request',
});
