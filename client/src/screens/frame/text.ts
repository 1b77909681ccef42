import { defineText } from '../../ui/text/language.js';
import { formatCount, formatNumber } from '../../ui/text/sentence.js';

export const themeText = defineText('theme', {
  dark: 'Dark',
  light: 'Light',
  title: 'Switch between dark and light',
});

/** Text for the tabs that switch between the screens. */
export const viewsText = defineText('views', {
  lobby: 'Room',
  setup: 'Setup',
  cluster: 'Cluster',
  'my-node': 'My node',
  label: 'Views',
  notLoaded:
    'This screen did not load, because the server was updated or unreachable. When the server is running, reload this tab.',
});

export const topBarText = defineText('topBar', {
  tagline: 'Every tab is a node.',
  writeProtocol: 'Write a protocol',
  allLessons: 'All lessons',
  menu: 'Menu',
  projector: 'Projector',
  projectorTitle:
    'Opens the projector view: the headline, polls and the room code, without controls. Or press w here',
  code: 'Show the code and the QR code',
  voters: (n: number) => formatCount(n, 'voter'),
  nodes: (n: number) => formatCount(n, 'node'),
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
});

/** Text for a tab whose node stopped because of an error. */
export const nodeFailureText = defineText('nodeFailure', {
  stopped: 'This node stopped because of an error.',
  diskUnreadable:
    'This node’s disk is unreadable. Try restarting it, or discard its data and join as a new node.',
  hostWarning: 'A new node will not be the host of this room.',
  restart: 'Restart node',
  joinAsNew: 'Join as a new node',
});
