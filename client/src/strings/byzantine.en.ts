import { formatCount } from '../ui/text/sentence.js';

/** English text for Byzantine behaviours and the controls that enable and reveal them. */
export const byzantineEn = {
  own: 'Become Byzantine…',
  /** Labels of the host's buttons that start scripted Byzantine attacks. */
  scenarioActive: {
    silent: 'One Byzantine node is secretly silent. Submit a command and watch the messages to find it.',
    collusion: 'Some Byzantine nodes are secretly colluding. Submit a command to see the effect.',
  },
  holdToRead: 'Hold to see if you are Byzantine',
  youAreCorrect: 'Your node is correct. Who isn’t?',
  youAreByzantine: (how: string) => `You are Byzantine: ${how}.`,
  makeByzantine: 'Make Byzantine…',
  makeByzantineInClass: 'Make Byzantine… (hide this screen first)',
  strategies: {
    silent: { name: 'Stay silent', text: 'Sends no messages.' },
    delaying: { name: 'Delay', text: 'Delays every message by up to two seconds.' },
    equivocating: {
      name: 'Equivocate',
      text: 'Sends half of the nodes the same requests in a different order.',
    },
    'corrupt-digest': { name: 'Corrupt digests', text: 'Refers to requests and positions that don’t exist.' },
    'vote-for-all': { name: 'Vote for all', text: 'Votes for every proposal.' },
    'forge-votes': { name: 'Forge votes', text: 'Also sends its messages in every other node’s name.' },
    replay: { name: 'Replay', text: 'Resends its earlier messages.' },
    'corrupt-view-change': { name: 'Hide state', text: 'Misreports its state when the leader changes.' },
    'corrupt-checkpoint': { name: 'False checkpoints', text: 'Reports a state that no node has.' },
    'corrupt-replies': { name: 'False replies', text: 'Returns false results to clients.' },
    targeted: { name: 'Target nodes', text: 'Sends half of the nodes nothing, or corrupt messages.' },
    colluding: {
      name: 'Collude',
      text: 'Coordinates with the other nodes that select this. They attack once they number more than the protocol tolerates and one of them is the leader.',
    },
    random: { name: 'Random', text: 'Picks a different behaviour for each message.' },
  },
  /**
   * Descriptions of the Byzantine behaviours under broadcast protocols. They override the general
   * descriptions in `strategies`.
   */
  broadcasts: {
    equivocating: 'Sends half of the nodes different content for the same broadcast.',
    'corrupt-digest': 'Corrupts broadcasts or changes their sequence numbers.',
    'vote-for-all': 'Claims to have every message.',
    'forge-votes': 'Also broadcasts in every other node’s name.',
    'corrupt-checkpoint': 'Claims to have more messages than it does.',
  } as { readonly [strategy: string]: string },
  /**
   * Descriptions of the Byzantine behaviours when a single value is chosen. They override the general
   * descriptions in `strategies`.
   */
  decisions: {
    equivocating: 'Proposes, or claims to accept, a different value for half of the nodes.',
    'corrupt-digest': 'Corrupts values and hides what it has accepted.',
    'vote-for-all': 'Promises and accepts every ballot.',
    'corrupt-view-change': 'Leaves its accepted value out of its promises.',
    'corrupt-replies': 'Reports that a different value was chosen.',
  } as { readonly [strategy: string]: string },
  state: (how: string) => `Byzantine: ${how}`,
  byzantine: 'Byzantine',
  was: (how: string) => `was Byzantine: ${how}`,
  wasByzantine: 'was Byzantine',
  choose: 'Select one or more behaviours. They stay secret until revealed.',
  more: (count: number) => formatCount(count, 'more behaviour'),
  correct: 'This node follows the protocol.',
  correctAsFarAsKnown: 'As far as this tab knows, this node follows the protocol.',
  now: (how: string) => `This node is Byzantine (${how}).`,
  secret: 'This is still secret.',
  revealed: 'This is visible to everyone.',
  ended: (how: string) =>
    `This node was Byzantine (${how}) and now follows the protocol. It stays marked until the run ends.`,
  /**
   * Shown when signatures prove that a node has equivocated, but its current Byzantine behaviour has not been
   * revealed.
   */
  proved:
    'This node’s signatures prove that it equivocated. Press Reveal to ask its tab what it is doing now.',
  contradicted:
    'Two nodes claim that this node sent them conflicting messages. Press Reveal to ask its tab whether it is Byzantine.',
  stop: 'Follow protocol',
  reveal: 'Reveal',
  setByHost: 'The host or a co-host made this node Byzantine. Only they can undo that.',
  notAllowed: 'The host does not allow students to make their nodes Byzantine.',
  isRevealed: 'Already revealed.',
  nothingToReveal: 'As far as this tab knows, this node follows the protocol.',
  tabClosed: 'This node’s tab is closed. Reopen it first.',
};
