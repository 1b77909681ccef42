import { perfectNetwork } from '@quorate/simulator/cluster/network.js';
import type { MessageFilter } from '@quorate/simulator/scripted/message-router.js';
import { ScriptedCluster } from '@quorate/simulator/scripted/scripted-cluster.js';
import { simulatedProtocols } from '@quorate/simulator/simulated.js';
import { withPatchedProtocolRole } from '@quorate/simulator/testing/runtime';
import { startSeedCluster } from '@quorate/simulator/testing/seed-cluster.js';
import { PipeliningClients } from '@quorate/simulator/workloads/pipelining-clients.js';
import { describe, expect, test } from 'vitest';
import type { Command, Json } from '../../commands/index.js';
import { seedRandom } from '../../core/index.js';

const { zab } = simulatedProtocols;

const requests: MessageFilter = { kinds: ['ClientRequests'], from: ['n1'], to: null };
const responses: MessageFilter = { kinds: ['ClientResponses'], from: null, to: ['n1'] };
const get: Command = { op: 'get', path: '/a' };
const put = (value: Json): Command => ({ op: 'put', path: '/a', value });
const countTo = (length: number): number[] => Array.from({ length }, (_, i) => i + 1);
const writesInOrder = (count: number): string[] => countTo(count).map((n) => `${n}: version ${n}`);

/** Starts three servers. n2 leads, and the client on n1 has a session. `answers` lists its answers as they arrive. */
function start(options: Json = {}, protocol = zab) {
  const cluster = new ScriptedCluster(protocol, { nodes: 3, seed: 1, options });
  const answers: string[] = [];
  let submitted = 0;
  const run = (ms: number): void => {
    cluster.run(cluster.nowMs + ms);
    expect(cluster.violation).toBeNull();
  };
  const submit = (...commands: Command[]): void => {
    for (const command of commands) {
      const id = ++submitted;
      cluster.request('n1', command, (answer) => {
        if (!answer.ok) answers.push(`${id}: ${answer.error}`);
        else if (answer.result && 'version' in answer.result)
          answers.push(`${id}: version ${answer.result.version}`);
      });
    }
    run(10);
  };
  const loseFirst = (filter: MessageFilter, ...commands: Command[]): void => {
    cluster.network.hold(filter);
    submit(...commands);
    cluster.network.handle('drop', filter, true);
    cluster.network.release(filter);
  };
  cluster.request('n1', { op: 'put', path: '/first', value: 0 }, () => undefined);
  run(500);
  expect(cluster.inspect('n1').observation?.leader).toBe('n2');
  return { cluster, network: cluster.network, answers, run, submit, loseFirst };
}

describe('FIFO client order', () => {
  test('holds for writes that are submitted after the leader has crashed', () => {
    const { cluster, answers, run, submit } = start();
    cluster.crash('n2', 0);
    for (const value of countTo(6)) {
      submit(put(value));
      run(90);
    }
    run(2_000);
    expect(answers).toEqual(writesInOrder(6));
  });

  test('pipelines writes, even with a read between them', () => {
    const { cluster, network, submit } = start();
    network.hold(responses);
    submit(put(1), put(2), get, put(3));
    expect(cluster.inspect('n2').value('/a')).toEqual({ value: 3, version: 3 });
  });

  test.each([
    ['request', requests],
    ['response', responses],
  ])('holds for large writes if the first %s is lost', (_name, filter) => {
    const { answers, run, loseFirst } = start();
    loseFirst(filter, ...countTo(20).map(() => put('x'.repeat(15_000))));
    run(1_000);
    expect(answers).toEqual(writesInOrder(20));
  });

  test('holds if the leader is too busy for some writes', () => {
    const { answers, run, submit } = start({ pendingRequestsMax: 64 });
    for (const value of countTo(3)) submit(...countTo(100).map(() => put(value)));
    run(2_000);
    expect(answers).toEqual(writesInOrder(300));
  });

  test('places a read between its neighbouring writes', () => {
    const { answers, run, submit } = start();
    submit(put(1), get, put(2), get);
    run(100);
    expect(answers).toEqual(['1: version 1', '2: version 1', '3: version 2', '4: version 2']);
  });

  test('keeps the session if many large reads lie between two writes', () => {
    const { answers, run, submit } = start();
    submit(put('x'.repeat(16_000)), ...countTo(600).map(() => get), put(2));
    run(500);
    expect(answers.at(-1)).toBe('602: version 2');
  });

  test('repeats a read that has overtaken an earlier read', () => {
    const { cluster, answers, run, loseFirst } = start();
    loseFirst(requests, get, get);
    run(20);
    cluster.request('n3', put(1), () => undefined);
    run(1_000);
    expect(answers).toEqual(['1: version 1', '2: version 1']);
  });

  test.each([
    ['read', get, 0],
    ['write', put(2), 1],
  ])('never executes a timed-out write after a later %s', (_name, later, version) => {
    const { cluster, network, answers, run, submit } = start({ requestTimeoutMs: 5_000 });
    // The first attempt stays in the network, and the retries are lost.
    const direct = { ...requests, to: ['n2'] };
    network.hold(direct);
    submit(put(1));
    cluster.setCuts(['n3', 'n2'].map((to) => ({ from: 'n1', to })));
    run(5_100);
    cluster.setCuts([]);
    submit(later);
    run(4_000);
    expect(answers).toEqual(['1: timeout', `2: version ${version}`]);
    network.release(direct);
    run(100);
    expect(cluster.inspect('n2').value('/a')?.version).toBe(version);
  });

  test('applies the request limit and the timeout to commands that wait for their turn', () => {
    const { network, answers, run, submit } = start({ requestTimeoutMs: 5_000, clientRequestsMax: 3 });
    network.hold(requests);
    for (const command of [get, put(1), get, put(2)]) submit(command);
    run(5_000);
    expect(answers).toEqual(['4: busy', '1: timeout', '2: timeout', '3: timeout']);
  });

  test('reports the known result of a write once the write before it has timed out', () => {
    const { cluster, answers, run, loseFirst } = start({ requestTimeoutMs: 5_000 });
    loseFirst(responses, put(1), put(2));
    run(20);
    for (const node of ['n2', 'n3']) cluster.crash(node, 0);
    run(5_000);
    expect(answers).toEqual(['1: timeout', '2: version 2']);
  });

  test('continues in a new session after the old one has expired', () => {
    // The store treats an id that it never issued like that of an evicted session.
    const expiring = withPatchedProtocolRole(zab, 'client', (client) => ({
      step: (state, event) => {
        if (event.type === 'propose' && event.request === 2) Object.assign(Object(state), { session: 999 });
        return client.step(state, event);
      },
    }));
    const { answers, run, submit } = start({}, expiring);
    submit(put(1), get);
    run(100);
    submit(put(2), put(3));
    run(3_000);
    expect(answers).toEqual(['1: session-expired', '2: version 0', '3: version 1', '4: version 2']);
  });

  test('holds under loss, duplication and reordering', () => {
    const cluster = startSeedCluster(zab, 3, {
      network: { ...perfectNetwork, lossChance: 0.1, duplicateChance: 0.1, straggleChance: 0.1 },
    });
    new PipeliningClients(cluster, seedRandom(1));
    cluster.run(5_000);
    expect(cluster.violation).toBeNull();
    expect(cluster.observed('node1')?.appliedIndex).toBeGreaterThan(20);
  });
});
