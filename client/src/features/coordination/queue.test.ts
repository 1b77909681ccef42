import { expect, test } from 'vitest';
import type { CommandResult, QuorateApi, WatchEvent } from '../../api/types.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { DistributedQueue } from './queue.js';

const ada = { id: 'n1', name: 'Ada' };

/** A fake store that delays its responses until `settle` is called, as in slow motion. */
function slowStore() {
  const waiting: (() => void)[] = [];
  const paths: string[] = [];
  const watches: ((event: WatchEvent) => void)[] = [];
  const asked: string[] = [];
  let index = 0;
  const later = (op: string, make: () => object): Promise<CommandResult> => {
    asked.push(op);
    return new Promise((resolve) => waiting.push(() => resolve({ ok: true, ...make() } as CommandResult)));
  };
  const quorate = {
    status: () => ({ speed: 1 }),
    submit: (command: { readonly op: string; readonly path: string }) =>
      later(command.op, () => {
        if (command.op !== 'create') return { op: command.op, path: command.path, value: 'x', version: 1 };
        index += 1;
        const path = `${command.path}${`${index}`.padStart(10, '0')}`;
        paths.push(path);
        for (const listener of watches.splice(0)) listener({ path: '/q', of: 'children', index });
        return { op: 'create', path, version: 1, index };
      }),
    watch: (path: string, listener: (event: WatchEvent) => void) =>
      later('watch', () => {
        watches.push(listener);
        index += 1;
        return { op: 'list', path, paths: [...paths], index };
      }),
  } as unknown as QuorateApi;
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 200; turn += 1) {
      waiting.shift()?.();
      await undefined;
    }
  };
  return { quorate, paths, asked, settle };
}

test('creates one queue entry when join is called twice before the first call completes', async () => {
  const { quorate, paths, settle } = slowStore();
  const queue = new DistributedQueue(quorate, '/q');
  const joins = [queue.join(ada), queue.join(ada)];
  await settle();
  await Promise.all(joins);
  expect(paths).toHaveLength(1);
  expect(queue.own.value?.number).toBe(1);
});

test('keeps a single watch on the queue however many clients join', async () => {
  const { quorate, asked, settle } = slowStore();
  const queue = new DistributedQueue(quorate, '/q');
  const joined = queue.join(ada);
  await settle();
  await joined;
  for (let others = 0; others < 3; others += 1) {
    const other = quorate.submit({ op: 'create', path: '/q/n-', value: 'jun' });
    await settle();
    await other;
  }
  expect(asked.filter((op) => op === 'watch')).toHaveLength(4);
  expect(queue.entries.value).toHaveLength(4);
  expect(queue.own.value?.number).toBe(1);
});

test('lets a tab watch the queue without joining it', async () => {
  const { quorate, settle } = slowStore();
  const [screen, queue] = [new DistributedQueue(quorate, '/q'), new DistributedQueue(quorate, '/q')];
  const [followed, joined] = [screen.follow(), queue.join(ada)];
  await settle();
  await Promise.all([followed, joined]);
  expect(screen.entries.value).toHaveLength(1);
  expect(screen.own.value).toBeNull();
});

test('ignores an entry whose name does not end in a sequence number', async () => {
  const { quorate, paths, settle } = slowStore();
  paths.push('/q/n-x', '/q/n-1e999', '/q/n-0000000007');
  const queue = new DistributedQueue(quorate, '/q');
  const followed = queue.follow();
  await settle();
  await followed;
  expect(queue.entries.value?.map(({ number }) => number)).toEqual([7]);
});

test('can start watching the queue again after the first attempt failed because there was no leader', async () => {
  const { quorate, settle } = slowStore();
  const { watch } = quorate;
  const queue = new DistributedQueue(quorate, '/q');
  quorate.watch = () => Promise.reject(new Error('no leader'));
  await expect(queue.follow()).rejects.toThrow('no leader');
  quorate.watch = watch;
  const followed = queue.follow();
  await settle();
  await followed;
  expect(queue.entries.value).toEqual([]);
});

test('can release the lock that a restored node already holds', async () => {
  const cluster = new SimulatedCluster({ names: ['Ada', 'Minji', 'Jun'] });
  await cluster.control.start({ protocol: 'raft' });
  const client = cluster.control.clientOf(cluster.ownNode) ?? expect.fail('no client');
  const path = '/mutex/n-';
  await cluster.waitFor(
    client.submit({ op: 'create', path, value: 'Ada', sequential: true, ephemeral: true }),
  );
  const queue = new DistributedQueue(client, '/mutex', cluster.ownNode);
  await cluster.waitFor(queue.follow());
  expect(queue.own.value?.owner).toBe(cluster.ownNode);
  await cluster.waitFor(queue.leave());
  expect(await cluster.waitFor(client.submit({ op: 'list', path: '/mutex' }))).toMatchObject({ paths: [] });
});
