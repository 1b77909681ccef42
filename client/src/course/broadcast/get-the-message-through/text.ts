import { defineText } from '../../../ui/text/language.js';

export const text = defineText('broadcastLab', {
  sendTo: (name: string) => `Send to ${name}`,
  receive: 'Let my copy through',
});
