import {
  encodeTestMessageFrame,
  type HarnessNode,
  harnessRunId,
  RuntimeHarness,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { protocols } from '../../registry.js';
import { parseTraceEvent } from '../../trace/schema.js';
import { maxInboxBytes, sleepThresholdMs, slowMotionTransitMs } from '../limits.js';

const counts = (node: HarnessNode): unknown => node.runtime.run(harnessRunId)?.faultCounts();

describe('cluster speed', () => {
  it('adds no artificial message delay at normal speed', () => {
    const harness = new RuntimeHarness({ nodes: 2, transitMs: 2 }).start();
    harness.n1.sendText(harness.n2, 'a');
    const sentAtMs = harness.scheduler.nowMs;
    harness.run(50);
    expect(harness.n2.eventsOfType('deliver')[0]?.now).toBe(sentAtMs + 2);
    expect(harness.n2.traced('arrived')).toEqual([]);
    expect(harness.n2.traced('delivered')).toHaveLength(1);
  });

  it('delays a message in slow motion and traces both its arrival and its delivery', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setSpeed(1 / 40);
    harness.n2.injectMessage('n1', { type: 'say', text: 'a' });
    harness.run(970);
    expect(harness.n2.texts()).toEqual([]);
    harness.run(30);
    expect(harness.n2.texts()).toEqual(['a']);
    const [arrived] = harness.n2.traced('arrived');
    const [delivered] = harness.n2.traced('delivered');
    expect(delivered?.message).toBe(arrived?.message);
    expect(delivered?.atMs).toBeCloseTo(arrived?.dueAtMs ?? 0, 5);
    expect((arrived?.dueAtMs ?? 0) - (arrived?.atMs ?? 0)).toBeCloseTo(slowMotionTransitMs * (39 / 40), 5);
  });

  it('does not shorten an injected message delay when the cluster runs faster than normal', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setSpeed(2);
    harness.setFaults({ kind: 'delay', from: 'n1', to: 'n2', ms: 20 });
    harness.n1.sendText(harness.n2, 'a');
    harness.run(8);
    expect(harness.n2.texts()).toEqual([]);
    harness.run(8);
    expect(harness.n2.texts()).toEqual(['a']);
  });

  it('sends a `clockJumped` event to every process when the speed changes', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    for (let i = 0; i < 2; i++) {
      harness.setSpeed(1 / 2);
      expect(harness.n1.eventsOfType('clockJumped')).toMatchObject([{ byMs: 0 }]);
    }
    expect(harness.n1.eventsOfType('clockJumped', 'client')).toHaveLength(1);
  });
});

describe('pausing', () => {
  it("holds timers and messages, and preserves a timer's remaining time", () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([{ type: 'setTimer', timer: 't', afterMs: 30 }]);
    harness.run(20);
    harness.setSpeed(1, true);
    harness.n1.injectMessage('n2', { type: 'say', text: 'held' });
    harness.run(5_000);
    expect(harness.n1.eventsOfType('timeout')).toEqual([]);
    expect(harness.n1.texts()).toEqual([]);
    harness.setSpeed(1, false);
    harness.run(9);
    expect(harness.n1.texts()).toEqual(['held']);
    expect(harness.n1.eventsOfType('timeout')).toEqual([]);
    harness.run(1);
    expect(harness.n1.eventsOfType('timeout')).toHaveLength(1);
  });

  it('runs no protocol code until the cluster is resumed, and then dispatches a `clockJumped` event', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const steps = harness.n1.steps.length;
    harness.setSpeed(1, true);
    harness.setSpeed(1 / 4, true);
    harness.sleep(5_000);
    harness.run(5_000);
    expect(harness.n1.steps.length).toBe(steps);
    harness.setSpeed(1 / 4, false);
    expect(harness.n1.steps.slice(steps).map(({ event }) => event.type)).toEqual([
      'clockJumped',
      'clockJumped',
    ]);
  });

  it('delivers held messages in arrival order on resume', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setSpeed(1, true);
    for (const text of ['a', 'b', 'c']) harness.n1.injectMessage('n2', { type: 'say', text });
    harness.run(100);
    harness.setSpeed(1);
    harness.run(10);
    expect(harness.n1.texts()).toEqual(['a', 'b', 'c']);
  });
});

describe('the inbox', () => {
  it('lets one peer fill at most half of the inbox, and accepts its messages again once drained', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const text = 'x'.repeat(200 * 1024);
    const half = Math.floor(maxInboxBytes / 2 / encodeTestMessageFrame({ type: 'say', text }).length);
    const say = (count: number): void => {
      for (let i = 0; i < count; i++) harness.n1.injectMessage('n2', { type: 'say', text });
    };
    harness.setSpeed(1, true);
    say(half + 3);
    harness.n1.injectMessage('n2', { type: 'say', text: 'small' });
    harness.run(20);
    expect(harness.n1.traced('lost')).toMatchObject([1, 2, 3].map(() => ({ reason: 'overflow' })));
    harness.setSpeed(1, false);
    harness.run(20);
    expect(harness.n1.texts()).toHaveLength(half + 1);
    expect(harness.n1.texts().at(-1)).toBe('small');
    harness.setSpeed(1, true);
    say(half);
    harness.run(20);
    expect(harness.n1.traced('lost')).toHaveLength(3);
  });
});

describe("local users' requests", () => {
  it('are queued while the cluster is paused and dispatched in order when it resumes', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    harness.setSpeed(1, true);
    node.request('propose', Uint8Array.of(1));
    node.request('propose', Uint8Array.of(2));
    harness.run(500);
    expect(node.eventsOfType('propose', 'client')).toEqual([]);
    harness.setSpeed(1);
    harness.run(1);
    expect(node.eventsOfType('propose', 'client').map(({ operation }) => operation[0])).toEqual([1, 2]);
  });

  it('stay queued until the cluster resumes, even if they were made while the disk was still opening', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    harness.startRun(node);
    node.request('propose', Uint8Array.of(1));
    harness.setSpeed(1, true);
    harness.run(500);
    expect(node.eventsOfType('propose', 'client')).toEqual([]);
    harness.setSpeed(1);
    harness.run(1);
    expect(node.eventsOfType('propose', 'client')).toHaveLength(1);
  });
});

describe('sleep detection', () => {
  it('dispatches a `clockJumped` event after the machine wakes, before any timer or message', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.performEffects([{ type: 'setTimer', timer: 't', afterMs: 20 }]);
    const steps = node.steps.length;
    harness.sleep(sleepThresholdMs + 500);
    harness.run(25);
    const events = node.steps.slice(steps).filter(({ instance }) => instance === 'server');
    expect(events.map(({ event }) => event.type)).toEqual(['clockJumped', 'timeout']);
    const jump = node.eventsOfType('clockJumped')[0];
    expect(jump?.byMs).toBeGreaterThan(sleepThresholdMs);
  });

  it('detects sleep during which the monotonic clock stopped', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([{ type: 'persist', write: 1, ops: [] }]);
    const steps = harness.n1.steps.length;
    harness.sleepWithStoppedClock(400);
    harness.n1.injectMessage('n2', { type: 'say', text: 'a read' });
    harness.run(1_000);
    const events = harness.n1.steps.slice(steps).map(({ event }) => event.type);
    // One clockJumped each for the server and the client.
    expect(events).toEqual(['clockJumped', 'clockJumped', 'deliver', 'persisted']);
    expect(harness.n1.eventsOfType('clockJumped')[0]?.byMs).toBeGreaterThanOrEqual(400);
  });

  it('dispatches the `start` event before any other, even if the machine slept while the disk was opening', () => {
    const harness = new RuntimeHarness({ nodes: 1 });
    const node = harness.n1;
    node.boot();
    harness.startRun(node);
    harness.sleep(sleepThresholdMs + 500);
    harness.run(25);
    const events = node.steps.filter(({ instance }) => instance === 'server');
    expect(events.map(({ event }) => event.type)).toEqual(['start']);
  });

  it.each([
    ['one second of cluster time', 1, sleepThresholdMs, 'sleep'],
    ['one second of cluster time in slow motion', 1 / 2, 2 * sleepThresholdMs, 'sleep'],
    ['two real seconds at any slower speed', 1 / 32, 2 * sleepThresholdMs, 'sleep'],
    ['the rounding tolerance, if the monotonic clock stopped', 1, 250, 'sleepWithStoppedClock'],
  ] as const)('reports sleep only for a gap longer than %s', (_what, speed, ms, how) => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    harness.setSpeed(speed);
    const jumpsAfter = (awayMs: number): (number | undefined)[] => {
      node.injectMessage('n2', { type: 'say', text: 'before' });
      node.steps = [];
      harness[how](awayMs);
      node.injectMessage('n2', { type: 'say', text: 'after' });
      return node.eventsOfType('clockJumped').map(({ byMs }) => byMs);
    };
    expect([jumpsAfter(ms), jumpsAfter(ms + 1)]).toEqual([[], [(ms + 1) * speed]]);
  });

  it('does not treat a short stall as machine sleep', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.sleep(sleepThresholdMs - 300);
    harness.run(300);
    harness.sleepWithStoppedClock(200);
    harness.run(300);
    expect(harness.n1.eventsOfType('clockJumped')).toEqual([]);
  });
});

describe('a cut link', () => {
  it('blocks one direction only and leaves the link up', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults({ kind: 'cut', from: 'n1', to: 'n2' });
    harness.n1.sendText(harness.n2, 'stopped');
    harness.n2.sendText(harness.n1, 'passes');
    harness.run(20);
    expect(harness.n2.texts()).toEqual([]);
    expect(harness.n1.texts()).toEqual(['passes']);
    expect(harness.n1.eventsOfType('peerDown')).toEqual([]);
    expect(counts(harness.n1)).toEqual({ f1: 1 });
    expect(harness.n1.traced('lost')).toMatchObject([{ reason: 'cut', to: 'n2' }]);
  });

  it('produces one trace event when the cut starts and one when it ends', () => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    const node = harness.n1;
    const tracedCuts = (): unknown =>
      node.traced('cuts').map(({ links }) => links.map((link) => link.join('>')));
    node.setFaults({ kind: 'drop', from: 'n1', to: 'n2' });
    harness.run(20);
    expect(tracedCuts()).toEqual([]);
    node.setFaults({ kind: 'cut', from: '*', to: 'n2' });
    node.setFaults({ kind: 'cut', from: 'n1', to: 'n2' }, { kind: 'cut', from: 'n3', to: 'n2' });
    node.setFaults();
    harness.run(20);
    expect(tracedCuts()).toEqual([['n1>n2', 'n3>n2'], []]);
  });

  it('causes a `peerDown` event if both directions are cut, and a `peerUp` event when healed', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults({ kind: 'cut', from: 'n1', to: 'n2' }, { kind: 'cut', from: 'n2', to: 'n1' });
    expect(harness.n1.eventsOfType('peerDown')).toMatchObject([{ peer: 'n2' }]);
    harness.setFaults({ kind: 'cut', from: '*', to: '*' });
    expect(harness.n1.eventsOfType('peerDown')).toHaveLength(1);
    harness.setFaults();
    expect(harness.n1.eventsOfType('peerUp').map(({ peer }) => peer)).toEqual(['n2', 'n2']);
  });

  it('delays the `peerUp` event until the cut is healed, if the peer connects during the cut', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const node = harness.n1;
    node.runtime.peerDown('n2');
    harness.setFaults({ kind: 'cut', from: '*', to: '*' });
    node.runtime.peerUp('n2');
    expect(node.eventsOfType('peerUp')).toHaveLength(1);
    harness.setFaults();
    expect(node.eventsOfType('peerUp')).toHaveLength(2);
  });

  it('drops messages waiting in the inbox, even if healed before they are due', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setSpeed(1, true);
    harness.n1.injectMessage('n2', { type: 'say', text: 'under way' });
    harness.n1.injectMessage('n3', { type: 'say', text: 'from elsewhere' });
    harness.setFaults({ kind: 'cut', from: 'n2', to: 'n1' });
    harness.setFaults();
    harness.setSpeed(1);
    harness.run(50);
    expect(harness.n1.texts()).toEqual(['from elsewhere']);
    expect(harness.n1.traced('lost')).toMatchObject([{ reason: 'cut', from: 'n2' }]);
    expect(harness.n1.traced('faultApplied')).toMatchObject([{ by: 'cut', fault: 'f1' }]);
  });
});

it('stopping a run discards the messages in its inbox', () => {
  const harness = new RuntimeHarness({ nodes: 1 }).start();
  harness.setSpeed(1, true);
  harness.n1.injectMessage('n2', { type: 'say', text: 'late' });
  harness.n1.runtime.stopRun(harnessRunId);
  harness.setSpeed(1);
  harness.run(50);
  expect(harness.n1.traced('delivered')).toEqual([]);
});

describe('injected link faults', () => {
  const send = (harness: RuntimeHarness, count: number): void => {
    for (let i = 0; i < count; i++) harness.n1.sendText(harness.n2, `${i}`);
    harness.run(100);
  };

  it('drop messages at about the configured rate, deterministically for a seed', () => {
    const received = (): string[] => {
      const harness = new RuntimeHarness({ nodes: 2 }).start();
      harness.setFaults({ kind: 'drop', from: 'n1', to: '*', rate: 0.3 });
      send(harness, 1_000);
      expect(counts(harness.n1)).toEqual({ f1: 1_000 - harness.n2.texts().length });
      return harness.n2.texts();
    };
    const texts = received();
    expect(texts.length).toBeGreaterThan(620);
    expect(texts.length).toBeLessThan(780);
    expect(received()).toEqual(texts);
  });

  it('duplicate a message under the same message id', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults({ kind: 'duplicate', from: 'n1', to: 'n2' });
    send(harness, 1);
    expect(harness.n2.texts()).toEqual(['0', '0']);
    expect(new Set(harness.n2.traced('delivered').map(({ message }) => message)).size).toBe(1);
    expect(harness.n1.traced('faultApplied')).toMatchObject([{ by: 'duplicate', fault: 'f1' }]);
  });

  it('delay messages without reordering those of one peer', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults({ kind: 'delay', from: 'n1', to: 'n2', ms: 40, rate: 0.5 });
    const sentAtMs = harness.scheduler.nowMs;
    send(harness, 50);
    expect(harness.n2.texts()).toEqual(Array.from({ length: 50 }, (_, i) => `${i}`));
    expect(harness.n2.eventsOfType('deliver').at(-1)?.now).toBe(sentAtMs + 1 + 40);
    expect(counts(harness.n1)).toEqual({});
    expect(Object.keys(counts(harness.n2) as object)).toEqual(['f1']);
  });

  it('affect only their own link and end when removed', () => {
    const harness = new RuntimeHarness({ nodes: 3 }).start();
    harness.setFaults({ kind: 'drop', from: 'n1', to: 'n2' });
    harness.n1.sendText(harness.n2, 'lost');
    harness.n1.sendText(harness.n3, 'elsewhere');
    harness.run(10);
    harness.setFaults();
    harness.n1.sendText(harness.n2, 'later');
    harness.run(10);
    expect(harness.n2.texts()).toEqual(['later']);
    expect(harness.n3.texts()).toEqual(['elsewhere']);
  });
});

describe('a Raft cluster', () => {
  it('keeps its leader through speed changes and a pause', () => {
    const protocol = protocols.raft;
    const harness = new RuntimeHarness({ nodes: 3 }).start(
      { protocol, options: protocol.parseOptions({}) },
      3_000,
    );
    const epochs = (): (string | number | undefined)[][] =>
      harness.nodes.map((node) => {
        const shown = node.server?.observe();
        return [shown?.role, shown?.epoch];
      });
    const before = epochs();
    expect(before.filter(([role]) => role === 'leader')).toHaveLength(1);
    harness.setSpeed(1 / 40);
    harness.run(20_000);
    harness.setSpeed(1 / 40, true);
    harness.run(20_000);
    harness.setSpeed(1);
    harness.run(3_000);
    expect(epochs()).toEqual(before);
  });
});

describe('clock faults', () => {
  const timed = (harness: RuntimeHarness): number => harness.n1.eventsOfType('timeout')[0]?.now ?? Number.NaN;

  it("change the clock's rate without notifying the process", () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults({ kind: 'clock', node: 'n1', rate: 2 });
    for (const node of harness.nodes) node.performEffects([{ type: 'setTimer', timer: 't', afterMs: 100 }]);
    harness.run(60);
    expect(harness.nodes.map((node) => node.eventsOfType('timeout').length)).toEqual([1, 0]);
    expect(harness.n1.eventsOfType('clockJumped')).toEqual([]);
  });

  it.each([
    { rate: 0.01, count: 50, limit: 0.001 },
    { rate: 0.001, count: 128, limit: 0.001 },
    { rate: 10, count: 3, limit: 10 },
  ])(
    'limit the clock’s rate to $limit when $count faults of rate $rate are combined',
    ({ rate, count, limit }) => {
      const harness = new RuntimeHarness({ nodes: 1 }).start();
      const node = harness.n1;
      node.performEffects([{ type: 'setTimer', timer: 'earlier', afterMs: 5_000 }]);
      harness.run(20);
      node.setFaults(...Array.from({ length: count }, () => ({ kind: 'clock', node: 'n1', rate }) as const));
      node.performEffects([{ type: 'setTimer', timer: 'later', afterMs: 1_000 }]);
      harness.run(20);
      expect(node.trace.map(parseTraceEvent).filter(({ kind }) => kind !== 'event')).toEqual([]);
      const timer = node.traced('state').findLast(({ instance }) => instance === 'server')?.timers['later'];
      expect(timer && timer.dueAtMs - timer.setAtMs).toBeCloseTo(1_000 / limit);
    },
  );

  it('suppress the `clockJumped` event on resume if the clock is too slow for leases to be safe', () => {
    const protocol = protocols['multi-paxos'];
    const resumesSeen = (leaseReads: boolean): number[] => {
      const harness = new RuntimeHarness({ nodes: 3 }).start(
        {
          protocol,
          options: protocol.parseOptions({ leaseReads, clockDriftPercent: 100 }),
        },
        20,
      );
      harness.setFaults({ kind: 'clock', node: 'n1', rate: 0.49 }, { kind: 'clock', node: 'n2', rate: 0.5 });
      harness.setSpeed(1, true);
      harness.setSpeed(1, false);
      return harness.nodes.map((node) => node.eventsOfType('clockJumped').length);
    };
    expect(resumesSeen(true)).toEqual([0, 1, 1]);
    expect(resumesSeen(false)).toEqual([1, 1, 1]);
  });

  it('make the clock jump only once per fault', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([{ type: 'setTimer', timer: 't', afterMs: 100 }]);
    const setAtMs = harness.scheduler.nowMs;
    // Faults in an incarnation's first list predate it and do not move the clock.
    harness.n1.setFaults(
      { kind: 'delay', from: '*', to: '*' },
      { kind: 'clock', node: 'n1', clockOffsetMs: -9_000 },
    );
    harness.n1.setFaults({ kind: 'clock', node: 'n1', clockOffsetMs: -500 });
    harness.n1.setFaults({ kind: 'clock', node: 'n1', clockOffsetMs: -500 });
    harness.run(300);
    harness.n1.setFaults();
    harness.run(290);
    expect(timed(harness)).toBeNaN();
    harness.run(15);
    // By the node's own clock, the timer fired on time.
    expect(timed(harness) - setAtMs).toBeCloseTo(100, 5);
  });

  it('do not affect message delays', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.setFaults();
    harness.setFaults(
      { kind: 'clock', node: 'n2', clockOffsetMs: -5_000 },
      { kind: 'delay', from: 'n1', to: 'n2', ms: 20 },
    );
    harness.n1.sendText(harness.n2, 'a');
    harness.run(30);
    expect(harness.n2.texts()).toEqual(['a']);
  });
});
