import { controlEn, introductionsEn } from './control.en.js';
import { errorsEn } from './errors.en.js';
import { groupsEn } from './groups.en.js';
import { protocolNamesEn } from './protocol-names.en.js';
import { num } from './sentence.js';

/**
 * The texts of the page, in English, but for those of a run's screens, which stand in `run.en.ts`. Other languages have the same keys, or they don't
 * compile.
 */
export const en = {
  other: '한국어',
  tagline: 'Every tab is a node.',

  theme: { dark: 'Dark', light: 'Light', title: 'Change between dark and light' },
  languageTitle: '한국어로 보기',

  common: {
    you: 'this tab',
    watcher: 'Watching',
    host: 'host',
    close: 'Close',
    dismiss: 'Dismiss',
    all: 'all',
    remove: 'End',
    onlyHost: (host: string) => `Only ${host}, the host, can do this.`,
    theHost: 'The host',
    notRunning: 'Nothing runs now.',
    notWatching: 'A watching page sends no commands.',
    isPast: 'This is what was before. Go back to now first.',
    crashed: 'This tab’s node has crashed.',
    ms: (ms: number) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms)} ms`),
    copied: 'Copied',
    notCopied: 'The browser blocked copying. Select the text above and copy it yourself.',
  },

  front: {
    what: 'Turn the tabs of a classroom into a cluster: each tab is a real node, and everyone watches them agree.',
    hostTitle: 'Open a room',
    hostText: 'You pick who votes and at what pace it runs.',
    name: 'Your name',
    hostButton: 'Open a room',
    joinTitle: 'Join a room',
    joinText: 'With the code on the screen in front, or its link.',
    code: 'Code or link',
    codeHint: 'maple-otter-42',
    joinButton: 'Join',
    watchButton: 'Only watch',
    keptTitle: 'Come back',
    keptText: 'This browser was these nodes. Coming back under the same name brings back the same disk.',
    inUse: (name: string) => `A tab of this browser is ${name} now.`,
    keptButton: (name: string, room: string) => `${name} in ${room}`,
    needName: 'Write a name first.',
    needCode: 'Write the code first.',
    check: 'Before class: check this room’s network',
    alone: 'Alone? Try it in a class of your own',
    working: 'One moment…',
  },

  joining: {
    title: 'Joining',
    leave: 'Stop',
    waiting: (name: string, seconds: number) =>
      `A tab may still be ${name} here. If it does not answer within ${seconds} s, this one takes its place.`,
    succeeded: 'Another tab has taken over as this node while this one slept. Use that one.',
    slow: 'This is taking longer than usual. Still waiting… If nothing happens, close other tabs and reload.',
    noServer:
      'The server is not responding. Still trying… Check your network, and that the server is running.',
  },

  nodeFailure: {
    stopped: 'This node stopped because of an error.',
    diskUnreadable:
      'This node’s disk is unreadable. Try restarting it, or discard its data and join as a new node.',
    hostWarning: 'A new node will not be the host of this room.',
    restart: 'Restart node',
    joinAsNew: 'Join as a new node',
  },

  notices: {
    'server-upgraded':
      'The server now runs another version of Quorate. Reload this tab to reconnect as the same node.',
    'load-failed': errorsEn['load-failed'],
    'no-links':
      'This browser can’t reach other tabs: it has no WebRTC, and the server does not relay. Use another browser.',
    'not-kept': 'This browser does not keep the room any more. Leave a tab open until the lesson ends.',
    'mixed-versions': 'Another tab here is older or newer than this one. Reload both.',
    'packet-too-large': 'This tab sent the server too much at once and was cut off for a moment.',
  },

  problem: {
    title: 'That did not work',
    overTitles: {
      ended: 'This room has ended',
      removed: 'This tab was removed',
    },
    again: 'To the front page',
    retry: 'Try again',
    openNew: 'Open a new room',
    endedAt: (time: string) =>
      `It ended on ${time}. While this page is open, it tells that to everybody who comes back to the room.`,
    typed: (code: string) =>
      `You asked for “${code}”. A code looks like maple-otter-42: two words and a number.`,
  },

  errors: errorsEn,

  lobby: {
    ask: 'Ask something…',
    scan: 'Scan to join',
    orOpen: 'or open',
    andType: 'and type',
    copy: 'Copy link',
    wholeScreen: 'Show the code large',
    openTabs: 'Open 5 tabs here',
    openTabsTitle: 'Opens five more tabs of this browser, each a node of its own',
    blocked: 'The browser held some tabs back: allow pop-ups for this page.',
    serverOnly: 'This server only introduces tabs to each other. Once they have met it may be unplugged.',
    serverRelays: 'Some tabs reach each other only through this server. Leave it running.',
    serverOffline: 'The server is away. The room goes on; nobody new can join by the code.',
    serverConnecting: 'Looking for the server…',
    check: 'Check the network',
    warns: 'Does a phone warn that this is not private? Press Advanced (Safari: Show Details), and go on.',
    changeAddress: 'Change address',
    changeAddressTitle: 'This computer is in several networks. Choose the one that the class is in.',
    noLan: 'This address works on this machine only.',
    mesh: 'Mesh',
    reachable: (there: number, all: number) => `${there} of ${all} reachable`,
    unreached: (names: readonly string[]) =>
      `No way from here to ${names.join(', ')}: this Wi-Fi may keep devices apart. Use a phone’s hotspot, or start the server without --relay off.`,
    meshLegend: ['filled: will vote', 'outlined: watches', 'dotted: connecting', 'dashed: by a server'],
    tabs: (n: number) => (n === 1 ? '1 tab' : `${n} tabs`),
    counts: (vote: number, watch: number, closed: number) =>
      [`${vote} vote`, `${watch} watch`, ...(closed === 0 ? [] : [`${closed} gone`])].join(', '),
    votes: 'votes',
    watches: 'watches',
    willVote: (name: string) => `${name} votes`,
    what: 'What shall the class run?',
    voters: 'Voters',
    survives: (k: number | null) =>
      k === null
        ? 'nobody yet'
        : k === 0
          ? 'survives no crash'
          : k === 1
            ? 'survives 1 crash'
            : `survives ${k} crashes`,
    bears: (liars: number, crashes: number) =>
      liars === 0 && crashes === 0
        ? 'survives no crash and no liar'
        : `survives ${liars === 0 ? 'no liar' : liars === 1 ? '1 liar' : `${liars} liars`}, ${liars === 0 ? 'but' : 'or'} ${crashes === 1 ? '1 crash' : `${crashes} crashes`}`,
    suggest: 'Suggest',
    handRound: 'Hand the vote round',
    youAreIn: 'You are in.',
    keepOn: 'Keep this screen on: while it is dark, your node is gone.',
    electionTakes: (time: string) => `an election takes about ${time}`,
    start: (protocol: string) => `Start ${protocol}`,
    willStart: (host: string) => `${host} will start.`,
    votersNone: 'Choose who votes.',
    votersFew: (protocol: string, min: number) =>
      min === 3
        ? 'Two voters survive no crash: choose one, or three and more.'
        : `${protocol} takes ${min} voters and more, or one alone to try it.`,
    votersMany: 'At most nine can vote.',
    running: (protocol: string) => `${protocol} is running.`,
    toStage: 'To the Stage',
    stop: 'Stop',
  },

  groups: groupsEn,

  control: controlEn,

  introductions: introductionsEn,

  protocols: protocolNamesEn,

  link: {
    self: 'this tab',
    connecting: 'connecting',
    direct: 'direct',
    turn: 'through TURN',
    relayed: 'through the server',
    backoff: 'trying again',
    silent: 'silent',
    indirect: 'over other tabs',
    closed: 'closed',
    hidden: 'tab hidden',
    crashed: 'closed or asleep',
    left: 'left',
    watching: 'watching page',
  },

  /** Kinds of devices, by what a tab tells of its browser. */
  devices: { laptop: 'laptop', phone: 'phone', tablet: 'tablet' } as { readonly [device: string]: string },
  otherBrowser: 'Browser',

  views: {
    lobby: 'Room',
    stage: 'Stage',
    mine: 'My node',
    label: 'Views',
    notLoaded:
      'This screen did not load, because the server was updated or unreachable. Your node keeps running; reload this tab while the server is running.',
  },

  bar: {
    more: 'Language, theme, keys',
    wall: 'The wall',
    wallTitle:
      'A page for the projector: the story, the question and the code, and nothing to press. Or press w here',
    code: 'Show the code and the QR code',
    voters: (n: number) => (n === 1 ? '1 voter' : `${n} voters`),
    watching: (n: number) => `${n} watching`,
    clients: (n: number) => (n === 1 ? '1 client' : `${n} clients`),
    realTime: 'real time',
    slower: (times: number) => `${num(times)}× slower`,
    pace: 'Pace',
    pause: 'Pause',
    resume: 'Resume',
    paused: 'paused',
    space: 'space',
    keys: 'Keys',
    leave: 'Leave',
    leaveTitle: 'Leave the room for good. Closing the tab is a crash, not this.',
    calm: 'Repair all',
    calmTitle: 'End all faults and lies, restart what was crashed, resume',
    openAgain: (names: string) =>
      `Gone: ${names}. Unlock the phone, or open the tab again, by its link or under its name.`,
  },

  look: {
    unknown: 'not heard of yet',
    running: '',
    candidate: 'asks for votes',
    leader: 'leader',
    'stale-leader': 'stale leader',
    cut: 'cut off',
    silent: 'silent',
    crashed: 'crashed',
    left: 'left',
    stopped: 'stopped',
  },
};

export type Strings = typeof en;
