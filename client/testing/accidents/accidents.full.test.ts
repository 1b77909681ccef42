// @module-tag seeded
import { listSeeds } from '@quorate/protocols/testing/seeds.js';
import { describe, test } from 'vitest';
import { offlinePresses } from './offline.js';
import { reloadingAuthors } from './reloads.js';
import { simultaneousActions } from './simultaneous.js';
import { sleepingPhones } from './sleepers.js';

const scenarios = { ...simultaneousActions, ...offlinePresses, ...sleepingPhones, ...reloadingAuthors };

describe.each(Object.entries(scenarios))('a room %s', (_, play) => {
  test.each(listSeeds([3, 4], 2))('seed %i', play);
});
