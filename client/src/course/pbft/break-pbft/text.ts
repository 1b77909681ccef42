import { defineText } from '../../../ui/text/language.js';

export const text = defineText('breakPbftLab', {
  primary: 'primary',
  backup: 'backup',
  showRole: 'Show my role',
  everyone: (request: string) => `Everyone:\n${request}`,
  split: (name: string, request: string, other: string) => `${name}: ${request}\nOthers: ${other}`,
  from: 'from',
  inbox: 'received by you',
  cannotKnow: 'Cannot know',
  giveUp: 'End without a verdict',
  figure: {
    quorums: 'Two quorums',
    quorumFor: (request: string) => `Quorum for ${request}`,
    without: (name: string) => `Without ${name}`,
    votes: (count: number) => `${count >= 3 ? '✓' : '✗'} ${count} of 3 votes`,
    inBoth: (count: number) => `In both: ${count}`,
    leaveOut: (request: string) => `Leave out of the quorum for ${request}:`,
    bestAttack: (count: number): string => (count === 1 ? 'Best attack alone' : 'Best attack together'),
    votesTwice: 'Votes for both',
    suppose: (count: number): string => (count === 1 ? 'If one is Byzantine' : 'If two are Byzantine'),
  },
  states: {
    proposed: 'has proposed',
    accepted: 'sent PREPARE',
    prepared: 'prepared',
    executed: 'executed',
    earlier: 'accepted in view 0',
    preparedEarlier: 'prepared in view 0',
  },
  reported: (count: number) => `${count === 0 ? 'none' : count} prepared`,
});
