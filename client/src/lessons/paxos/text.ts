import { defineText } from '../../ui/text/language.js';

export const paxosFigureText = defineText('paxosFigure', {
  wants: (value: string) => `wants ${value}`,
  chosen: (value: string) => `${value} is chosen`,
  promised: (ballot: number) => `promised ${ballot}`,
  accepted: (ballot: number, value: string) => `accepted ${ballot}, ${value}`,
  acceptedNumber: (ballot: number) => `accepted ${ballot}`,
  proposer: 'proposer',
});
