import { defineText } from '../ui/text/language.js';

export const unitsText = defineText('units', {
  introduction: { title: 'Introduction', question: 'Two clients write at once. What do the copies hold?' },
  broadcast: { title: 'Broadcast', question: 'The sender crashes halfway. Who gets the message?' },
  raft: { title: 'Raft', question: 'A partition leaves two leaders. What happens when it heals?' },
  paxos: { title: 'Paxos', question: 'A proposer crashes halfway. What becomes of its value?' },
  multiPaxos: { title: 'Multi-Paxos', question: 'The leader’s clock is slow. Can you trust its answer?' },
  zab: { title: 'ZAB', question: 'One follower is slow. How long does ZooKeeper wait?' },
  pbft: { title: 'PBFT', question: 'The primary lies. Can the others still agree?' },
});

export const assignmentsText = defineText('courseAssignments', {
  titles: {
    ping: 'Ping',
    'reliable-broadcast': 'Reliable broadcast',
    gossip: 'Gossip on a budget',
    election: 'Leader election',
    raft: 'Raft',
    paxos: 'Single-decree Paxos',
    bracha: 'Bracha’s Byzantine broadcast',
    pbft: 'PBFT',
  },
  stage: (title: string, number: number) => `${title}, stage ${number}`,
});

export const broadcastFigureText = defineText('broadcastFigure', {
  sender: 'sender',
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

export const raftFigureText = defineText('raftFigure', {
  election: {
    heartbeat: 'heartbeat\nresets timer',
    timeLeft: (ms: number) => `${ms} ms left`,
    waited: (ms: number) => `timeout: ${ms} ms`,
    votedFor: (name: string) => `voted for ${name}`,
    timedOut: 'timed out first',
    ownVote: (others: number) => (others === 0 ? 'own vote' : `own + ${others}`),
    formerLeader: (term: number) => `led term ${term}`,
  },
  role: (role: string, term: number) => (term === 0 ? role : `${role}, term ${term}`),
  lastEntry: (index: number, term: number) => `last: index ${index}, t${term}`,
  hadApplied: (command: string) => `had applied ${command}`,
  granted: 'vote granted',
  alreadyVoted: 'no: already voted',
  logBehind: 'no: your log\nis behind',
  refused: 'vote refused',
});

export const zabFigureText = defineText('zabFigure', {
  epoch: (epoch: number) => `epoch ${epoch}`,
});

export const pbftFigureText = defineText('pbftFigure', {
  primary: 'primary',
  backup: 'backup',
  request: 'request',
  reply: 'reply',
  result: 'result',
  view: (view: number) => `view ${view}`,
  voteNote: (quorum: number) => `Circles: matching votes, own included. Quorum: ${quorum}.`,
  prepareSum: (name: string, received: number) =>
    `${name}’s ${received + 2} = pre-prepare + own prepare${received === 0 ? '' : ` + ${received} received`}`,
  prepared: 'prepared',
  noQuorum: 'no quorum',
  executed: 'executed',
});
