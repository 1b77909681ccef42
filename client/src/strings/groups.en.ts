import { formatCount, formatNumber } from '../ui/text/sentence.js';

/** English text for groups, which are separate clusters that run side by side in one room. */
export const groupsEn = {
  nextShortcut: 'next group',
  name: (n: number) => `Group ${n}`,
  /** The short label for narrow layouts. */
  label: 'Groups',
  howMany: 'Number of clusters',
  one: 'One cluster',
  of: (size: number) => `Groups of ${size}`,
  needs: (size: number) => `A group needs ${size} tabs.`,
  plan: (groups: number, rest: number) =>
    `${formatCount(groups, 'group')}, ${rest === 0 ? 'no tabs left over' : `${formatNumber(rest)} watching`}`,
  each: (survives: string) => `each group ${survives}`,
  watch: 'Watch',
  byHand: 'To move a tab, choose another group in the list of tabs.',
  groupOf: (name: string) => `${name}’s group`,
  newGroup: 'new group',
  watches: 'watching',
  start: (protocol: string, groups: number) => `Start ${protocol} in ${formatCount(groups, 'group')}`,
  none: 'There are too few tabs for a group of this size.',
  few: (group: string, min: number) =>
    min === 3
      ? `${group} has two voters, which tolerate no crashes. Give it three, or one.`
      : `${group} has too few voters for this protocol. Give it ${min}, or one.`,
  many: (group: string) => `${group} has more than nine voters.`,
  running: (groups: number) => `${formatCount(groups, 'group is', 'groups are')} running.`,
  stop: 'Stop',
  stopAll: 'Stop all',
  overview: 'Overview',
  yours: 'yours',
  delivered: (n: number) => `${formatNumber(n)} delivered`,
  faults: (n: number) => formatCount(n, 'fault'),
  offline: (n: number) => `${formatNumber(n)} offline`,
  pauseAll: 'Pause all',
  resumeAll: 'Resume all',
  watching: (n: number) => `${formatCount(n, 'tab')} watching`,
  count: (n: number) => formatCount(n, 'group'),
  elsewhere: (group: string) => `Your node is in ${group}. Switch to that group to submit a command.`,
  onlyWatches: 'This tab is not in a group, so it can only watch.',
  outside: 'You are watching',
  outsideText: 'This tab is not in a group. You can watch any group in the cluster view.',
};
