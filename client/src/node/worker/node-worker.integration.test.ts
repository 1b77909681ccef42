import { createCustomProtocol } from '@quorate/grader/programs';
import type { Command } from '@quorate/protocols/commands';
import { clientInstanceName, getProcessNamesForNode, serverInstanceName } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { DiskError, ProgramFailure } from '@quorate/runtime';
import { encodeOperation } from '@quorate/runtime/store';
import type { TraceEvent } from '@quorate/runtime/trace';
import { deriveNodeId, encodeTraceEvents } from '@quorate/runtime/wire';
import { describe, expect, test } from 'vitest';
import { loadEngine, readExample } from '../../../../shared/grader/testing/programs.js';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import { VirtualDisks } from '../../../testing/node/virtual-disks.js';
import {
  createChannelPair,
  createFakeKeyPair,
  createFakeSignatureScheme,
  createVirtualWorkerClock,
} from '../../../testing/node/virtual-ports.js';
import type { FromWorkerMessage, RunConfig, ToWorkerMessage } from './messages.js';
import { NodeWorker } from './node-worker.js';
import * as registry from './registry.js';

const run = 'run1';
const idOf = (name: string): string => deriveNodeId(createFakeKeyPair(name).publicKey);
const [adaId, benId] = [idOf('ada'), idOf('ben')];
const findProtocol = (name: string) =>
  registry.findProtocol(name) ?? expect.fail(`${name} is not registered`);

/** Returns the message that starts a run. Ada and Ben are the voters by default. */
function startRun(protocol: string, changes: Partial<RunConfig> = {}): ToWorkerMessage {
  const instances = getProcessNamesForNode(findProtocol(protocol), true);
  const config = { run, protocol, voters: [adaId, benId], options: {}, instances };
  return { type: 'run', run: { ...config, faults: [], breakpoints: [], ...changes } };
}

/** Creates the clock and disks for a group of workers, whose pages forward frames to each other. */
function createWorld(loadProgram = () => findProtocol('raft')) {
  const clock = new VirtualClock();
  const disks = new VirtualDisks();
  const workers = new Map<string, NodeWorker>();
  /** Starts a worker that takes `loadMs` to load the protocols. By default, its user's program is Raft. */
  const startWorker = (name: string, loadMs = 0) => {
    const self = idOf(name);
    const posted: FromWorkerMessage[] = [];
    const trace: TraceEvent[] = [];
    const worker = new NodeWorker({
      post: (message) => {
        posted.push(message);
        if (message.type !== 'frames') return;
        for (const { to, frame } of message.frames)
          clock.after(2, () => workers.get(to)?.receive({ type: 'frame', from: self, frame, isBulk: false }));
      },
      openDisk: (node, options, done) => {
        const opened = disks.open(node, options, (afterMs, callback) => clock.after(afterMs, callback));
        if (opened instanceof DiskError) throw opened;
        clock.after(1, () => done(opened));
      },
      loadProgram: (_options, done) => clock.after(100, () => done(loadProgram())),
      loadRegistry: (done) => clock.after(loadMs, () => done(registry)),
      clock: createVirtualWorkerClock(clock),
      wallMs: () => clock.now(),
      signatures: createFakeSignatureScheme(clock),
      encodeEvents: (events) => {
        trace.push(...events);
        return encodeTraceEvents(events);
      },
    });
    workers.set(self, worker);
    const send = (...messages: readonly ToWorkerMessage[]): void => {
      for (const message of messages) worker.receive(message);
    };
    const identity = { self, keys: createFakeKeyPair(name), fence: { generation: 1 } };
    send({ type: 'open', ...identity, room: 'r', incarnation: 1, seed: workers.size, mustExist: false });
    let id = 0;
    const propose = (operation: Uint8Array): void => {
      id += 1;
      send({ type: 'requests', requests: [{ id, run, kind: 'propose', operation }] });
    };
    return {
      worker,
      posted,
      send,
      broadcast: (text: string) => propose(encodeValue(text)),
      submit: (command: Command) => propose(encodeOperation(command)),
      messages: <Type extends FromWorkerMessage['type']>(type: Type) => filterByType(posted, type),
      events: <Type extends TraceEvent['type']>(type: Type) => filterByType(trace, type),
      /** Returns previews of the other nodes' broadcasts that this node has delivered. */
      delivered: () =>
        filterByType(trace, 'delivery').flatMap(({ origin, preview }) => (origin === self ? [] : [preview])),
    };
  };
  return { clock, disks, startWorker };
}

function filterByType<Item extends { readonly type: string }, Type extends Item['type']>(
  items: readonly Item[],
  type: Type,
) {
  return items.filter((item): item is Extract<Item, { type: Type }> => item.type === type);
}

/** Starts Ada's worker, which sends its trace without delay, and gives it 300 ms to execute the messages. */
function startAlone(...messages: readonly ToWorkerMessage[]) {
  const world = createWorld();
  const ada = world.startWorker('ada');
  const execute = (...commands: readonly ToWorkerMessage[]): void => {
    ada.send(...commands);
    world.clock.advance(300);
  };
  execute({ type: 'traceLive', isLive: true }, ...messages);
  return { ...world, ...ada, execute };
}

/** Starts two linked workers that run a protocol. Ada's takes `loadMs` to load the protocols. */
function startPair(protocol: string, { hasChannel = false, loadMs = 0, options = {} } = {}) {
  const { clock, startWorker } = createWorld();
  const [ada, ben] = [startWorker('ada', loadMs), startWorker('ben')];
  const ends = createChannelPair(clock);
  for (const [{ send }, peer, channel] of [
    [ada, benId, ends[0]],
    [ben, adaId, ends[1]],
  ] as const) {
    send({ type: 'peer', peer, up: true });
    if (hasChannel) send({ type: 'channel', peer, channel });
    channel.open();
    send(startRun(protocol, { options }));
  }
  return { clock, ada, ben, ends };
}

const raftAlone = startRun('raft', { voters: [adaId] });
const linkToBen = { type: 'peer', peer: benId, up: true } as const;

describe('links', () => {
  test('a worker switches to a direct data channel even while it is still loading the protocol code', () => {
    const { clock, ada, ben } = startPair('best-effort', { hasChannel: true, loadMs: 3_000 });
    clock.advance(4_000);
    const viaPage = ben.messages('frames');
    ben.broadcast('pizza');
    ada.broadcast('kimbap');
    clock.advance(5_000);
    expect(ada.delivered()).toEqual([expect.stringContaining('pizza')]);
    expect(ben.delivered()).toEqual([expect.stringContaining('kimbap')]);
    expect(ben.messages('frames')).toEqual(viaPage);
    expect([...ada.messages('violation'), ...ben.messages('violation')]).toEqual([]);
  });

  test.each([true, false])(
    'messages that arrive while a worker is still loading are later delivered in order (direct data channel: %s)',
    (hasChannel) => {
      const { clock, ada, ben } = startPair('best-effort', { hasChannel, loadMs: 3_000 });
      for (const text of ['pizza', 'bulgogi']) {
        clock.advance(500);
        ben.broadcast(text);
      }
      clock.advance(8_000);
      expect(ada.delivered()).toEqual([expect.stringContaining('pizza'), expect.stringContaining('bulgogi')]);
      expect([...ada.messages('violation'), ...ben.messages('violation')]).toEqual([]);
    },
  );

  test.each([
    ['the page detaches it', { type: 'channel', peer: benId, channel: null }],
    ['the link goes down', { ...linkToBen, up: false }],
  ] as const)('closes a data channel when %s', (_, message) => {
    const { ada, ends } = startPair('best-effort', { hasChannel: true });
    ada.send(message);
    expect(ends[0].readyState).toBe('closed');
  });

  test('reports to the runtime that a link went up or down', () => {
    const { execute, events } = startAlone(startRun('raft'));
    execute(linkToBen, { ...linkToBen, up: false });
    const changes = events('peer').filter(({ instance }) => instance === serverInstanceName);
    expect(changes.map(({ up }) => up)).toEqual([true, false]);
  });

  test('reports a peer that sends a frame of another version, and keeps its data channel if the frame was bulk data', () => {
    const { clock, ada, ends } = startPair('best-effort', { hasChannel: true });
    clock.advance(100);
    ada.send({ type: 'frame', from: benId, frame: Uint8Array.of(0xc1, 0xc1), isBulk: true });
    expect(ada.messages('violation')).toMatchObject([{ from: benId, code: 'wrong-version' }]);
    expect(ends[0].readyState).toBe('open');
  });

  test('reports a peer that sends invalid data on its data channel', () => {
    const { clock, ada, ends } = startPair('best-effort', { hasChannel: true });
    clock.advance(100);
    ends[1].send(new Uint8Array(20));
    clock.advance(10);
    expect(ada.messages('violation')).toMatchObject([{ from: benId, code: 'malformed' }]);
  });

  test('a protocol withdraws its link request when the page reports that the attempt failed', () => {
    const { execute, messages } = startAlone(startRun('gossip'));
    const withdrawals = () => messages('wantLink').filter(({ wanted }) => !wanted);
    expect(withdrawals()).toEqual([]);
    execute({ type: 'linkFailed', peer: benId });
    expect(withdrawals()).toContainEqual(expect.objectContaining({ peer: benId }));
  });
});

describe('requests', () => {
  test('a burst of writes is batched except in slow motion, and the remainder is not held back', () => {
    const options = { oneEntryPerCommand: false };
    const { clock, ada } = startPair('raft', { hasChannel: true, loadMs: 3_000, options });
    const operation = encodeOperation({ op: 'put', path: '/lunch', value: 'pizza' });
    const entriesPerMessage = () =>
      ada
        .events('sent')
        .flatMap(({ instance, info }) => (instance === clientInstanceName ? [info.entries] : []));
    const submit = (count: number): readonly number[] => {
      const before = entriesPerMessage().length;
      const requests = Array.from(
        { length: count },
        (_, id) => ({ id, run, kind: 'propose', operation }) as const,
      );
      ada.send({ type: 'requests', requests });
      clock.advance(6_000);
      return entriesPerMessage().slice(before);
    };
    // The first write waits for the election.
    submit(1);
    expect(submit(300)).toEqual([4, 4, 2]);
    expect(submit(1)).toEqual([1]);
    ada.send({ type: 'speed', speed: 0.9, paused: false });
    expect(submit(300)).toEqual([128, 128, 44]);
  });

  test('posts each reply once, and the replies of one turn together', () => {
    const { clock, broadcast, messages } = startAlone();
    for (const count of [2, 1]) {
      for (let i = 0; i < count; i += 1) broadcast('pizza');
      clock.run();
    }
    expect(messages('answers').map(({ answers }) => answers.map(({ id }) => id))).toEqual([[1, 2], [3]]);
  });

  test.each([
    ['nobody before the page has named the administrators', undefined, false],
    ['no node that is not an administrator', [idOf('jun')], false],
    ['an administrator', [adaId, benId], true],
    ['any node if the administrators are not restricted', null, true],
  ])('accepts a leadership transfer from %s', (_, nodes, isAccepted) => {
    const { clock, ada, ben } = startPair('raft');
    if (nodes !== undefined) for (const { send } of [ada, ben]) send({ type: 'administrators', nodes });
    clock.advance(1_500);
    const [follower, to] = ada.events('role').at(-1)?.role === 'leader' ? [ben, benId] : [ada, adaId];
    follower.send({ type: 'control', id: 7, run, action: { kind: 'transferLeadership', to } });
    clock.advance(500);
    const answers = follower.messages('answers').flatMap((message) => message.answers);
    expect(answers).toMatchObject(isAccepted ? [{ id: 7, answer: { ok: true } }] : []);
  });
});

describe('runs', () => {
  const otherRun = startRun('raft', { run: 'run10', voters: [adaId] });

  test('stopping a run keeps its data, from which it recovers', () => {
    const { execute, events } = startAlone(raftAlone);
    execute({ type: 'stop', run });
    expect(events('stopped')).not.toEqual([]);
    execute(raftAlone);
    const starts = events('started').filter(({ instance }) => instance === serverInstanceName);
    expect(starts.map(({ recovered }) => recovered)).toEqual([false, true]);
  });

  test('ending a run stops it and deletes its data, but not the data of other runs', () => {
    const { execute, events, messages, disks } = startAlone(raftAlone, otherRun);
    const storedRuns = () => [...(disks.contentsOf(adaId)?.keys() ?? [])].map((area) => area.split('/')[0]);
    expect(storedRuns()).toContain(run);
    execute({ type: 'end', run });
    expect(new Set(events('stopped').map((event) => event.run))).toEqual(new Set([run]));
    expect(storedRuns()).not.toContain(run);
    expect(storedRuns()).toContain('run10');
    expect(messages('failed')).toEqual([]);
  });

  test('never rejoins an ended run, even after a restart', () => {
    const { clock, startWorker } = startAlone({ type: 'end', run });
    const restarted = startWorker('ada');
    restarted.send(raftAlone, otherRun);
    clock.advance(1_500);
    expect(new Set(restarted.events('started').map((event) => event.run))).toEqual(new Set(['run10']));
  });

  test('starts a server in a run that the node joined as a client', () => {
    const { execute, events } = startAlone(startRun('raft', { instances: [clientInstanceName] }));
    execute({ type: 'extend', run, instances: [clientInstanceName, serverInstanceName] });
    expect(events('started').map(({ instance }) => instance)).toEqual([
      clientInstanceName,
      serverInstanceName,
    ]);
  });

  test('queues commands until a user’s program has loaded', () => {
    const { clock, send, messages, events } = startAlone();
    send(startRun('raft', { protocol: 'custom' }), { type: 'sync', id: 7 });
    clock.advance(50);
    expect(messages('stepped')).toEqual([]);
    clock.advance(500);
    expect(messages('stepped')).toEqual([{ type: 'stepped', id: 7, error: null }]);
    expect(events('started')).not.toEqual([]);
  });

  test.each([
    ['has loaded its program', 60, 0],
    ['has a link', 0, 500],
  ])('delivers a program’s message that is sent before its receiver %s', async (_, startMs, linkMs) => {
    const engine = await loadEngine();
    const instances = [await engine.instantiate(), await engine.instantiate()];
    const { clock, startWorker } = createWorld(() =>
      createCustomProtocol('ping', readExample('ping.ts'), instances),
    );
    const [ada, ben] = [startWorker('ada'), startWorker('ben')];
    const start = startRun('raft', { protocol: 'custom', instances: [serverInstanceName] });
    clock.advance(100);
    const operation = encodeValue({ type: 'ping', to: 'n2' });
    ada.send(start, { type: 'requests', requests: [{ id: 1, run, kind: 'propose', operation }] });
    clock.after(startMs, () => ben.send(start));
    clock.after(linkMs, () => {
      ada.send(linkToBen);
      ben.send({ ...linkToBen, peer: adaId });
    });
    clock.advance(3_000);
    expect(ada.messages('answers')).toMatchObject([{ answers: [{ answer: { ok: true } }] }]);
  });

  test('a node that is not a voter does not run a user’s program', () => {
    const program = startRun('raft', { protocol: 'custom', voters: [benId, idOf('jun')] });
    const { clock, messages, events } = startAlone(program, { type: 'sync', id: 7 });
    clock.advance(500);
    expect(events('started')).toEqual([]);
    expect(messages('stepped')).toHaveLength(1);
  });

  test('rejects messages from a node that was removed, but only in the run that the membership is for', () => {
    const { clock, ada, ben } = startPair('best-effort');
    const membership = { servers: [adaId, benId], retired: [], removed: [benId], participants: null };
    clock.advance(100);
    ada.send({ type: 'membership', run: 'run2', membership });
    ben.broadcast('pizza');
    clock.advance(100);
    ada.send({ type: 'membership', run, membership });
    ben.broadcast('bulgogi');
    clock.advance(1_500);
    expect(ada.delivered()).toEqual([expect.stringContaining('pizza')]);
  });

  test('traces a keyframe on request', () => {
    const { execute, events } = startAlone(raftAlone);
    const before = events('keyframe').length;
    execute({ type: 'keyframe' });
    expect(events('keyframe').length).toBeGreaterThan(before);
  });
});

describe('faults', () => {
  const faults = [{ id: 'f', fault: { kind: 'drop', from: adaId, to: benId, rate: 1 } }] as const;
  const spec = { strategies: ['silent'], plan: 1, colluders: [] } as const;
  const silent = { type: 'setByzantine', run, spec } as const;
  const correct = { ...silent, spec: null };
  const raft = startRun('raft');

  test.each([
    ['with the run', [startRun('raft', { faults })]],
    ['later', [raft, { type: 'faults', run, faults }]],
  ] as const)('applies a link fault that is set %s, and counts the affected messages', (_, commands) => {
    const { clock, messages } = startAlone(linkToBen, ...commands);
    clock.advance(1_000);
    expect(messages('frames')).toEqual([]);
    expect(messages('summary').at(-1)?.faultCounts['f']).toBeGreaterThan(0);
  });

  test.each([
    ['set before the run starts', [silent, raft], true],
    ['set during the run', [raft, silent], true],
    ['cleared before the run starts', [silent, correct, raft], false],
    ['cleared during the run', [silent, raft, correct], false],
  ])('follows a Byzantine behaviour that is %s', (_, commands, isSilent) => {
    const { clock, messages } = startAlone(linkToBen, ...commands);
    clock.advance(1_000);
    expect(messages('frames').length === 0).toBe(isSilent);
  });
});

describe('speed and breakpoints', () => {
  const breakpoints = [{ id: 'b', breakpoint: { action: 'crash', on: { event: 'send' } } }] as const;
  const fire = { kind: 'fire', instance: serverInstanceName, timer: 'election' } as const;

  test('a paused node fires a timer only when it is stepped', () => {
    const { clock, execute, messages } = startAlone(
      linkToBen,
      { type: 'speed', speed: 1, paused: true },
      startRun('raft'),
    );
    clock.advance(1_000);
    expect(messages('frames')).toEqual([]);
    execute(
      { type: 'step', id: 1, run, step: fire },
      { type: 'step', id: 2, run, step: { ...fire, timer: 'lunch' } },
    );
    expect(messages('frames')).not.toEqual([]);
    expect(messages('stepped')).toMatchObject([
      { id: 1, error: null },
      { id: 2, error: 'not-pending' },
    ]);
  });

  test('sends the trace more often in slow motion', () => {
    const { clock, send, events } = startAlone(raftAlone, { type: 'speed', speed: 0.5, paused: false });
    const before = events('keyframe').length;
    send({ type: 'keyframe' });
    clock.advance(40);
    expect(events('keyframe').length).toBeGreaterThan(before);
  });

  test.each([
    ['with the run', [startRun('raft', { breakpoints })]],
    ['later', [startRun('raft'), { type: 'breakpoints', run, breakpoints }]],
  ] as const)('sends its trace before it reports hitting a breakpoint that is set %s', (_, commands) => {
    const { clock, startWorker } = createWorld();
    const { send, messages, events } = startWorker('ada');
    send(linkToBen, ...commands);
    while (messages('breakpointHit').length === 0 && clock.now() < 1_000) clock.advance(1);
    expect(messages('breakpointHit')).toMatchObject([{ run, hit: { id: 'b', action: 'crash' } }]);
    expect(events('breakpoint')).toHaveLength(1);
  });
});

describe('failures', () => {
  test.each([
    ['a corrupt disk', new DiskError('corrupt', 'why'), 'unreadable-disk'],
    ['a lost disk', new DiskError('lost', 'why'), 'unreadable-disk'],
    ['a disk that is open elsewhere', new DiskError('held', 'why'), 'other'],
    ['a disk that a newer tab has taken over', new DiskError('superseded', 'why'), 'other'],
    ['a failure of a user’s program', new ProgramFailure('why'), 'program'],
    ['any other error', new Error('why'), 'other'],
    ['a thrown string', 'why', 'other'],
  ])('classifies %s at startup', (_, cause, kind) => {
    const { worker, posted } = createWorld().startWorker('ada');
    worker.fail(cause);
    expect(posted).toEqual([{ type: 'failed', reason: 'why', kind }]);
  });

  test('names the root cause of an error', () => {
    const { worker, posted } = createWorld().startWorker('ada');
    worker.fail(
      new Error('no write', { cause: new Error('no flush', { cause: new RangeError('no space') }) }),
    );
    expect(posted).toMatchObject([{ reason: 'no write (RangeError: no space)' }]);
  });

  test('sends its buffered trace before it reports a failure, and does not call a disk that opened unreadable', () => {
    const { worker, posted } = startAlone({ type: 'traceLive', isLive: false }, raftAlone);
    worker.fail(new DiskError('io', 'why'));
    expect(posted.slice(-2)).toMatchObject([{ type: 'trace' }, { type: 'failed', kind: 'other' }]);
  });

  test.each([
    ['starting', raftAlone],
    ['ending', { type: 'end', run }],
  ] as const)('fails if a disk write fails after %s a run', (_, command) => {
    const { execute, disks, messages } = startAlone();
    disks.erase(adaId);
    execute(command);
    expect(messages('failed')[0]?.reason).toContain('the disk was removed');
  });

  test('fails if the run has an unknown protocol', () => {
    const { messages } = startAlone(startRun('raft', { protocol: 'epaxos' }));
    expect(messages('failed')).toMatchObject([
      { reason: expect.stringContaining('unknown protocol epaxos') },
    ]);
  });
});
