/** English text for playground branches, undo and links that replay a run. */
export const branchesEn = {
  title: 'Branches',
  goOn: 'Branch from here',
  goOnTitle: 'Starts a new branch at this time. The current branch is kept.',
  undo: 'Undo',
  without: 'Replay without…',
  withoutTitle: 'Replays the run without one of your actions',
  nothingDone: 'You have not done anything yet.',
  first: 'First branch',
  another: 'New branch',
  leftOut: (what: string) => `Without: ${what}`,
  goBackFirst: 'Go back to an earlier event first.',
  against: {
    same: (way: string) => `No difference from “${way}” so far.`,
    first: (way: string) => `The first difference from “${way}”.`,
    other: (here: string, there: string) => `This branch: ${here}. The other: ${there}.`,
    onlyHere: (here: string) => `This branch: ${here}. That had not happened in the other.`,
    beyond: (here: string) => `This branch: ${here}. The other has not run this far.`,
    onlyThere: (there: string) => `The other branch: ${there}. That has not happened here.`,
    otherRun: (way: string) => `“${way}” is a different run.`,
    notPlayed: (way: string) => `Open “${way}” once to compare the two.`,
    decided: (word: string) => `“${word}” is committed`,
    said: (word: string) => `“${word}” is broadcast`,
    aWord: 'another command',
  },
  message: {
    press: 'select a message to drop or deliver it',
    between: (message: string, from: string, to: string) => `${message} from ${from} to ${to}`,
    lose: 'Drop',
    deliver: 'Deliver now',
  },
  damaged:
    'This link is incomplete or damaged, so the playground starts from the beginning. Copy the whole link, or ask for it again.',
  otherVersion: (version: string) =>
    `This link was made with Quorate ${version}. It may give a different result in this version.`,
  removed: {
    savedRun:
      'This link contains a run or homework saved from a class, which Quorate no longer opens. Ask your teacher for a recording, or try the challenges below.',
    earlierRun:
      'This link points to a moment in an earlier run, which Quorate no longer shows. The latest run is shown instead.',
  },
  see: 'Show',
  onTheWay: 'Replaying the run…',
  farEnough: 'Stop here',
  tooLong:
    'The one-hour limit has been reached. Further actions are not saved, and a reload returns to this point.',
  done: {
    crash: (name: string) => `${name} crashes`,
    restart: (name: string) => `${name} restarts`,
    message: 'a message',
    deliver: (message: string, from: string, to: string) => `${message} from ${from} to ${to} arrives first`,
    lose: (message: string, from: string, to: string) => `${message} from ${from} to ${to} is dropped`,
    fire: (name: string) => `${name}’s timer fires first`,
    lies: 'a node becomes Byzantine',
    leads: (name: string) => `leadership is transferred to ${name}`,
    starts: (protocol: string) => `${protocol} starts`,
    calm: 'all faults are cleared',
    noFault: 'a fault is cleared',
    other: 'another action',
  },
};
