import { clientInstanceName, getProcessNamesForNode } from '@quorate/shared/core';
import { DiskError } from '@quorate/shared/runtime';
import { encodeOperation } from '@quorate/shared/store';
import { deriveNodeId, encodeTraceEvents, encodeValue } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import { createChannelPair } from '../../../testing/node/virtual-channel.js';
import { VirtualDisks } from '../../../testing/node/virtual-disks.js';
import {
  createFakeKeyPair,
  createFakeSignatureScheme,
  createVirtualWorkerClock,
} from '../../../testing/node/virtual-ports.js';
import { NodeWorker } from './node-worker.js';
import * as registry from './registry.js';

/** Starts two workers that run a protocol. The `slow` worker takes 3 s to load the protocols. */
function startPair({ hasChannel }: { readonly hasChannel: boolean }, protocolName = 'best-effort') {
  const protocol = registry.findProtocol(protocolName) ?? expect.fail(`${protocolName} is not registered`);
  const requestBatchSizes: number[] = [];
  const clock = new VirtualClock();
  const disks = new VirtualDisks();
  const workers = new Map<string, NodeWorker>();
  const create = (name: string, loadMs: number) => {
    const keys = createFakeKeyPair(name);
    const self = deriveNodeId(keys.publicKey);
    const delivered: string[] = [];
    const worker = new NodeWorker({
      post: (message) => {
        if (message.type === 'failed' || message.type === 'violation') expect.fail(message.reason);
        if (message.type !== 'frames') return;
        for (const { to, frame } of message.frames)
          clock.after(2, () => workers.get(to)?.receive({ type: 'frame', from: self, frame, isBulk: false }));
      },
      openDisk: (node, options, done) => {
        const opened = disks.open(node, options, (afterMs, run) => clock.after(afterMs, run));
        if (opened instanceof DiskError) throw opened;
        clock.after(1, () => done(opened));
      },
      loadProgram: () => expect.unreachable(),
      loadRegistry: (done) => clock.after(loadMs, () => done(registry)),
      clock: createVirtualWorkerClock(clock),
      wallMs: () => clock.now(),
      signatures: createFakeSignatureScheme(clock),
      encodeEvents: (events) => {
        for (const event of events)
          if (event.type === 'delivery' && event.origin !== self) delivered.push(event.preview);
        for (const event of events)
          if (event.type === 'sent' && event.instance === clientInstanceName)
            requestBatchSizes.push(event.info.entries);
        return encodeTraceEvents(events);
      },
    });
    workers.set(self, worker);
    const fence = { generation: 1 };
    worker.receive({ type: 'open', self, room: 'r', incarnation: 1, seed: 1, keys, fence, mustExist: false });
    let id = 0;
    const broadcast = (text: string): void => {
      id += 1;
      const request = { id, run: 'run1', kind: 'propose', operation: encodeValue(text) } as const;
      worker.receive({ type: 'requests', requests: [request] });
    };
    return { self, worker, delivered, broadcast };
  };
  const [slow, fast] = [create('ada', 3_000), create('ben', 0)];
  const ends = createChannelPair(clock);
  for (const [{ worker }, { self: peer }, channel] of [
    [slow, fast, ends[0]],
    [fast, slow, ends[1]],
  ] as const) {
    worker.receive({ type: 'peer', peer, up: true });
    if (hasChannel) worker.receive({ type: 'channel', peer, channel });
    channel.open();
    const run = { run: 'run1', protocol: protocol.name, voters: [slow.self, fast.self], options: {} };
    const instances = getProcessNamesForNode(protocol, true);
    worker.receive({
      type: 'run',
      run: { ...run, instances, faults: [], breakpoints: [] },
    });
  }
  return { clock, slow, fast, requestBatchSizes };
}

test('a worker switches to a direct data channel even while it is still loading the protocol code', () => {
  const { clock, slow, fast } = startPair({ hasChannel: true });
  clock.advance(4_000);
  fast.broadcast('pizza');
  slow.broadcast('kimbap');
  clock.advance(5_000);
  expect(slow.delivered).toEqual([expect.stringContaining('pizza')]);
  expect(fast.delivered).toEqual([expect.stringContaining('kimbap')]);
});

test.each([true, false])(
  'messages that arrive while a worker is still loading are later delivered in order (direct data channel: %s)',
  (hasChannel) => {
    const { clock, slow, fast } = startPair({ hasChannel });
    for (const text of ['pizza', 'bulgogi']) {
      clock.advance(500);
      fast.broadcast(text);
    }
    clock.advance(8_000);
    expect(slow.delivered).toEqual([expect.stringContaining('pizza'), expect.stringContaining('bulgogi')]);
  },
);

test('a burst of writes is sent in full batches, and the remainder is not held back', () => {
  const { clock, slow: follower, requestBatchSizes } = startPair({ hasChannel: true }, 'raft');
  const operation = encodeOperation({ op: 'put', path: '/lunch', value: 'pizza' });
  const submit = (count: number): readonly number[] => {
    const requests = Array.from(
      { length: count },
      (_, id) => ({ id, run: 'run1', kind: 'propose', operation }) as const,
    );
    follower.worker.receive({ type: 'requests', requests });
    clock.advance(6_000);
    return requestBatchSizes.splice(0);
  };
  // The first write waits for the election and opens the session.
  submit(1);
  expect(submit(300)).toEqual([128, 128, 44]);
  expect(submit(1)).toEqual([1]);
});
