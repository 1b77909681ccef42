import type { MachineInfo } from './browser.js';

/** An example machine description for the tests of the benchmark reports. */
export const machine: MachineInfo = {
  browser: 'Chromium 1',
  cpu: 'a processor',
  cores: 2,
  memoryGiB: 8,
  system: 'Linux 1',
  loadBefore: 0.1,
  node: 'v20',
  date: '2026-01-01',
};
