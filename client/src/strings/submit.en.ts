/**
 * English text for submitting a preset or typed command and for reporting its outcome. Callers pass names and
 * commands already marked up with `markUpNodeName`.
 */
export const submitEn = {
  own: 'your own word',
  submitVia: (name: string) => `Submit via ${name}`,
  typed: 'Type a command',
  hint: 'Choose a word to submit it to the cluster.',
  pending: (word: string) => `Your ${word} is pending.`,
  pendingWhy: {
    paused: 'The cluster is paused.',
    'no-majority': 'Too few nodes are up to form a quorum.',
    'no-leader': 'It can commit once there is a leader.',
  },
  noLeader: 'There is no leader. Your commands wait until there is one.',
  replyPending: 'It is committed, but the reply has not arrived yet.',
  noReply: (needed: number, of: number) => `No reply yet. Committing needs a quorum: ${needed} of ${of}.`,
  committed: (word: string) => `Your ${word} is committed.`,
  chosenWhy: 'No other value can be chosen now.',
  broadcast: (word: string) => `You broadcast ${word}.`,
  failed: (word: string) => `The outcome of your ${word} is unknown.`,
  latestChoices: 'Latest choices',
  nothing: 'nothing yet',
  hide: 'Hide this word',
  show: 'Unhide',
  hidden: 'Hidden on every screen',
  reportedBy: (name: string) => `according to ${name}`,
  /** Tells the user which network partition they are in. `which` is a phrase such as `Ada’s partition`. */
  partition: (which: string, up: number, of: number) => `You are in ${which}: ${up} of ${of} nodes.`,
  ledBy: (leader: string) => `${leader}’s partition`,
  leaderless: 'a partition with no leader',
  noQuorum: 'Without a quorum, your commands can’t commit.',
  /** The delivery guarantee of each broadcast protocol. */
  guarantees: {
    'best-effort': 'Your node sends it to each node directly. If it crashes midway, some never deliver it.',
    reliable: 'If one correct node delivers it, all correct nodes do.',
    gossip: 'Neighbours relay it by gossip until all correct nodes deliver it.',
  } as { readonly [protocol: string]: string },
};
