import { expect, test } from 'vitest';
import { fuzzTargetNames } from '../fuzz/index.js';
import { listProtocolNames } from '../src/manifest.js';
import { planSwarmSimulations } from './commands/swarm.js';

test.each<[string, readonly string[]]>([
  ['the swarm', planSwarmSimulations(0.001).map(({ protocol }) => protocol)],
  ['the fuzzer', fuzzTargetNames],
])('%s covers every registered protocol', (_name, covered) => {
  expect(covered).toEqual(expect.arrayContaining([...listProtocolNames()]));
});
