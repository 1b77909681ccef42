import { defineText } from '../../../ui/text/language.js';

export const text = defineText('agreeWithPaxosLab', {
  send: (kind: string, ballot: number) => `Send ${kind} ${ballot}`,
  slowClock: 'Slow the clock',
  read: 'Read /lunch',
  states: {
    promised: (ballot: number) => `promised ${ballot}`,
    noPromise: 'no promise yet',
    accepted: (ballot: number) => `accepted in ${ballot}`,
    noValue: 'accepted nothing',
    learned: 'learned',
  },
  messages: {
    rejected: 'rejected',
    empty: 'no value',
    report: (ballot: number, value: string) => `${value} from ${ballot}`,
  },
});
