import { defineText } from '../../ui/text/language.js';

export const broadcastFigureText = defineText('broadcastFigure', {
  sender: 'sender',
  senderCrashed: 'sender crashed',
  delivered: 'delivered',
  missed: 'not delivered',
  noRelay: 'does not relay',
  resent: 'sent again',
  relay: (value: string) => `relay ${value}`,
  duplicate: 'duplicate',
  suspects: (name: string) => `suspects ${name}`,
  order: 'order',
  others: (count: number, total: number) => `Other tabs: ${count} of ${total} delivered`,
});
