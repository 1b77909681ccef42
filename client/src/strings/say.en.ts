/** Words by one press, what became of them, and each one's part, in English. Names and words come marked already. */
export const sayEn = {
  own: 'a word of yours',
  at: (name: string) => `Say it at ${name}`,
  typed: 'Type it yourself',
  hint: 'Press a word, and see what becomes of it.',
  waits: (word: string) => `Your ${word} waits.`,
  waitsWhy: {
    paused: 'The lab is paused.',
    'no-majority': 'Too few are up to decide anything.',
    'no-leader': 'It can be decided once somebody leads.',
  },
  nobodyLeads: 'Nobody leads now. Your words wait until somebody does.',
  answerComes: 'It is decided, but the answer has not come yet.',
  noAnswer: (needed: number, of: number) => `No answer yet. It takes ${needed} of ${of} to decide it.`,
  decided: (word: string) => `Your ${word} is decided.`,
  chosenWhy: 'Nothing else can be chosen any more.',
  said: (word: string) => `You have said ${word}.`,
  failed: (word: string) => `Nobody knows what became of your ${word}.`,
  lastWords: 'Everybody’s last word',
  nothing: 'nothing yet',
  hide: 'Hide this word',
  show: 'Show it again',
  hidden: 'Hidden on every screen',
  toldBy: (name: string) => `as ${name} knows it`,
  /** For a tab without a vote, where a cut has parted those who vote; `leader` is null where nobody leads on its side. */
  side: (leader: string | null, up: number, of: number, decides: boolean) =>
    `You are on ${leader === null ? 'a side without a leader' : `${leader}’s side`}: ${up} of ${of}.${decides ? '' : ' Your words wait.'}`,
  /** What a broadcast promises, by its protocol. */
  promises: {
    'best-effort': 'You tell each node yourself. If you crash before you are through, some never hear it.',
    reliable: 'If one node that stays has it, all that stay get it.',
    gossip: 'Neighbours hand it on until everybody who stays has it.',
  } as { readonly [protocol: string]: string },
};
