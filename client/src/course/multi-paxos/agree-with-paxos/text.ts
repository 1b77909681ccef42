import { defineText } from '../../../ui/text/language.js';

export const text = defineText('agreeWithPaxosLab', {
  send: (kind: string, ballot: number) => `Send ${kind} ${ballot}`,
  slowClock: 'Slow the clock',
  read: 'Read /lunch',
  acceptedIn: (ballot: number) => `accepted ballot ${ballot}`,
  noValue: 'accepted nothing',
});
