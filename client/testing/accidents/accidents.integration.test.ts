import { test } from 'vitest';
import { offlinePresses } from './offline.js';
import { reloadingAuthors } from './reloads.js';
import { sleepingPhones } from './sleepers.js';

// The full suite adds further seeds, and the simultaneous actions.
const scenarios = { ...offlinePresses, ...sleepingPhones, ...reloadingAuthors };

test.each(Object.entries(scenarios))('a room %s', (_, play) => play(2));
