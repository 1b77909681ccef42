import { defineText } from '../../ui/text/language.js';

export const paxosFigureText = defineText('paxosFigure', {
  wants: (value: string) => `prefers ${value}`,
  chosen: (value: string) => `${value} is chosen`,
  promised: (ballot: number) => `promised ${ballot}`,
  accepted: (ballot: number, value: string) => `has ${ballot}, ${value}`,
  acceptedNumber: (ballot: number) => `accepted ${ballot}`,
  refusesLower: 'refuses lower',
  noHigherPromise: 'no higher promise',
  noPromise: 'never promised',
  adopts: (value: string, ballots: readonly number[]) => `takes ${value}: ${ballots.join(' > ')}`,
  backsOff: 'waits before retrying',
  proposer: 'proposer',
  acceptor: 'acceptor',
  learner: 'learner',
  refused: (ballot: number, promised: number) => `Refused: ${ballot} < ${promised}`,
});
