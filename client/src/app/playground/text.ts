import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/lists.en.js';
import { pluralize } from '../../ui/text/sentence.js';

/** Text for playground branches, undo and links that replay a run. */
export const branchesText = defineText('branches', {
  title: 'Branches',
  branchHere: 'Branch from here',
  branchHereHint: 'Try something else from this time. The current branch is kept.',
  noCounterexample:
    'This link names a counterexample that does not exist. Rules… in the protocol menu lists them.',
  startsBranch: 'This starts a new branch.',
  undoMenu: 'Undo…',
  undo: 'Undo last action',
  undoHint: 'Returns to the moment before it, in a new branch.',
  undoShortcut: 'undo (playground only)',
  withoutHint: 'Or replay up to now without one action:',
  nothingDone: 'You have not done anything yet.',
  first: 'First branch',
  another: 'New branch',
  leftOut: (what: string) => `Without: ${what}`,
  damaged:
    'This link is incomplete or damaged, so the playground starts from the beginning. Copy the whole link, or ask for it again.',
  otherVersion: (version: string) =>
    `This link was made with Quorate ${version}. It may give a different result in this version.`,
  otherFormat:
    'This link was made with another version of Quorate and can’t be opened here, so the page starts from the beginning. Open it in that version, or ask for a new link.',
  share: {
    title: 'Share this run',
    about:
      'The page’s address records the run so far. Anyone who opens it can replay the run and continue it.',
    oneBranch: (branch: string) => `The link contains only the displayed branch, “${branch}”.`,
    link: 'Link',
    localFile:
      'This page is a file on your computer, so nobody else can open its address. Send a recording instead, which opens in any playground.',
  },
  replaying: 'Replaying the run…',
  stopHere: 'Stop here',
  tooLong:
    'The one-hour limit has been reached. Further actions are not saved, and a reload returns to this point.',
  actions: {
    restartWithEmptyDisk: (name: string) => `${name} restarts with an empty disk`,
    crash: (name: string) => `${name} crashes`,
    restart: (name: string) => `${name} restarts`,
    message: 'a message',
    deliver: (message: string, from: string, to: string) => `${message} from ${from} to ${to} arrives first`,
    duplicate: (message: string, from: string, to: string) =>
      `${message} from ${from} to ${to} is duplicated`,
    delay: (message: string, from: string, to: string) => `${message} from ${from} to ${to} is delayed`,
    lose: (message: string, from: string, to: string) => `${message} from ${from} to ${to} is dropped`,
    fire: (name: string) => `${name}’s timer fires first`,
    play: (name: string) => `${name} chooses its messages`,
    choose: (from: string, to: string) => `${from} chooses a message for ${to}`,
    byzantine: 'a node becomes Byzantine',
    leads: (name: string) => `leadership is transferred to ${name}`,
    clearFaults: 'all faults are cleared',
    noFault: 'a fault is cleared',
    noFaults: 'all link and clock faults are cleared',
    manyFaults: (count: number) => `${count} faults are injected`,
    isolated: (names: readonly string[]) =>
      `${summarizeNames(names)} ${pluralize(names.length, 'is', 'are')} partitioned from the others`,
    split: (count: number) => `the network splits into ${count} partitions`,
    anyNode: 'any node',
    fromTo: (from: readonly string[], to: readonly string[]) =>
      `messages from ${summarizeNames(from)} to ${summarizeNames(to)}`,
    between: (one: readonly string[], other: readonly string[]) =>
      `messages between ${one.join(', ')} and ${other.join(', ')}`,
    share: (percent: number, messages: string) => `${percent}% of ${messages}`,
    linkFaults: {
      cut: (messages: string) => `${messages} are blocked`,
      delay: (messages: string) => `${messages} are delayed`,
      drop: (messages: string) => `${messages} are dropped`,
      duplicate: (messages: string) => `${messages} are duplicated`,
    },
    clock: (name: string) => `${name}’s clock is skewed`,
    submit: (name: string, command: string) => `${name} submits ${command}`,
    correctAgain: 'a Byzantine behaviour ends',
    reveal: (name: string) => `${name}’s behaviour is revealed`,
    voters: (names: readonly string[]) => `the voters change to ${summarizeNames(names)}`,
    stop: 'the run is stopped',
    other: 'another action',
  },
});

/** Text for the panel that sets up the simulated cluster. */
export const playgroundSetupText = defineText('playgroundSetup', {
  title: 'Playground',
  intro:
    'Every node is simulated in this page. Crash nodes, cut links, and go back in time to try something else.',
  nodes: 'Nodes',
  toggleVoter: 'Select a node to change its role.',
  stopFirst: 'Stop the run to change the nodes or their roles.',
  nodeCount: 'Number of nodes',
  openRecording: 'Open a recording',
});
