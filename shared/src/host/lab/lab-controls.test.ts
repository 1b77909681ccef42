import { describe, expect, it } from 'vitest';
import { type FaultInput, parseFault } from '../../faults/index.js';
import { findProtocol } from '../../registry.js';
import { Lab, type LabNode, labRun, messageFrame } from '../../sim/testing/index.js';
import { readEvent } from '../../trace/schema.js';
import { inboxBytesMax, sleptMs, slowMotionTransitMs } from '../limits.js';

function setFaults(node: LabNode, ...faults: FaultInput[]): void {
  node.host.setFaults(
    labRun,
    faults.map((fault, i) => ({ id: `f${i + 1}`, fault: parseFault(fault) })),
  );
}

function setAll(lab: Lab, ...faults: FaultInput[]): void {
  for (const node of lab.nodes) setFaults(node, ...faults);
}

const counts = (node: LabNode): unknown => node.host.run(labRun)?.faultCounts();
const pace = (lab: Lab, pace: number, paused = false): void => {
  for (const node of lab.nodes) node.host.setPace(pace, paused);
};

describe('cluster speed', () => {
  it('adds no transit time at normal speed', () => {
    const lab = new Lab({ nodes: 2, transitMs: 2 }).start();
    lab.node(1).say(lab.node(2), 'a');
    const sentAtMs = lab.scheduler.nowMs;
    lab.run(50);
    expect(lab.node(2).seen('deliver')[0]?.now).toBe(sentAtMs + 2);
    expect(lab.node(2).traced('arrived')).toEqual([]);
    expect(lab.node(2).traced('delivered')).toHaveLength(1);
  });

  it('delays a message in slow motion and traces both its arrival and its delivery', () => {
    const lab = new Lab({ nodes: 2 }).start();
    pace(lab, 1 / 40);
    lab.node(2).hear('n1', { type: 'say', text: 'a' });
    lab.run(970);
    expect(lab.node(2).texts()).toEqual([]);
    lab.run(30);
    expect(lab.node(2).texts()).toEqual(['a']);
    const [arrived] = lab.node(2).traced('arrived');
    const [delivered] = lab.node(2).traced('delivered');
    expect(delivered?.message).toBe(arrived?.message);
    expect(delivered?.atMs).toBeCloseTo(arrived?.dueAtMs ?? 0, 5);
    expect((arrived?.dueAtMs ?? 0) - (arrived?.atMs ?? 0)).toBeCloseTo(slowMotionTransitMs * (39 / 40), 5);
  });

  it('does not subtract transit time from injected delays above normal speed', () => {
    const lab = new Lab({ nodes: 2 }).start();
    pace(lab, 2);
    setAll(lab, { kind: 'delay', from: 'n1', to: 'n2', ms: 20 });
    lab.node(1).say(lab.node(2), 'a');
    lab.run(8);
    expect(lab.node(2).texts()).toEqual([]);
    lab.run(8);
    expect(lab.node(2).texts()).toEqual(['a']);
  });

  it('sends clockJumped to every process when the speed changes', () => {
    const lab = new Lab({ nodes: 1 }).start();
    for (let i = 0; i < 2; i++) {
      pace(lab, 1 / 2);
      expect(lab.node(1).seen('clockJumped')).toMatchObject([{ byMs: 0 }]);
    }
    expect(lab.node(1).seen('clockJumped', 'client')).toHaveLength(1);
  });
});

describe('pausing', () => {
  it("holds timers and messages, and preserves a timer's remaining time", () => {
    const lab = new Lab({ nodes: 2 }).start();
    lab.node(1).do([{ type: 'setTimer', timer: 't', afterMs: 30 }]);
    lab.run(20);
    pace(lab, 1, true);
    lab.node(1).hear('n2', { type: 'say', text: 'held' });
    lab.run(5_000);
    expect(lab.node(1).seen('timeout')).toEqual([]);
    expect(lab.node(1).texts()).toEqual([]);
    pace(lab, 1, false);
    lab.run(9);
    expect(lab.node(1).texts()).toEqual(['held']);
    expect(lab.node(1).seen('timeout')).toEqual([]);
    lab.run(1);
    expect(lab.node(1).seen('timeout')).toHaveLength(1);
  });

  it('runs no process steps until resumed, then sends clockJumped', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const steps = lab.node(1).steps.length;
    pace(lab, 1, true);
    pace(lab, 1 / 4, true);
    lab.sleep(5_000);
    lab.run(5_000);
    expect(lab.node(1).steps.length).toBe(steps);
    pace(lab, 1 / 4, false);
    expect(
      lab
        .node(1)
        .steps.slice(steps)
        .map(({ event }) => event.type),
    ).toEqual(['clockJumped', 'clockJumped']);
  });

  it('delivers held messages in arrival order on resume', () => {
    const lab = new Lab({ nodes: 2 }).start();
    pace(lab, 1, true);
    for (const text of ['a', 'b', 'c']) lab.node(1).hear('n2', { type: 'say', text });
    lab.run(100);
    pace(lab, 1);
    lab.run(10);
    expect(lab.node(1).texts()).toEqual(['a', 'b', 'c']);
  });
});

describe('the inbox', () => {
  it('limits one peer to half its capacity and accepts messages again once drained', () => {
    const lab = new Lab({ nodes: 2 }).start();
    const text = 'x'.repeat(200 * 1024);
    const half = Math.floor(inboxBytesMax / 2 / messageFrame({ type: 'say', text }).length);
    const say = (count: number): void => {
      for (let i = 0; i < count; i++) lab.node(1).hear('n2', { type: 'say', text });
    };
    pace(lab, 1, true);
    say(half + 3);
    lab.node(1).hear('n2', { type: 'say', text: 'small' });
    lab.run(20);
    expect(lab.node(1).traced('lost')).toMatchObject([1, 2, 3].map(() => ({ reason: 'overflow' })));
    pace(lab, 1, false);
    lab.run(20);
    expect(lab.node(1).texts()).toHaveLength(half + 1);
    expect(lab.node(1).texts().at(-1)).toBe('small');
    pace(lab, 1, true);
    say(half);
    lab.run(20);
    expect(lab.node(1).traced('lost')).toHaveLength(3);
  });
});

describe("local users' requests", () => {
  it('wait while paused and are dispatched in order on resume', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const node = lab.node(1);
    pace(lab, 1, true);
    node.request('propose', Uint8Array.of(1));
    node.request('propose', Uint8Array.of(2));
    lab.run(500);
    expect(node.seen('propose', 'client')).toEqual([]);
    pace(lab, 1);
    lab.run(1);
    expect(node.seen('propose', 'client').map(({ operation }) => operation[0])).toEqual([1, 2]);
  });

  it('also wait for the resume if made before the disk was open', () => {
    const lab = new Lab({ nodes: 1 });
    const node = lab.node(1);
    node.boot();
    lab.startRun(node);
    node.request('propose', Uint8Array.of(1));
    pace(lab, 1, true);
    lab.run(500);
    expect(node.seen('propose', 'client')).toEqual([]);
    pace(lab, 1);
    lab.run(1);
    expect(node.seen('propose', 'client')).toHaveLength(1);
  });
});

describe('sleep detection', () => {
  it('sends clockJumped before any timer or message', () => {
    const lab = new Lab({ nodes: 1 }).start();
    const node = lab.node(1);
    node.do([{ type: 'setTimer', timer: 't', afterMs: 20 }]);
    const steps = node.steps.length;
    lab.sleep(sleptMs + 500);
    lab.run(25);
    const events = node.steps.slice(steps).filter(({ instance }) => instance === 'server');
    expect(events.map(({ event }) => event.type)).toEqual(['clockJumped', 'timeout']);
    const jump = node.seen('clockJumped')[0];
    expect(jump?.byMs).toBeGreaterThan(sleptMs);
  });

  it('detects sleep during which the monotonic clock stopped', () => {
    const lab = new Lab({ nodes: 2 }).start();
    lab.node(1).do([{ type: 'persist', write: 1, ops: [] }]);
    const steps = lab.node(1).steps.length;
    lab.standStill(400);
    lab.node(1).hear('n2', { type: 'say', text: 'a read' });
    lab.run(1_000);
    const events = lab
      .node(1)
      .steps.slice(steps)
      .map(({ event }) => event.type);
    // One clockJumped each for the server and the client.
    expect(events).toEqual(['clockJumped', 'clockJumped', 'deliver', 'persisted']);
    expect(lab.node(1).seen('clockJumped')[0]?.byMs).toBeGreaterThanOrEqual(400);
  });

  it('still dispatches start first if the machine slept while the disk was opening', () => {
    const lab = new Lab({ nodes: 1 });
    const node = lab.node(1);
    node.boot();
    lab.startRun(node);
    lab.sleep(sleptMs + 500);
    lab.run(25);
    const events = node.steps.filter(({ instance }) => instance === 'server');
    expect(events.map(({ event }) => event.type)).toEqual(['start']);
  });

  it.each([
    ['one second of cluster time', 1, sleptMs, 'sleep'],
    ['one second of cluster time in slow motion', 1 / 2, 2 * sleptMs, 'sleep'],
    ['the rounding tolerance, if the monotonic clock stopped', 1, 250, 'standStill'],
  ] as const)('reports sleep only for a gap longer than %s', (_what, atPace, ms, how) => {
    const lab = new Lab({ nodes: 1 }).start();
    const node = lab.node(1);
    pace(lab, atPace);
    const jumpsAfter = (awayMs: number): (number | undefined)[] => {
      node.hear('n2', { type: 'say', text: 'before' });
      node.steps = [];
      lab[how](awayMs);
      node.hear('n2', { type: 'say', text: 'after' });
      return node.seen('clockJumped').map(({ byMs }) => byMs);
    };
    expect([jumpsAfter(ms), jumpsAfter(ms + 1)]).toEqual([[], [(ms + 1) * atPace]]);
  });

  it('ignores a short stall', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.sleep(sleptMs - 300);
    lab.run(300);
    lab.standStill(200);
    lab.run(300);
    expect(lab.node(1).seen('clockJumped')).toEqual([]);
  });
});

describe('a cut link', () => {
  it('blocks one direction only and leaves the link up', () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab, { kind: 'cut', from: 'n1', to: 'n2' });
    lab.node(1).say(lab.node(2), 'stopped');
    lab.node(2).say(lab.node(1), 'passes');
    lab.run(20);
    expect(lab.node(2).texts()).toEqual([]);
    expect(lab.node(1).texts()).toEqual(['passes']);
    expect(lab.node(1).seen('peerDown')).toEqual([]);
    expect(counts(lab.node(1))).toEqual({ f1: 1 });
    expect(lab.node(1).traced('lost')).toMatchObject([{ reason: 'cut', to: 'n2' }]);
  });

  it('is traced once when it starts and once when it ends', () => {
    const lab = new Lab({ nodes: 3 }).start();
    const [node] = lab.nodes;
    if (node === undefined) throw new Error('the harness has three nodes');
    const told = (): unknown => node.traced('cuts').map(({ links }) => links.map((link) => link.join('>')));
    setFaults(node, { kind: 'drop', from: 'n1', to: 'n2' });
    lab.run(20);
    expect(told()).toEqual([]);
    setFaults(node, { kind: 'cut', from: '*', to: 'n2' });
    setFaults(node, { kind: 'cut', from: 'n1', to: 'n2' }, { kind: 'cut', from: 'n3', to: 'n2' });
    setFaults(node);
    lab.run(20);
    expect(told()).toEqual([['n1>n2', 'n3>n2'], []]);
  });

  it('appears as peerDown if both directions are cut, and as peerUp when healed', () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab, { kind: 'cut', from: 'n1', to: 'n2' }, { kind: 'cut', from: 'n2', to: 'n1' });
    expect(lab.node(1).seen('peerDown')).toMatchObject([{ peer: 'n2' }]);
    setAll(lab, { kind: 'cut', from: '*', to: '*' });
    expect(lab.node(1).seen('peerDown')).toHaveLength(1);
    setAll(lab);
    expect(
      lab
        .node(1)
        .seen('peerUp')
        .map(({ peer }) => peer),
    ).toEqual(['n2', 'n2']);
  });

  it('defers peerUp for a link that comes up during the cut', () => {
    const lab = new Lab({ nodes: 2 }).start();
    const node = lab.node(1);
    node.host.peerDown('n2');
    setAll(lab, { kind: 'cut', from: '*', to: '*' });
    node.host.peerUp('n2');
    expect(node.seen('peerUp')).toHaveLength(1);
    setAll(lab);
    expect(node.seen('peerUp')).toHaveLength(2);
  });

  it('drops messages waiting in the inbox, even if healed before they are due', () => {
    const lab = new Lab({ nodes: 2 }).start();
    pace(lab, 1, true);
    lab.node(1).hear('n2', { type: 'say', text: 'under way' });
    lab.node(1).hear('n3', { type: 'say', text: 'from elsewhere' });
    setAll(lab, { kind: 'cut', from: 'n2', to: 'n1' });
    setAll(lab);
    pace(lab, 1);
    lab.run(50);
    expect(lab.node(1).texts()).toEqual(['from elsewhere']);
    expect(lab.node(1).traced('lost')).toMatchObject([{ reason: 'cut', from: 'n2' }]);
    expect(lab.node(1).traced('touched')).toMatchObject([{ by: 'cut', fault: 'f1' }]);
  });
});

it('stopping a run discards the messages in its inbox', () => {
  const lab = new Lab({ nodes: 1 }).start();
  pace(lab, 1, true);
  lab.node(1).hear('n2', { type: 'say', text: 'late' });
  lab.node(1).host.stopRun(labRun);
  pace(lab, 1);
  lab.run(50);
  expect(lab.node(1).traced('delivered')).toEqual([]);
});

describe('injected link faults', () => {
  const send = (lab: Lab, count: number): void => {
    for (let i = 0; i < count; i++) lab.node(1).say(lab.node(2), `${i}`);
    lab.run(100);
  };

  it('drop messages at about the configured rate, deterministically for a seed', () => {
    const received = (): string[] => {
      const lab = new Lab({ nodes: 2 }).start();
      setAll(lab, { kind: 'drop', from: 'n1', to: '*', rate: 0.3 });
      send(lab, 1_000);
      expect(counts(lab.node(1))).toEqual({ f1: 1_000 - lab.node(2).texts().length });
      return lab.node(2).texts();
    };
    const texts = received();
    expect(texts.length).toBeGreaterThan(620);
    expect(texts.length).toBeLessThan(780);
    expect(received()).toEqual(texts);
  });

  it('duplicate a message under the same message id', () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab, { kind: 'duplicate', from: 'n1', to: 'n2' });
    send(lab, 1);
    expect(lab.node(2).texts()).toEqual(['0', '0']);
    expect(
      new Set(
        lab
          .node(2)
          .traced('delivered')
          .map(({ message }) => message),
      ).size,
    ).toBe(1);
    expect(lab.node(1).traced('touched')).toMatchObject([{ by: 'duplicate', fault: 'f1' }]);
  });

  it('delay messages without reordering those of one peer', () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab, { kind: 'delay', from: 'n1', to: 'n2', ms: 40, rate: 0.5 });
    const sentAtMs = lab.scheduler.nowMs;
    send(lab, 50);
    expect(lab.node(2).texts()).toEqual(Array.from({ length: 50 }, (_, i) => `${i}`));
    expect(lab.node(2).seen('deliver').at(-1)?.now).toBe(sentAtMs + 1 + 40);
    expect(counts(lab.node(1))).toEqual({});
    expect(Object.keys(counts(lab.node(2)) as object)).toEqual(['f1']);
  });

  it('affect only their own link and end when removed', () => {
    const lab = new Lab({ nodes: 3 }).start();
    setAll(lab, { kind: 'drop', from: 'n1', to: 'n2' });
    lab.node(1).say(lab.node(2), 'lost');
    lab.node(1).say(lab.node(3), 'elsewhere');
    lab.run(10);
    setAll(lab);
    lab.node(1).say(lab.node(2), 'later');
    lab.run(10);
    expect(lab.node(2).texts()).toEqual(['later']);
    expect(lab.node(3).texts()).toEqual(['elsewhere']);
  });
});

describe('a Raft cluster', () => {
  it('keeps its leader through speed changes and a pause', () => {
    const protocol = findProtocol('raft');
    if (protocol === null) throw new Error('raft is not in the registry');
    const lab = new Lab({ nodes: 3 });
    for (const node of lab.nodes) {
      node.boot();
      lab.startRun(node, { protocol, options: protocol.parseOptions({}) });
    }
    lab.run(3_000);
    const reigns = (): (string | number | undefined)[][] =>
      lab.nodes.map((node) => {
        const shown = node.host.run(labRun)?.instance('server')?.observe();
        return [shown?.role, shown?.reign];
      });
    const before = reigns();
    expect(before.filter(([role]) => role === 'leader')).toHaveLength(1);
    pace(lab, 1 / 40);
    lab.run(20_000);
    pace(lab, 1 / 40, true);
    lab.run(20_000);
    pace(lab, 1);
    lab.run(3_000);
    expect(reigns()).toEqual(before);
  });
});

describe('clock faults', () => {
  const timed = (lab: Lab): number => lab.node(1).seen('timeout')[0]?.now ?? Number.NaN;

  it("change the clock's rate without notifying the process", () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab, { kind: 'clock', node: 'n1', rate: 2 });
    for (const node of lab.nodes) node.do([{ type: 'setTimer', timer: 't', afterMs: 100 }]);
    lab.run(60);
    expect(lab.nodes.map((node) => node.seen('timeout').length)).toEqual([1, 0]);
    expect(lab.node(1).seen('clockJumped')).toEqual([]);
  });

  it.each([
    { rate: 0.01, count: 50, limit: 0.001 },
    { rate: 0.001, count: 128, limit: 0.001 },
    { rate: 10, count: 3, limit: 10 },
  ])(
    'runs at rate $limit and emits valid events under $count faults of rate $rate',
    ({ rate, count, limit }) => {
      const lab = new Lab({ nodes: 1 }).start();
      const node = lab.node(1);
      node.do([{ type: 'setTimer', timer: 'earlier', afterMs: 5_000 }]);
      lab.run(20);
      setFaults(node, ...Array.from({ length: count }, () => ({ kind: 'clock', node: 'n1', rate }) as const));
      node.do([{ type: 'setTimer', timer: 'later', afterMs: 1_000 }]);
      lab.run(20);
      expect(node.trace.map(readEvent).filter(({ kind }) => kind !== 'event')).toEqual([]);
      const timer = node.traced('state').findLast(({ instance }) => instance === 'server')?.timers['later'];
      expect(timer && timer.dueAtMs - timer.setAtMs).toBeCloseTo(1_000 / limit);
    },
  );

  it('hides a resume only from a server with leases whose clock is slower than the drift bound', () => {
    const protocol = findProtocol('raft');
    if (protocol === null) throw new Error('raft is not in the registry');
    const resumesSeen = (leaseReads: boolean): number[] => {
      const lab = new Lab({ nodes: 3 });
      for (const node of lab.nodes) {
        node.boot();
        lab.startRun(node, {
          protocol,
          options: protocol.parseOptions({ leaseReads, clockDriftPercent: 100 }),
        });
      }
      lab.run(20);
      setAll(lab, { kind: 'clock', node: 'n1', rate: 0.49 }, { kind: 'clock', node: 'n2', rate: 0.5 });
      pace(lab, 1, true);
      pace(lab, 1, false);
      return lab.nodes.map((node) => node.seen('clockJumped').length);
    };
    expect(resumesSeen(true)).toEqual([0, 1, 1]);
    expect(resumesSeen(false)).toEqual([1, 1, 1]);
  });

  it('move the clock once per fault and do not undo the move when removed', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([{ type: 'setTimer', timer: 't', afterMs: 100 }]);
    const setAtMs = lab.scheduler.nowMs;
    // Faults in an incarnation's first list predate it and do not move the clock.
    setFaults(
      lab.node(1),
      { kind: 'delay', from: '*', to: '*' },
      { kind: 'clock', node: 'n1', aheadMs: -9_000 },
    );
    setFaults(lab.node(1), { kind: 'clock', node: 'n1', aheadMs: -500 });
    setFaults(lab.node(1), { kind: 'clock', node: 'n1', aheadMs: -500 });
    lab.run(300);
    setFaults(lab.node(1));
    lab.run(290);
    expect(timed(lab)).toBeNaN();
    lab.run(15);
    // By the node's own clock, the timer fired on time.
    expect(timed(lab) - setAtMs).toBeCloseTo(100, 5);
  });

  it('do not affect message delays, which use cluster time', () => {
    const lab = new Lab({ nodes: 2 }).start();
    setAll(lab);
    setAll(
      lab,
      { kind: 'clock', node: 'n2', aheadMs: -5_000 },
      { kind: 'delay', from: 'n1', to: 'n2', ms: 20 },
    );
    lab.node(1).say(lab.node(2), 'a');
    lab.run(30);
    expect(lab.node(2).texts()).toEqual(['a']);
  });
});
