import { defineText } from '../../ui/text/language.js';
import { formatCount, formatNumber } from '../../ui/text/sentence.js';

export const inspectorText = defineText('inspector', {
  title: 'Inspector',
  back: 'Back',
  digest: 'store digest',
  waiting: (name: string) => `Pending at ${name}`,
  nothingPending: 'No pending messages or timers.',
  slowNetwork: (times: string) => `slow network: timeouts ${times}× as long`,
  details: 'Full state',
  count: (n: number) => formatCount(n, 'message'),
  more: (n: number) => `and ${formatNumber(n)} more`,
  carries: (n: number) => (n === 0 ? 'heartbeat' : formatCount(n, 'entry', 'entries')),
  left: (left: string, all: string) => `${left} of ${all} left`,
});

/** Text for the inspector of a message. */
export const messageText = defineText('message', {
  inspect: (kind: string) => `Inspect this ${kind}`,
  status: { inFlight: 'in flight', delivered: 'delivered', untracked: 'not in flight' },
  fields: 'Fields',
  addedFields: 'Optimisations, not in the paper',
  lost: {
    cut: 'link cut',
    drop: 'dropped',
    'no-link': 'no link',
    overflow: 'queue full',
    crashed: 'receiver down',
    'stale-run': 'receiver not in this run',
    'no-instance': 'no such process',
    unauthorised: 'sender not authorised',
    invalid: 'invalid',
    forged: 'forged',
  },
  answers: { yes: 'accepted', no: 'rejected' },
  result: 'result',
  entries: 'entries',
  thisMessage: 'This message',
  dueIn: (time: string) => `Arrives in ${time}.`,
  laterMessages: (from: string, to: string) => `Later messages from ${from} to ${to}`,
  delay: (by: string) => `Delay all by ${by}`,
  duplicate: 'Duplicate all',
  cut: 'Drop all',
});

export const faultsText = defineText('faults', {
  clock: {
    crawl: 'Almost stopped',
    slow: 'Half speed',
    fast: 'Double speed',
    ahead: 'Jump ahead 8 s',
    back: 'Freeze for 8 s',
    of: (name: string) => `${name}’s clock`,
    isAhead: (by: string) => `jumped ahead by ${by}`,
    isBehind: (by: string) => `frozen for ${by}`,
    rate: (rate: number) => (rate < 1 ? `runs ${Math.round(1 / rate)}× too slow` : `runs ${rate}× too fast`),
  },
  crash: 'Crash',
  restart: 'Restart',
  restartWithEmptyDisk: 'Restart with an empty disk',
  drop: (percent: number) => `Drop ${percent}% of messages`,
  titles: { cut: 'Cut', drop: 'Drop', delay: 'Delay', duplicate: 'Duplicate' },
  active: 'Active faults',
  tabs: (n: number) => formatCount(n, 'tab'),
  affected: (n: number) => (n === 0 ? 'no messages affected yet' : `${formatCount(n, 'message')} affected`),
  isCrashed: 'This node has crashed.',
  hasLeft: 'This node has left the room.',
  tabClosed: 'This node’s tab is closed. Reopen the tab to restart it.',
});
