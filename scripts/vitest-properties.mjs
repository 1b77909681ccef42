// Runs before each test file. Without a seed, fast-check would derive one from the time.
import { listSeeds } from '@quorate/shared/testing/seeds';
import fc from 'fast-check';

const [seed = 1] = listSeeds([1], 1);
fc.configureGlobal({ seed });
