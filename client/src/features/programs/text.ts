import { defineText } from '../../ui/text/language.js';

export const programsText = defineText('programs', {
  offerTitle: 'Offer your code',
  offerAbout:
    'The host can read your draft and run it on every voter. Everyone in the room then receives a copy.',
  noDrafts: 'This browser has no drafts. Write one in the editor first.',
  offer: (assignment: string) => `Offer ${assignment}`,
  offered: (assignment: string) => `The host has received your draft of ${assignment}.`,
  openEditor: 'Open the editor',
  edit: 'Edit code',
  assignment: 'Assignment',
  runsOwn: 'Each voter runs its owner’s draft.',
  runsOffer: (name: string) => `Every voter runs ${name}’s code.`,
  noOffers: 'To run one implementation everywhere, ask its author to choose “Offer your code” in the menu.',
  useOwn: 'Use each voter’s draft',
  read: (name: string) => `Read ${name}’s code`,
  codeOf: (name: string) => `${name}’s code`,
  accept: 'Use this code',
  target: 'Node that receives the request',
  requestTo: (name: string, id: string) => `Request to ${name} (${id})`,
  request: 'Request as JSON',
  sent: 'Sent.',
  reply: (value: string) => `Reply: ${value}`,
  replied: 'The node has replied. Its reply is under Events.',
  noReply: 'The node did not reply.',
  crashed: 'The node has crashed.',
  badRequest: 'Write the request as JSON, with the same fields as an example.',
});
