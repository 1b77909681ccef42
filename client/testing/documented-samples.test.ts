import { readFileSync } from 'node:fs';
import {
  ClusterHistory,
  createSimulatedIdentity,
  rewindBranch,
  simulatedProtocols,
} from '@quorate/simulator';
import { expect, test } from 'vitest';
import { Stage } from '../src/activities/stage/stage.js';
import { SimulatedCluster } from '../src/cluster/simulated/simulated-cluster.js';
import { tabsExcept, waitForLeader } from './simulated-room/room-helpers.js';
import { createSimulatedRoom } from './simulated-room/simulated-room.js';

/**
 * Runs the first code block that contains `text` in a Markdown file, and then evaluates the expression
 * `result`.
 */
function runSample(file: string, text: string, variables: object, result = ''): Promise<unknown> {
  const page = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');
  const code = page.match(/(?<=```[jt]s\n).*?(?=```)/gs)?.find((block) => block.includes(text));
  if (code === undefined) throw new Error(`${file} has no sample with ${text}`);
  const run = new Function(...Object.keys(variables), `return (async () => {\n${code}return ${result};})();`);
  return run(...Object.values(variables));
}

test('the first API sample reads its value after crashing a node', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { quorate } = sim.host;
  await sim.waitFor(runSample('docs/api.md', 'crash', { quorate }));
  expect(quorate.history().at(-1)).toMatchObject({ type: 'ok', f: 'get', value: 'pizza' });
});

test('the breakpoint sample lets only one follower receive the next command', async () => {
  const sim = createSimulatedRoom(3, 1);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol: 'raft' }));
  const leader = waitForLeader(sim, sim.tabs);
  const followers = tabsExcept(sim.tabs, leader);
  await sim.waitFor(
    runSample('docs/api.md', 'breakpoints', { quorate, leader: leader.id, jun: followers[0]?.id }),
  );
  await sim.waitFor(leader.quorate.submit({ op: 'put', path: '/a', value: 1 }));
  sim.advance(2_000);
  const { lastIndex } = leader.quorate.status();
  expect(followers.map((tab) => lastIndex - tab.quorate.status().lastIndex)).toEqual([0, 1]);
});

test('the simulated cluster sample commits its broadcast', async () => {
  const result = 'cluster.readStatus().nodes[ada].decided.join()';
  expect(await runSample('client/src/cluster/README.md', 'new', { SimulatedCluster }, result)).toContain(
    'pizza',
  );
});

test('the documented example pauses the cluster before the leader replicates a new log entry', async () => {
  const result = `Object.entries(stage.status.nodes)
    .filter(([, { observation }]) => observation.lastIndex === stage.status.nodes[leader].observation.lastIndex)`;
  const variables = { SimulatedCluster, Stage };
  expect(await runSample('client/src/activities/stage/README.md', 'new', variables, result)).toHaveLength(1);
});

test('the simulated room sample elects a leader', async () => {
  const [file, result] = [
    'client/testing/simulated-room/README.md',
    'sim.tab(1).quorate.status().nodes[sim.tab(1).quorate.status().leader].observation.epoch',
  ];
  expect(await runSample(file, 'sim', { createSimulatedRoom }, result)).toBeGreaterThan(0);
});

test('the history sample returns to the original branch', async () => {
  const identities = ['Ada', 'Minji', 'Jun'].map(createSimulatedIdentity);
  const voters = identities.map(({ id }) => id);
  const raft = {
    protocol: simulatedProtocols.raft,
    protocolOptions: simulatedProtocols.raft.parseOptions({}),
  };
  const options = { ...raft, room: 'room', run: 'run', identities, voters, seed: 1 };
  const variables = { ClusterHistory, rewindBranch, options, node: voters[0], onTrace: () => undefined };
  const actions = await runSample('shared/simulator/README.md', 'new', variables, 'history.branch.actions');
  expect(actions).toMatchObject([{ action: { type: 'crash' } }]);
});
