import { defineText } from '../ui/text/language.js';
import { formatCount, formatNumber } from '../ui/text/sentence.js';

/** Text for the controls and the status that a tab shows only after it has joined. */
export const runControlsText = defineText('runControls', {
  projector: 'Projector',
  projectorTitle:
    'Opens the projector view: the headline, polls and the room code, without controls. Or press w here',
  voters: (n: number) => formatCount(n, 'voter'),
  realTime: 'real time',
  slower: (times: number) => `${formatNumber(times)}× slower`,
  speed: 'Speed',
  paused: 'paused',
  leaveTitle: 'Leave the room permanently. Closing the tab counts as a crash instead.',
  clearFaults: 'Heal all',
  clearFaultsTitle: 'Heal the network, clear all faults, restart crashed nodes and resume',
  offlineHint: (names: string) =>
    `Offline: ${names}. Unlock the phone, or reopen the tab with its link or the same name.`,
});
