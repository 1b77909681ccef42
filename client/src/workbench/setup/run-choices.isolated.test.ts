import { getFreeClusterOptions } from '@quorate/protocols/manifest';
import { expect, test } from 'vitest';
import { chooseRaftExtensions, getChosenOptions } from './run-choices.js';

test('turns PreVote and CheckQuorum on and off again, and keeps the other options', () => {
  const others = getFreeClusterOptions('raft');
  for (const isOn of [true, false]) {
    chooseRaftExtensions(isOn);
    expect(getChosenOptions('raft')).toEqual({ ...others, preVote: isOn, checkQuorum: isOn });
  }
});
