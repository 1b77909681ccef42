/** To take what stands still in class home, in English. */
export const homeEn = {
  title: 'Take it home',
  open: 'Take it home',
  openTitle: 'Go on from this very moment, alone and without a network',
  what: 'A page of your own that goes on from this very moment, with every node as it is now. It needs no network, and nobody else.',
  whatLast: (time: string) =>
    `A page of your own that goes on from when all stood still, at ${time}, with every node as it was. It needs no network, and nobody else.`,
  whichMoment: 'Which time that all stood still?',
  thisMoment: 'this one',
  working: 'All nodes are telling what they hold…',
  youAre: (animal: string) => `There you are ${animal}.`,
  names: 'Everybody’s name becomes an animal’s. What was written stays.',
  save: 'Save the file',
  link: 'Open it here',
  copyLink: 'Copy the link',
  away: (names: string) => `Not there, as their tabs are closed or asleep: ${names}`,
  runs: 'The class goes on: pause it first.',
  late: 'Some nodes have not told what they hold. Wait a moment, and try again.',
  gone: 'The page can’t be had any more: the server that it comes from has left.',
  noScriptsLink: 'Or open it here:',
  homework: 'Homework',
  forTeachers: 'For teachers',
  set: 'Set it as homework',
  setWhat: 'What are they to bring about?',
  note: 'Something to add, if you like',
  setHow:
    'Everybody begins at this moment, each with other animals for these names, and the page says when it is done. What they send you back, the same page reads: “For teachers”.',
  goals: {
    leads: (name: string) => `${name} leads, and not by luck`,
    struck: (word: string) => `${word} is struck out`,
    decided: (word: string) => `${word} is decided`,
  },
  /** What has kept a try from its goal. */
  because: {
    first: (name: string) => `${name} was heard first, and has won.`,
    knowsMost: (name: string) => `${name} has won: none of that majority knew more.`,
    turns: (name: string) => `It was ${name}’s turn.`,
    luck: (name: string, rival: string) =>
      `${name} has won by luck: you did nothing that kept ${rival} from winning.`,
    decided: (word: string) => `A majority got ${word}, and what is decided stays.`,
    struck: (word: string) => `Somebody who lacked ${word} came to lead, and the leader’s log counts.`,
  },
  hints: {
    first: (name: string) =>
      `Who reaches no majority can’t win. Cut links between the others, leave those of ${name}, and crash the leader.`,
    knowsMost: (name: string) =>
      `Whoever knows most is elected. Let ${name} hear a word that the others don’t.`,
    turns: (name: string) =>
      `The lead goes round, until it is ${name}’s turn. A leader is missed only when somebody says a word.`,
    struck: (word: string) =>
      `Whoever said ${word} asks for it again: crash that one. Cut off those who have it, until one of the others leads. Then repair all.`,
    decided: (word: string) =>
      `Restart who has ${word}. Keep the others from a majority of their own until that one leads.`,
  },
  otherVersion: (version: string) =>
    `This address was made with version ${version} of Quorate: here it may come to something else.`,
  bad: 'What was taken home can’t be opened: it is cut short, or from another version. Copy all of the link once more, or ask your teacher for the file. The exercises below work without it.',
};

/** Names at home, one for each of a class. */
export const animalsEn = [
  'Otter',
  'Badger',
  'Heron',
  'Fox',
  'Magpie',
  'Tiger',
  'Crane',
  'Rabbit',
  'Deer',
  'Owl',
  'Seal',
  'Turtle',
  'Squirrel',
  'Hedgehog',
  'Sparrow',
  'Whale',
  'Bear',
  'Wolf',
  'Frog',
  'Swan',
  'Beaver',
  'Goat',
  'Koala',
  'Panda',
  'Lynx',
  'Reindeer',
  'Raven',
  'Toad',
  'Zebra',
  'Camel',
  'Dolphin',
  'Eagle',
  'Weasel',
  'Giraffe',
  'Hamster',
  'Iguana',
  'Swallow',
  'Penguin',
  'Monkey',
  'Mole',
];
