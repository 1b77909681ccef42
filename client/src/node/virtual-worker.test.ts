import { bytesToHex } from '@noble/hashes/utils.js';
import { instancesAt, type NodeId, nextFloat, seedRandom } from '@quorate/shared/core';
import { findProtocol } from '@quorate/shared/registry';
import { type Command, decodeResult, encodeOperation } from '@quorate/shared/store';
import type { TraceEvent } from '@quorate/shared/trace';
import { decodeEvents, nodeIdOf } from '@quorate/shared/wire';
import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../mesh/virtual-network.js';
import { Lab, type LabOptions, type LabOutcome } from './lab.js';
import { VirtualDisks } from './virtual-disks.js';
import { virtualKeys } from './virtual-ports.js';
import { startVirtualWorker } from './virtual-worker.js';
import type { LabRun } from './worker/messages.js';

const transitMs = 2;

/** A cluster of fully connected nodes that all take part in one run. */
class Wired {
  readonly time = new VirtualClock();
  readonly labs = new Map<NodeId, Lab>();
  /** Every message sent between nodes, with its time. */
  readonly messages: string[] = [];
  readonly crashes: string[] = [];
  readonly #random: () => number;
  readonly #disks: VirtualDisks;
  readonly #events: TraceEvent[] = [];

  constructor(protocol: string, names: readonly string[], seed = 1) {
    const state = seedRandom(seed);
    this.#random = () => nextFloat(state);
    this.#disks = new VirtualDisks(() => 1 + this.#random());
    const keys = names.map(virtualKeys);
    const nodes = keys.map(({ publicKey }) => nodeIdOf(publicKey));
    for (const [index, node] of nodes.entries())
      this.labs.set(node, this.open(node, { keys: keys[index] ?? virtualKeys('nobody') }));
    const found = findProtocol(protocol);
    const run: LabRun = {
      run: 'run1',
      protocol,
      voters: nodes,
      options: {},
      instances: found === null ? [] : instancesAt(found, true),
      faults: [],
      salvage: null,
    };
    for (const lab of this.labs.values()) {
      for (const { publicKey } of keys) lab.publicKey(nodeIdOf(publicKey), publicKey);
      lab.run(run);
    }
    for (const node of nodes) this.#link(node, true);
  }

  open(self: NodeId, options: Pick<LabOptions, 'keys'> & Partial<LabOptions>): Lab {
    return new Lab({
      self,
      room: 'maple-otter-42',
      fence: { generation: 1 },
      returning: false,
      listener: {
        onFrames: (frames) => {
          for (const { to, frame } of frames) this.#carry(self, to, frame.slice());
        },
        onWantLink: () => undefined,
        onReached: () => undefined,
        onHeadlines: () => undefined,
        onTrace: ({ story }) => {
          this.#events.push(...(decodeEvents(story, 1_000_000) as readonly TraceEvent[]));
        },
        onCrash: (why) => this.crashes.push(why),
        onViolation: (from, _code, why) => expect.fail(`${from}: ${why}`),
      },
      createWorker: (events) => startVirtualWorker(this.time, this.#disks, events),
      scheduler: this.time,
      random: this.#random,
      ...options,
    });
  }

  lab(node: NodeId): Lab {
    return this.labs.get(node) ?? expect.fail(`there is no ${node}`);
  }

  crash(node: NodeId): void {
    this.lab(node).crash('by button');
    this.#link(node, false);
  }

  restart(node: NodeId): void {
    this.lab(node).restart();
    this.#link(node, true);
  }

  loseDisk(node: NodeId): void {
    this.#disks.lose(node);
  }

  /** Advances time until the condition holds, and fails after one minute. */
  until(isSo: () => boolean): void {
    const untilMs = this.time.now() + 60_000;
    while (!isSo()) {
      if (this.time.now() > untilMs) expect.fail('the condition did not hold within a minute');
      this.time.advance(10);
    }
  }

  /** Waits for a leader and returns it, based on the latest role reported by each running node. */
  leader(): NodeId {
    const leading = (): NodeId | undefined => {
      const last = new Map<NodeId, string>();
      for (const event of this.#events)
        if (event.type === 'role' && event.instance === 'server') last.set(event.node, event.role);
      return [...this.labs.keys()].find((node) => last.get(node) === 'leader' && this.lab(node).alive);
    };
    this.until(() => leading() !== undefined);
    return leading() ?? '';
  }

  ask(node: NodeId, command: Command): unknown {
    const outcomes: LabOutcome[] = [];
    const kind = command.op === 'get' ? 'read' : 'propose';
    this.lab(node).request('run1', kind, encodeOperation(command), (outcome) => outcomes.push(outcome));
    this.until(() => outcomes.length > 0);
    const [outcome] = outcomes;
    return outcome !== undefined && outcome !== 'crashed' && outcome.ok
      ? decodeResult(outcome.result)
      : outcome;
  }

  /** Returns the index of the last entry that a node's store has applied. */
  applied(node: NodeId): number {
    const events = this.#events.filter((event) => event.type === 'applied' && event.node === node);
    const last = events.at(-1);
    return last?.type === 'applied' ? last.last : 0;
  }

  #link(node: NodeId, up: boolean): void {
    for (const other of this.labs.keys()) {
      if (other === node || !this.lab(other).alive) continue;
      this.lab(other).peer(node, up);
      this.lab(node).peer(other, up);
    }
  }

  #carry(from: NodeId, to: NodeId, frame: Uint8Array<ArrayBuffer>): void {
    this.messages.push(`${this.time.now()} ${from} ${to} ${bytesToHex(frame)}`);
    this.time.after(transitMs, () => this.lab(to).receive(from, frame));
  }
}

const names = ['ada', 'ben', 'eve'] as const;
const put = (value: number): Command => ({ op: 'put', path: '/x', value });
const get: Command = { op: 'get', path: '/x' };

describe('nodes in virtual time', () => {
  test('elects a new Raft leader after a crash, and the old leader catches up after restarting', () => {
    const room = new Wired('raft', names);
    const first = room.leader();
    expect(room.ask(first, put(7))).toMatchObject({ ok: true });
    room.crash(first);
    const second = room.leader();
    expect(second).not.toBe(first);
    expect(room.ask(second, put(8))).toMatchObject({ ok: true });
    room.restart(first);
    room.until(() => room.applied(first) >= room.applied(second));
    expect(room.ask(first, get)).toMatchObject({ ok: true, value: 8 });
    expect(room.crashes).toEqual(['by button']);
  });

  test('recovers committed data after all nodes crash at once', () => {
    const room = new Wired('raft', names);
    expect(room.ask(room.leader(), put(7))).toMatchObject({ ok: true });
    for (const node of room.labs.keys()) room.crash(node);
    for (const node of room.labs.keys()) room.restart(node);
    expect(room.ask(room.leader(), get)).toMatchObject({ ok: true, value: 7 });
  });

  test('signs and verifies messages so that PBFT commits a command', () => {
    const room = new Wired('pbft', [...names, 'mia']);
    const [node = ''] = room.labs.keys();
    expect(room.ask(node, put(7))).toMatchObject({ ok: true });
  });

  test('sends the same messages at the same times for the same seed', () => {
    const messages = (seed: number): readonly string[] => {
      const room = new Wired('raft', names, seed);
      const leader = room.leader();
      room.ask(leader, put(7));
      room.crash(leader);
      room.leader();
      room.restart(leader);
      room.time.advance(1_000);
      return room.messages;
    };
    expect(messages(1)).toEqual(messages(1));
    expect(messages(1)).not.toEqual(messages(2));
  });
});

describe('restarting a node', () => {
  test('crashes when its disk is removed and refuses to restart without it', () => {
    const room = new Wired('raft', names);
    const node = room.leader();
    room.loseDisk(node);
    expect(room.ask(node, put(7))).toBe('crashed');
    expect(room.crashes).toEqual([expect.stringContaining('the disk was removed')]);
    room.restart(node);
    room.until(() => room.crashes.length === 2);
    expect(room.crashes[1]).toBe(`the disk of node ${node} is gone`);
    expect(room.lab(node).alive).toBe(false);
  });

  test('stops the old tab when another tab takes over the node, and the old tab cannot restart', () => {
    const room = new Wired('raft', names);
    const keys = virtualKeys(names[0]);
    const node = nodeIdOf(keys.publicKey);
    room.leader();
    const successor = room.open(node, { keys, fence: { generation: 2 }, returning: true });
    room.ask(node, put(7));
    const why = 'another tab has taken over this node, so this tab must stop';
    expect(room.crashes).toEqual([expect.stringContaining(why)]);
    room.restart(node);
    room.until(() => room.crashes.length === 2);
    expect(room.crashes[1]).toBe(why);
    expect(successor.alive).toBe(true);
  });
});

test('emits nothing from a terminated worker and loses its pending writes', () => {
  const time = new VirtualClock();
  const heard: string[] = [];
  const disks = new VirtualDisks(() => 5);
  const keys = virtualKeys('ada');
  const self = nodeIdOf(keys.publicKey);
  const worker = startVirtualWorker(time, disks, {
    onMessage: ({ type }) => heard.push(type),
    onError: (why) => heard.push(why),
  });
  const open = { type: 'open', self, room: 'r', life: 1, seed: 1, keys, fence: { generation: 1 } } as const;
  worker.post({ ...open, mustExist: false });
  time.advance(10);
  expect(heard).toEqual(['opened']);
  worker.post({ type: 'end', run: 'run1' });
  worker.post({ type: 'inputs', id: 1, run: 'run1', instance: 'server' });
  time.advance(3);
  expect(heard).toEqual(['opened', 'inputs']);
  worker.post({ type: 'inputs', id: 2, run: 'run1', instance: 'server' });
  worker.terminate();
  time.advance(10_000);
  expect(heard).toEqual(['opened', 'inputs']);
  const areas: string[] = [];
  const again = disks.open(self, { mustExist: true }, (afterMs, callback) => time.after(afterMs, callback));
  if (again instanceof Error) throw again;
  again.disk.list((_error, found) => areas.push(...found, 'no more'));
  time.advance(0);
  expect(areas).toEqual(['no more']);
});
