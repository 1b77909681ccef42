/** Ways that a class of one has gone, in English. */
export const branchesEn = {
  title: 'Ways it has gone',
  goOn: 'Go on from here',
  goOnTitle: 'Another way begins at this moment. This one stays as it is.',
  undo: 'Take back',
  without: 'Without…',
  withoutTitle: 'The same once more, but for one thing that you did',
  nothingDone: 'You have done nothing yet.',
  first: 'First way',
  another: 'Another way',
  leftOut: (what: string) => `Without: ${what}`,
  goBackFirst: 'Go back to an earlier moment first.',
  against: {
    same: (way: string) => `Nothing has come out differently from “${way}” so far.`,
    first: (way: string) => `The first difference from “${way}”.`,
    other: (here: string, there: string) => `Here: ${here}. There: ${there}.`,
    onlyHere: (here: string) => `Here: ${here}. The other way did not have that by then.`,
    beyond: (here: string) => `Here: ${here}. That way has not come so far.`,
    onlyThere: (there: string) => `There: ${there}. Here that has not happened.`,
    otherRun: (way: string) => `This is another run than in “${way}”.`,
    notPlayed: (way: string) => `Open “${way}” once to compare the two.`,
    decided: (word: string) => `“${word}” is decided`,
    said: (word: string) => `“${word}” is said`,
    aWord: 'one more word',
  },
  message: {
    press: 'messages can be pressed',
    between: (message: string, from: string, to: string) => `${message} from ${from} to ${to}`,
    lose: 'Lose it',
    deliver: 'Deliver it now',
  },
  damaged:
    'This address is cut short or damaged, so the lab begins anew. Copy all of it once more, or ask for it again.',
  otherVersion: (version: string) =>
    `This link was made with Quorate ${version}. It may give a different result in this version.`,
  removed: {
    savedRun:
      'This link contains a run or homework saved from a class, which Quorate no longer opens. Ask your teacher for a recording, or try the exercises below.',
    earlierRun:
      'This link points to a moment in an earlier run, which Quorate no longer shows. The latest run is shown instead.',
  },
  see: 'See it',
  onTheWay: 'All that has happened is played once more…',
  farEnough: 'Stop here',
  tooLong:
    'An hour has passed. If you reload this page, you are back at that moment: what comes now is not kept.',
  done: {
    crash: (name: string) => `${name} crashes`,
    restart: (name: string) => `${name} comes back`,
    message: 'a message',
    deliver: (message: string, from: string, to: string) => `${message} from ${from} to ${to} comes first`,
    lose: (message: string, from: string, to: string) => `${message} from ${from} to ${to} is lost`,
    fire: (name: string) => `a timer of ${name} fires first`,
    lies: 'a node becomes Byzantine',
    leads: (name: string) => `${name} is to lead`,
    starts: (protocol: string) => `${protocol} starts`,
    calm: 'all is well again',
    noFault: 'a fault ends',
    other: 'something else',
  },
};
