/** How a node lies, in English. */
export const liesEn = {
  own: 'Lie…',
  /** On the host's screen; who it is only their own phones say. */
  draw: { liar: 'A secret liar', silent: 'One is silent in secret', conspiracy: 'Liars who conspire' },
  scenarioActive: {
    silent: 'One node is secretly silent. Submit a command and watch the messages to find it.',
    conspiracy: 'Some nodes are secretly colluding. Submit a command to see the effect.',
  },
  holdToRead: 'Hold to read your secret',
  youAreHonest: 'You are honest. Whom do you suspect?',
  youLie: (how: string) => `You lie: ${how}.`,
  alone: 'Make it lie…',
  others: 'Make it lie… (not while this screen is projected)',
  strategies: {
    silent: { name: 'Silent', text: 'Sends nothing to anybody.' },
    delaying: { name: 'Late', text: 'Sends everything up to two seconds late.' },
    equivocating: {
      name: 'Two stories',
      text: 'Tells half of the others another order of the same requests.',
    },
    'corrupt-digest': { name: 'Wrong digest', text: 'Speaks of requests and places that don’t exist.' },
    'vote-for-all': { name: 'Votes for all', text: 'Votes for whatever anybody proposes.' },
    'forge-votes': { name: 'Forges votes', text: 'Says the same in the name of everybody else.' },
    replay: { name: 'Repeats', text: 'Says again what it has said before.' },
    'lie-in-view-change': { name: 'Conceals', text: 'Lies about what it knows when another is to lead.' },
    'lie-in-checkpoint': { name: 'Wrong state', text: 'Vouches for a state that nobody is in.' },
    'lie-to-clients': { name: 'Wrong answers', text: 'Gives clients results that never were.' },
    targeted: { name: 'Picks victims', text: 'Tells half of the others nothing, or nonsense.' },
    colluding: {
      name: 'Conspires',
      text: 'Colludes with the others that tick this. They wait until they are more than the protocol tolerates, and attack when one of them leads.',
    },
    random: { name: 'Mixed', text: 'Lies in another way with each message.' },
  },
  /** Other words for those where nodes broadcast, and nobody orders requests or votes. */
  broadcasts: {
    equivocating: 'Tells half of the others another content of the same broadcast.',
    'corrupt-digest': 'Garbles broadcasts, or gives them other numbers.',
    'vote-for-all': 'Says that it has whatever anybody sends.',
    'forge-votes': 'Broadcasts the same in the name of everybody else.',
    'lie-in-checkpoint': 'Says that it has more than it has.',
  } as { readonly [strategy: string]: string },
  /** And where they choose one value. */
  decisions: {
    equivocating: 'Proposes another value to half of the others, or tells them that it accepted another.',
    'corrupt-digest': 'Garbles values, and keeps quiet about what it has accepted.',
    'vote-for-all': 'Promises and accepts whatever anybody asks.',
    'lie-in-view-change': 'Promises without telling what it has accepted.',
    'lie-to-clients': 'Tells others that another value is chosen.',
  } as { readonly [strategy: string]: string },
  state: (how: string) => `lies: ${how}`,
  byzantine: 'Byzantine',
  was: (how: string) => `lied: ${how}`,
  liedBefore: 'lied before',
  choose: 'Choose one way or several: they add up. Nobody else knows until it is revealed.',
  more: (count: number) => `${count} more ways`,
  honest: 'It tells the truth.',
  honestHere: 'It tells the truth, as far as this tab knows.',
  now: (how: string) => `It lies now: ${how}.`,
  secret: 'That is a secret.',
  revealed: 'Everybody sees it.',
  ended: (how: string) =>
    `It lied (${how}), and then told the truth. Everybody sees that until the run ends.`,
  /** Said of a node that others hold something against, and of whose lies this tab knows nothing. */
  proved: 'Its own signatures prove a lie. Whether it still lies, and how, its tab knows: Reveal asks it.',
  contradicted:
    'Two nodes say that it told them different things. Whether it lies, and how, its tab knows: Reveal asks it.',
  stop: 'Tell the truth',
  reveal: 'Reveal',
  hostsWish: 'The host or a co-host has made this node lie. Only they can end it.',
  notAllowed: 'The host lets nobody make their own node lie now.',
  isRevealed: 'Everybody knows already.',
  nothingToReveal: 'As far as this tab knows, it tells the truth.',
  tabClosed: 'Its tab is closed: open it again first.',
};
