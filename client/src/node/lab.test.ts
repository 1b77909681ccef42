import type { ControlAction } from '@quorate/shared/core';
import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../mesh/virtual-network.js';
import { type InputsOutcome, Lab, type LabOutcome, publicKeysMax, type WorkerEvents } from './lab.js';
import { virtualKeys } from './virtual-ports.js';
import type { FromLab, LabRequest, ToLab } from './worker/messages.js';

/** A fake worker that only records the messages posted to it. */
type IdleWorker = {
  readonly posted: ToLab[];
  readonly say: (message: FromLab) => void;
  isTerminated: boolean;
};

function idleWorker({ onMessage }: WorkerEvents): IdleWorker {
  return { posted: [], say: onMessage, isTerminated: false };
}

/** Creates a `NodeHandle` with fake workers and records the links that they request. */
function idleLab(onCrash: (lab: Lab) => void = () => undefined, generation = 1) {
  const workers: IdleWorker[] = [];
  const wanted = new Set<string>();
  const time = new VirtualClock();
  const lab: Lab = new Lab({
    self: 'n1',
    room: 'room',
    keys: virtualKeys('n1'),
    fence: { generation },
    returning: false,
    listener: {
      onFrames: () => undefined,
      onWantLink: (peer, owner, isWanted) => {
        if (isWanted) wanted.add(`${owner} ${peer}`);
        else wanted.delete(`${owner} ${peer}`);
      },
      onReached: () => undefined,
      onTrace: () => undefined,
      onHeadlines: () => undefined,
      onCrash: () => onCrash(lab),
      onViolation: () => undefined,
    },
    createWorker: (events) => {
      const worker = idleWorker(events);
      workers.push(worker);
      return {
        post: (message) => worker.posted.push(message),
        terminate: () => {
          worker.isTerminated = true;
        },
      };
    },
    scheduler: time,
    random: () => 0.5,
  });
  const worker = (): IdleWorker => {
    const newest = workers.at(-1);
    if (newest === undefined) throw new Error('there is no worker');
    return newest;
  };
  return { lab, worker, wanted, time };
}

describe('NodeHandle requests', () => {
  const operation = new Uint8Array(1);
  const ask = (lab: Lab): LabOutcome[] => {
    const outcomes: LabOutcome[] = [];
    lab.request('r', 'read', operation, (outcome) => outcomes.push(outcome));
    return outcomes;
  };
  const asked = ({ posted }: IdleWorker): readonly LabRequest[] =>
    posted.flatMap((message) => (message.type === 'requests' ? message.requests : []));

  test('rejects requests beyond the limit with busy and does not send them to the worker', () => {
    const { lab, worker, time } = idleLab();
    const answers = Array.from({ length: 4_096 }, () => ask(lab));
    const busy = { ok: false, error: 'busy' };
    expect(ask(lab)).toEqual([busy]);
    const action: ControlAction = { kind: 'transferLeadership', to: 'n2' };
    const refused: LabOutcome[] = [];
    lab.control('r', action, (outcome) => refused.push(outcome));
    expect(refused).toEqual([busy]);
    time.run();
    expect(asked(worker())).toHaveLength(4_096);
    const answer = { ok: true, result: operation } as const;
    worker().say({ type: 'answers', answers: [{ id: 1, answer }] });
    expect(answers[0]).toEqual([answer]);
    // One request has completed, so one more is accepted.
    const next = ask(lab);
    time.run();
    expect(asked(worker())).toHaveLength(4_097);
    lab.crash('the test is over');
    expect([next, answers[0], answers[1]]).toEqual([['crashed'], [answer], ['crashed']]);
  });

  test('fails pending requests after reporting a crash, so that a callback can restart the node and retry', () => {
    const order: string[] = [];
    const { lab, worker, time } = idleLab(() => order.push('crashed'));
    lab.request('r', 'read', operation, () => {
      order.push('answered');
      lab.restart();
      ask(lab);
    });
    lab.crash('by button');
    expect(order).toEqual(['crashed', 'answered']);
    time.run();
    expect(lab.alive).toBe(true);
    expect(asked(worker())).toHaveLength(1);
  });
});

test('increases the incarnation number on every restart and reload, regardless of the system clock', () => {
  const { lab, worker, time } = idleLab();
  time.advance(600_000);
  const lifeOf = ({ posted }: IdleWorker): number =>
    posted.find((message) => message.type === 'open')?.life ?? Number.NaN;
  const first = lifeOf(worker());
  lab.crash('by button');
  lab.restart();
  const second = lifeOf(worker());
  expect(second).toBeGreaterThan(first);
  // Reload the page with a clock that is ten minutes behind.
  expect(lifeOf(idleLab(undefined, 2).worker())).toBeGreaterThan(second);
});

test('calls back once when the disk opens or the worker ends', () => {
  const { lab, worker } = idleLab();
  const told: string[] = [];
  lab.opened(() => told.push('first'));
  expect(told).toEqual([]);
  worker().say({ type: 'opened' });
  lab.opened(() => told.push('second'));
  expect(told).toEqual(['first', 'second']);
  const other = idleLab();
  other.lab.opened(() => told.push('third'));
  other.lab.crash('its disk is gone');
  expect(told).toEqual(['first', 'second', 'third']);
});

describe('fetching recorded inputs', () => {
  const recording = { state: {}, events: [], end: {} };

  const ask = (lab: Lab, instance: string): InputsOutcome[] => {
    const outcomes: InputsOutcome[] = [];
    lab.inputs('run1', instance, (outcome) => outcomes.push(outcome));
    return outcomes;
  };

  test('routes each reply from the worker to the matching caller', () => {
    const { lab, worker } = idleLab();
    const [first, second] = [ask(lab, 'server'), ask(lab, 'client')];
    const asked = worker().posted.filter((message) => message.type === 'inputs');
    expect(asked).toMatchObject([{ instance: 'server' }, { instance: 'client' }]);
    const [one, two] = asked.map(({ id }) => id);
    worker().say({ type: 'inputs', id: two ?? 0, recording: null });
    worker().say({ type: 'inputs', id: one ?? 0, recording });
    expect([first, second]).toEqual([[recording], [null]]);
  });

  test('fails pending and later requests with crashed after a crash', () => {
    const { lab } = idleLab();
    const asked = ask(lab, 'server');
    lab.crash('by button');
    expect([asked, ask(lab, 'server')]).toEqual([['crashed'], ['crashed']]);
  });
});

describe('links requested by the worker', () => {
  test("releases the worker's links when it crashes", () => {
    const { lab, worker, wanted } = idleLab();
    worker().say({ type: 'wantLink', peer: 'p', owner: 'run1/server', wanted: true });
    worker().say({ type: 'wantLink', peer: 'p', owner: 'run1/detector', wanted: true });
    worker().say({ type: 'wantLink', peer: 'q', owner: 'run1/server', wanted: true });
    worker().say({ type: 'wantLink', peer: 'q', owner: 'run1/server', wanted: false });
    expect([...wanted]).toEqual(['run1/server p', 'run1/detector p']);
    lab.crash('by button');
    expect(worker().isTerminated).toBe(true);
    expect([...wanted]).toEqual([]);
  });

  test('ignores link requests from a previous worker', () => {
    const { lab, worker, wanted } = idleLab();
    const former = worker();
    lab.crash('by button');
    lab.restart();
    former.say({ type: 'wantLink', peer: 'p', owner: 'run1/server', wanted: true });
    expect([...wanted]).toEqual([]);
    worker().say({ type: 'wantLink', peer: 'q', owner: 'run1/server', wanted: true });
    expect([...wanted]).toEqual(['run1/server q']);
  });
});

const run = {
  run: 'run1',
  protocol: 'pbft',
  voters: ['n1'],
  options: {},
  instances: ['server'],
  faults: [],
  salvage: null,
};

describe('the public key cache', () => {
  const key = new Uint8Array(32);
  /** Returns the nodes whose keys the worker holds after all messages posted to it. */
  const known = ({ posted }: IdleWorker): readonly string[] => {
    const nodes = new Set<string>();
    for (const message of posted) {
      if (message.type === 'publicKey') nodes.add(message.node);
      if (message.type === 'forgetKey') nodes.delete(message.node);
    }
    return [...nodes];
  };

  test('drops the key of a forgotten tab unless it is a voter', () => {
    const { lab, worker } = idleLab();
    lab.run({ ...run, voters: ['n1', 'voter'] });
    for (const node of ['voter', 'guest']) lab.publicKey(node, key);
    for (const node of ['voter', 'guest']) lab.forgetKey(node);
    expect(known(worker())).toEqual(['voter']);
    lab.crash('for a test');
    lab.restart();
    expect(known(worker())).toEqual(['voter']);
  });

  test('evicts unused keys when full and keeps those of voters and linked tabs', () => {
    const { lab, worker } = idleLab();
    lab.run({ ...run, voters: ['n1', 'voter'] });
    lab.peer('linked', true);
    for (const node of ['voter', 'linked']) lab.publicKey(node, key);
    for (let i = 0; i < 2 * publicKeysMax; i++) lab.publicKey(`made-up-${i}`, key);
    lab.publicKey('newcomer', key);
    expect(known(worker())).toHaveLength(publicKeysMax);
    expect(known(worker())).toEqual(expect.arrayContaining(['voter', 'linked', 'newcomer']));
  });
});

describe('Byzantine behaviour', () => {
  const spec = { strategies: ['silent'], plan: 1, club: ['n1'] } as const;

  test('is sent to every new worker before the run starts, until it is cleared or the run ends', () => {
    const { lab, worker } = idleLab();
    lab.run(run);
    lab.lie('run1', spec);
    const told = (): unknown[] =>
      worker()
        .posted.filter(({ type }) => type === 'lie' || type === 'run')
        .map((message) => (message.type === 'lie' ? message.spec : message.type));
    const again = (): unknown[] => {
      lab.crash('for a test');
      lab.restart();
      return told();
    };
    expect(again()).toEqual([spec, 'run']);
    lab.lie('run1', null);
    expect(again()).toEqual(['run']);
    lab.lie('run1', spec);
    lab.end('run1');
    expect(again()).toEqual([]);
  });
});
