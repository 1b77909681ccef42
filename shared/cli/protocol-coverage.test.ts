import { expect, test } from 'vitest';
import { fuzzTargetNames } from '../fuzz/index.js';
import { listProtocolsWithMutants } from '../mutants/lists.js';
import { protocolNames } from '../src/core/index.js';
import { listProtocolNames } from '../src/manifest.js';
import { findProtocol } from '../src/registry.js';
import { planSwarmSimulations } from './commands/swarm.js';

const registered = protocolNames.filter((name) => findProtocol(name) !== null);

test('the protocol registry contains exactly the protocols listed in `protocolNames`', () => {
  expect(registered).toEqual(protocolNames);
});

test.each<[string, readonly string[]]>([
  ['the list of runnable protocols', listProtocolNames()],
  ['the swarm', planSwarmSimulations(0.001).map(({ protocol }) => protocol)],
  ['the fuzzer', fuzzTargetNames],
  ['the mutant catalogue', listProtocolsWithMutants()],
])('%s covers every registered protocol', (_name, covered) => {
  expect(registered.filter((name) => !covered.includes(name))).toEqual([]);
});
