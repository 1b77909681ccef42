import { formatCount, formatNumber } from '../ui/text/sentence.js';
import { roomControlEn, signalingEn } from './control.en.js';
import { errorsEn } from './errors.en.js';
import { groupsEn } from './groups.en.js';

/**
 * English text for the pages outside a run. The text for the screens of a run is in `run.en.ts`. Other
 * languages must have the same keys in order to compile.
 */
export const en = {
  tagline: 'Every tab is a node.',

  theme: { dark: 'Dark', light: 'Light', title: 'Switch between dark and light' },

  common: {
    you: 'this tab',
    watcher: 'Watching',
    host: 'host',
    close: 'Close',
    dismiss: 'Dismiss',
    all: 'all',
    remove: 'Clear',
    onlyHost: (host: string) => `Only ${host}, the host, can do this.`,
    theHost: 'The host',
    notRunning: 'No protocol is running.',
    notWatching: 'A watch-only page can’t send commands.',
    isPast: 'You are viewing the past. Go back to now first.',
    crashed: 'This tab’s node has crashed.',
    ms: (ms: number) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms)} ms`),
    copied: 'Copied',
    notCopied: 'The browser blocked copying. Select the text above and copy it yourself.',
  },

  home: {
    intro: 'Turn a classroom’s browser tabs into a cluster, and watch real nodes reach consensus.',
    hostTitle: 'Open a room',
    hostText: 'You choose the protocol, the voters and the speed.',
    name: 'Your name',
    hostButton: 'Open a room',
    joinTitle: 'Join a room',
    joinText: 'Use the code on the projector, or a link.',
    code: 'Code or link',
    codeHint: 'maple-otter-42',
    joinButton: 'Join',
    watchButton: 'Watch only',
    rejoinTitle: 'Rejoin',
    rejoinText: 'These nodes are stored in this browser. Rejoin under the same name to get the same disk.',
    inUse: (name: string) => `${name} is open in another tab of this browser.`,
    rejoinButton: (name: string, room: string) => `${name} in ${room}`,
    needName: 'Enter your name first.',
    needCode: 'Enter the code first.',
    check: 'Before class: check the network',
    simulatedRoom: 'On your own? Try a simulated cluster',
    working: 'One moment…',
  },

  joining: {
    title: 'Joining',
    leave: 'Cancel',
    waiting: (name: string, seconds: number) =>
      `Another tab may still be running ${name}. If it does not respond within ${seconds} s, this tab takes over.`,
    takenOver: 'Another tab took over this node while this tab was asleep. Use that tab.',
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
    'not-persisted': 'This browser can no longer save the room. Leave a tab open until the lesson ends.',
    'room-discarded': 'This room was saved by an older version of Quorate. Open a new room.',
    'mixed-versions': 'Another tab in this room runs a different version. Reload both.',
    'packet-too-large': 'This tab sent the server too much at once and was briefly disconnected.',
  },

  problem: {
    title: 'Something went wrong',
    closedTitles: {
      ended: 'This room has ended',
      removed: 'This tab was removed',
    },
    home: 'Home page',
    retry: 'Try again',
    openNew: 'Open a new room',
    endedAt: (time: string) =>
      `It ended on ${time}. While this page is open, it notifies every tab that rejoins.`,
    typed: (code: string) => `You entered “${code}”. A code is two words and a number, like maple-otter-42.`,
  },

  errors: errorsEn,

  lobby: {
    ask: 'New poll…',
    scan: 'Scan to join',
    orOpen: 'or open',
    andType: 'and enter',
    copy: 'Copy link',
    enlargeCode: 'Enlarge the code',
    openTabs: 'Open 5 tabs here',
    openTabsTitle: 'Opens five more tabs in this browser, each with its own node',
    blocked: 'The browser blocked some tabs. Allow pop-ups for this page.',
    serverOnly: 'The server only does signaling. Connected tabs keep working without it.',
    serverRelays: 'Some tabs reach each other only through this server. Leave it running.',
    serverOffline: 'The server is offline. The room keeps running, but new tabs can’t join with the code.',
    serverConnecting: 'Connecting to the server…',
    check: 'Check the network',
    certificateWarning:
      'If a phone warns that the connection is not private, tap Advanced (Safari: Show Details) and continue.',
    changeAddress: 'Change address',
    changeAddressTitle: 'This computer is on several networks. Choose the one that the class uses.',
    noLan: 'This address works only on this computer.',
    mesh: 'Mesh',
    reachable: (there: number, all: number) => `${there} of ${all} reachable`,
    unreached: (names: readonly string[]) =>
      `Can’t reach ${names.join(', ')}: this Wi-Fi may isolate devices. Use a phone’s hotspot, or start the server without --relay off.`,
    meshLegend: ['filled: voter', 'outlined: non-voter', 'dotted: connecting', 'dashed: relayed'],
    tabs: (n: number) => formatCount(n, 'tab'),
    counts: (vote: number, watch: number, closed: number) =>
      [
        formatCount(vote, 'voter'),
        formatCount(watch, 'non-voter'),
        ...(closed === 0 ? [] : [`${closed} offline`]),
      ].join(', '),
    votes: 'voter',
    watches: 'non-voter',
    willVote: (name: string) => `${name} is a voter`,
    chooseProtocol: 'Choose a protocol',
    voters: 'Voters',
    crashTolerance: (k: number | null) =>
      k === null ? 'none yet' : `tolerates ${k === 0 ? 'no crashes' : formatCount(k, 'crash', 'crashes')}`,
    byzantineTolerance: (byzantineNodes: number, crashes: number) =>
      byzantineNodes > 0
        ? `tolerates f = ${formatCount(byzantineNodes, 'Byzantine node')} (n ≥ 3f + 1) or ${formatCount(crashes, 'crash', 'crashes')}`
        : `tolerates ${crashes === 0 ? 'no crashes and' : `${formatCount(crashes, 'crash', 'crashes')} but`} no Byzantine nodes`,
    suggest: 'Suggest',
    rotateVoters: 'Rotate voters',
    joined: 'You have joined.',
    keepScreenOn: 'Keep this screen on: your node is offline while it is locked.',
    electionTakes: (time: string) => `an election takes about ${time}`,
    start: (protocol: string) => `Start ${protocol}`,
    willStart: (host: string) => `Waiting for ${host} to start.`,
    votersNone: 'Choose the voters.',
    votersFew: (protocol: string, min: number) =>
      min === 3
        ? 'Two voters tolerate no crashes. Choose one, or at least three.'
        : `${protocol} needs at least ${min} voters, or one for a test.`,
    votersMany: 'Choose at most nine voters.',
    running: (protocol: string) => `${protocol} is running.`,
    viewCluster: 'View cluster',
    stop: 'Stop',
  },

  /**
   * Overrides the text of the lobby (the screen before a run starts) for broadcast protocols, because they
   * have no voters.
   */
  broadcastLobby: {
    meshLegend: ['filled: core node', 'outlined: other node', 'dotted: connecting', 'dashed: relayed'],
    counts: (core: number, others: number, closed: number) =>
      [
        formatCount(core, 'core node'),
        formatCount(others, 'other node'),
        ...(closed === 0 ? [] : [`${closed} offline`]),
      ].join(', '),
    votes: 'core',
    watches: 'other',
    willVote: (name: string) => `${name} is a core node`,
    voters: 'Core nodes',
    rotateVoters: 'Rotate core nodes',
    votersNone: 'Choose the core nodes.',
  },

  groups: groupsEn,

  control: roomControlEn,

  signaling: signalingEn,

  link: {
    self: 'this tab',
    connecting: 'connecting',
    direct: 'direct',
    turn: 'via TURN',
    relayed: 'via the server',
    backoff: 'reconnecting',
    silent: 'not responding',
    indirect: 'via other tabs',
    closed: 'closed',
    hidden: 'in background',
    crashed: 'closed or asleep',
    left: 'left',
    watching: 'watch-only',
  },

  /** Labels for the device type that a tab reports. */
  devices: { laptop: 'laptop', phone: 'phone', tablet: 'tablet' } as { readonly [device: string]: string },
  otherBrowser: 'Browser',

  views: {
    lobby: 'Room',
    cluster: 'Cluster',
    'my-node': 'My node',
    label: 'Views',
    notLoaded:
      'This screen did not load, because the server was updated or unreachable. Your node keeps running; reload this tab while the server is running.',
  },

  bar: {
    more: 'Language, theme, shortcuts',
    projector: 'Projector',
    projectorTitle:
      'Opens the projector view: the headline, polls and the room code, without controls. Or press w here',
    code: 'Show the code and the QR code',
    voters: (n: number) => formatCount(n, 'voter'),
    nodes: (n: number) => formatCount(n, 'node'),
    watching: (n: number) => `${n} watching`,
    clients: (n: number) => formatCount(n, 'client'),
    realTime: 'real time',
    slower: (times: number) => `${formatNumber(times)}× slower`,
    speed: 'Speed',
    pause: 'Pause',
    resume: 'Resume',
    paused: 'paused',
    space: 'space',
    keys: 'Shortcuts',
    leave: 'Leave',
    leaveTitle: 'Leave the room permanently. Closing the tab counts as a crash instead.',
    clearFaults: 'Heal all',
    clearFaultsTitle: 'Heal the network, clear all faults, restart crashed nodes and resume',
    offlineHint: (names: string) =>
      `Offline: ${names}. Unlock the phone, or reopen the tab with its link or the same name.`,
  },

  look: {
    unknown: 'no report yet',
    running: '',
    candidate: 'candidate',
    leader: 'leader',
    'stale-leader': 'stale leader',
    cut: 'partitioned',
    silent: 'silent',
    crashed: 'crashed',
    left: 'left',
    stopped: 'stopped',
  },
};

export type Strings = typeof en;
