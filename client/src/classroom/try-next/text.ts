import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';

type Names = readonly string[];
type Answers = {
  readonly [question: string]: (value: string, quorum: number, voters: number) => string;
};

/** Text for the suggestions. On a phone, an instruction and its question share three short lines. */
export const tryNextText = defineText('tryNext', {
  title: 'Try next',
  place: (protocol: string, position: number, count: number) => `${protocol}, ${position} of ${count}`,
  options: 'Skip or hide',
  skip: 'Skip this experiment',
  skipProtocol: (protocol: string) => `Skip ${protocol}`,
  hide: 'Hide suggestions',
  show: 'Show suggestions',
  allDone: { instruction: 'That was the last suggestion.', question: 'What else can you break?' },
  paused: { instruction: 'Take your time.', question: 'Select a node or a message to look inside.' },
  /** Says what the button of a quiet card does. */
  setUp: {
    heal: 'Set up heals the network.',
    restart: 'Set up restarts crashed nodes.',
    stopLying: 'Set up ends the Byzantine faults.',
    startOver: 'Set up starts a new run.',
    several: 'Set up clears the faults.',
  },
  needsPerson: (name: string) => `That experiment needs ${name}.`,
  questions: {
    commit: 'How many nodes must store a value?',
    invite: 'The other nodes are spares until they come.',
    loseLeader: 'Who will lead next?',
    comeBack: 'Will the old leader lead again?',
    loseQuorum: 'Can Raft commit without a majority?',
    regainQuorum: 'Is the waiting value lost?',
    partition: 'Can there be two leaders at once?',
    heal: 'Which leader will step down?',
    lyingLeader: 'Does Raft survive a lying leader?',
    lyingBackup: 'Can a lying backup break PBFT?',
    lyingPrimary: 'Can a lying primary break PBFT?',
    collusion: 'Can colluding nodes break PBFT?',
    lab: 'Can you predict each outcome?',
    broadcast: 'Who passes it to each node?',
    loseBroadcast: 'What if the sender crashes halfway?',
    relayBroadcast: 'Will all get it if the sender crashes?',
    lyingSender: 'What if the sender lies?',
    gossip: 'Which way does gossip travel?',
    detour: 'Can gossip get around a crashed node?',
    choose: 'How many phases does Paxos need?',
    compete: 'Which of two proposals wins?',
    recover: 'Nothing commits without a quorum.',
  },
  /** Replaces the question about a lost leader once a value is committed. */
  keepsValue: (value: string) => `Will the others still have “${value}”?`,
  /**
   * Each is shown without its question, and must be true however the experiment came to be done. `value` is empty if
   * the outcome is about no value.
   */
  answers: {
    commit: (value, quorum, voters) => `“${value}” needed a majority: ${quorum} of ${voters}.`,
    loseLeader: (value) => (value ? `The others still have “${value}”.` : 'The others elected a new leader.'),
    comeBack: () => 'Old leaders lead only if re-elected.',
    loseQuorum: (value) =>
      value ? `No majority, so “${value}” must wait.` : 'No majority, so nothing commits.',
    regainQuorum: (value) =>
      value ? `“${value}” waited, and is committed.` : 'With a majority, commits resume.',
    partition: () => 'Two can lead, in different terms.',
    heal: () => 'The older term’s leader steps down.',
    lyingLeader: () => 'One lying leader can break Raft.',
    lyingBackup: (value) => `“${value}” committed despite the lie.`,
    lyingPrimary: (value) => `“${value}” survived a lying primary.`,
    collusion: () => 'Too many lying nodes break PBFT.',
    broadcast: (value) => `The sender sent each copy of “${value}”.`,
    loseBroadcast: (value) => `Not every node got “${value}”.`,
    relayBroadcast: (value) => `The others relayed “${value}”.`,
    lyingSender: () => 'Nodes delivered different values.',
    gossip: (value) => `“${value}” spread from peer to peer.`,
    detour: (value) => `“${value}” got around the crash.`,
    choose: (value) => `“${value}” took two phases.`,
    compete: (value) => `Only one can win: “${value}”.`,
  } as Answers,
  steps: {
    wait: 'The nodes are getting ready…',
    heal: 'Heal the network.',
    invite: 'Invite your friends.',
    chooseLab: 'Play a lab.',
    startOver: 'Start over.',
    switch: (protocol: string) => `Switch to ${protocol}.`,
    submit: {
      log: (value: string) => `Submit “${value}”.`,
      custom: (value: string) => `Submit “${value}”.`,
      decision: (value: string) => `Propose “${value}”.`,
      broadcast: (value: string) => `Send “${value}”.`,
    },
    askToSubmit: (name: string | null, value: string) => `Ask ${name ?? 'a friend'} to send “${value}”.`,
    race: (one: string, other: string) => `Propose “${one}” and “${other}” at once.`,
    partition: (side: Names) => `Cut ${summarizeNames(side)} off from the rest.`,
    openTab: (name: string) => `Give ${name} a real tab of its own.`,
    afterOpening: (name: string) => `${name} will lead, and you will close that tab.`,
    moving: (name: string) => `${name} is moving to its own tab…`,
    afterMoving: 'It restarts from its disk, and is then made the leader.',
    takeOver: (name: string) => `${name} is taking over as the leader…`,
    promote: (name: string) => `Make ${name} the leader.`,
    closeTab: {
      own: 'You lead, so close this tab.',
      spare: (name: string) => `${name} leads, so close ${name}’s tab.`,
      other: (name: string) => `${name} leads. Ask ${name} to close the tab.`,
    },
    return: (name: string) => `Ask ${name} to open Quorate again.`,
    reopen: (name: string) => `Reopen ${name}’s tab.`,
    lostSpares: (spares: Names) => `${summarizeNames(spares)} went down with it.`,
    crash: {
      own: (): string => 'Crash your node.',
      spares: (names: Names) => `Crash ${summarizeNames(names)}.`,
      others: (names: Names) => `Ask ${summarizeNames(names)} to press Crash.`,
    },
    restart: {
      own: 'Restart your node.',
      any: (names: Names) => `Restart ${summarizeNames(names)}.`,
    },
    lie: {
      own: (value: string) => `Make your node lie about “${value}”.`,
      spares: (names: Names, value: string) => `Make ${summarizeNames(names)} lie about “${value}”.`,
      others: (names: Names) => `Ask ${summarizeNames(names)} to press Lie.`,
    },
    collude: {
      own: (): string => 'Make your node collude.',
      spares: (names: Names) => `Make ${summarizeNames(names)} collude.`,
      others: (names: Names) => `Ask ${summarizeNames(names)} to press Collude.`,
    },
  },
  buttons: {
    heal: 'Heal',
    switch: 'Switch',
    erase: 'Erase',
    cancel: 'Cancel',
    partition: 'Cut',
    openTab: 'Open ↗',
    takeOver: 'Try again',
    reopen: 'Reopen ↗',
    goOn: 'Don’t wait',
    crash: 'Crash',
    restart: 'Restart',
    lie: 'Lie',
    collude: 'Collude',
    promote: 'Transfer',
    setUp: 'Set up',
  },
});
