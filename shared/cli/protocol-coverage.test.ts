import { expect, test } from 'vitest';
import { fuzzTargets } from '../fuzz/index.js';
import { protocolsWithMutants } from '../mutants/lists.js';
import { protocolNames } from '../src/core/index.js';
import { runnableProtocols } from '../src/manifest.js';
import { findProtocol } from '../src/registry.js';
import { planSwarm } from './swarm-plan.js';

const registered = protocolNames.filter((name) => findProtocol(name) !== null);

test('every protocol name is registered', () => {
  expect(registered).toEqual(protocolNames);
});

test.each<[string, readonly string[]]>([
  ['the list of runnable protocols', runnableProtocols()],
  ['the swarm', planSwarm(0.001).map(({ protocol }) => protocol)],
  ['the fuzzer', fuzzTargets],
  ['the mutant catalogue', protocolsWithMutants()],
])('%s covers every registered protocol', (_name, covered) => {
  expect(registered.filter((name) => !covered.includes(name))).toEqual([]);
});
