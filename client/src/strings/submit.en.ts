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
};

/** English text for proposing a value and reporting which value was chosen. */
export const proposeEn = {
  title: (name: string) => `Propose a value via ${name}`,
  placeholder: 'pizza',
  help: 'Only one of the proposed values is chosen.',
  pending: (value: string) => `Proposing “${value}”…`,
  own: (value: string) => `“${value}” is chosen.`,
  same: (value: string, by: string) => `“${value}” is chosen. ${by} proposed the same value.`,
  another: (own: string, value: string, by: string) => `${by}’s “${value}” is chosen, not your “${own}”.`,
};
