import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { computeBatchDigest } from '../digests.js';
import { createStatusMessage, idleFactor } from '../extensions/status.js';
import type { StatusMessage } from '../messages.js';
import {
  formatEffectsCompactly,
  type InFlightPbftMessage,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeViewChange,
  PbftCluster,
} from './index.js';

const withoutR3 = isolating('r3');
const status: StatusMessage = {
  type: 'status',
  view: 0,
  isActive: true,
  stable: 0,
  executed: 0,
  open: 1,
  phases: [],
  missing: [],
  viewChanges: [],
};

describe('the status message in which a replica reports its progress', () => {
  it('lists the phase of each sequence number, starting at the first uncommitted one', () => {
    const group = new PbftCluster();
    expect(createStatusMessage(group.state('r1'))).toEqual(status);
    group.orderRequests(1, 'r0');
    group.orderRequests(1, 'r0', ({ to, message }) => to !== 'r1' || message.type !== 'commit');
    group.orderRequests(1, 'r0', ({ to, message }) => to !== 'r1' || message.type === 'prePrepare');
    // For the last request r1 receives only the prepares.
    group.orderRequests(1, 'r0', ({ to, message }) => to !== 'r1' || message.type === 'prepare');
    expect(createStatusMessage(group.state('r1'))).toEqual({
      ...status,
      executed: 1,
      open: 2,
      phases: [2, 1, 0],
    });
  });

  it('lists the received VIEW-CHANGE messages only during a view change', () => {
    const group = new PbftCluster(7);
    group.orderRequests(1, 'r0');
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', 2) }, 'r5');
    expect(createStatusMessage(group.state('r5'))).toMatchObject({ phases: [], viewChanges: [] });
    group.sendRequest('client', 'r5');
    group.fire('r5', 'view');
    group.sendFrom('r2', { type: 'viewChange', viewChange: makeViewChange('r2', 1) }, 'r5');
    expect(createStatusMessage(group.state('r5'))).toEqual({
      ...status,
      view: 1,
      isActive: false,
      executed: 1,
      viewChanges: ['r5', 'r2'],
    });
  });
});

describe('retransmission after a view change', () => {
  it('omits the PRE-PREPAREs of all re-proposed batches, and includes those of later ones', () => {
    const group = new PbftCluster();
    group.orderRequests(2, 'r0');
    group.failFirstPrimary();
    group.settle();
    expect(group.state('r1').newViewRecord?.newView.body.prePrepares).toHaveLength(2);
    group.nowMs += group.options.statusMs;
    group.sendFrom('r3', { ...status, view: 1 }, 'r1');
    const resent = group.inFlightOfType('prePrepare').map(({ message }) => message.prePrepare.body.sequence);
    expect(resent).toEqual([3]);
  });
});

describe('a replica that periodically reports its progress in a status message', () => {
  /** Fires the status timer `count` times, and returns how many status messages each tick sent. */
  function ticks(group: PbftCluster, id: string, count: number): readonly number[] {
    return Array.from({ length: count }, () => {
      const before = group.inFlightOfType('status').length;
      group.fire(id, 'status');
      return group.inFlightOfType('status').length - before;
    });
  }
  const isNo =
    (...types: readonly string[]) =>
    ({ message }: InFlightPbftMessage): boolean =>
      !types.includes(message.type);

  it('broadcasts its status on every eighth timer tick when idle', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0');
    expect(ticks(group, 'r1', 16)).toEqual([0, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 3]);
  });

  it('sends the status to a newly connected replica but not to a client', () => {
    const group = new PbftCluster();
    const sent = ['r2', 'x'].map((peer) => group.step('r1', { type: 'peerUp', peer }));
    expect(sent).toEqual([[{ type: 'send', to: 'r2', message: status }], []]);
  });

  it('broadcasts the status after a tick without progress, but not after one with progress', () => {
    const group = new PbftCluster();
    group.fire('r1', 'status');
    // r1 now has the batch but lacks the other replicas' prepares.
    group.orderRequests(1, 'r0', ({ message }) => message.type === 'prePrepare');
    expect(ticks(group, 'r1', 2)).toEqual([0, 3]);
  });

  it.each<[string, (group: PbftCluster) => void]>([
    ['a request is pending', (group) => group.sendRequest('client', 'r1')],
    [
      'an accepted batch has not committed',
      (group) => group.orderRequests(1, 'r0', ({ message }) => message.type === 'prePrepare'),
    ],
    [
      'it has a PREPARE for an unknown batch',
      (group) => {
        const given = makePrepare('r2', makeProposal(0, 1, [makeRequest('a', 1)]));
        group.sendFrom('r2', { type: 'prepare', prepare: given }, 'r1');
      },
    ],
    [
      'it has a COMMIT for an unknown batch',
      (group) => group.sendFrom('r2', { type: 'commit', ...makeProposal(0, 1, [makeRequest('a', 1)]) }, 'r1'),
    ],
    ['its checkpoint is not stable', (group) => group.orderRequests(4, 'r0', isNo('checkpoint'))],
    [
      'it lags behind a stable checkpoint',
      (group) =>
        group.orderRequests(4, 'r0', ({ to, message }) => to !== 'r1' || message.type === 'checkpoint'),
    ],
    [
      'it is waiting for a NEW-VIEW',
      (group) => {
        group.sendRequest('client', 'r1');
        group.fire('r1', 'view');
        group.state('r1').waiting.length = 0;
      },
    ],
  ])('broadcasts the status when stalled because %s', (_why, happens) => {
    const group = new PbftCluster();
    happens(group);
    expect(ticks(group, 'r1', 2)).toEqual([0, 3]);
  });

  it('broadcasts the status while waiting for a state transfer', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ to, message }) => to !== 'r3' || message.type === 'checkpoint');
    // The third tick starts the state transfer, which counts as progress.
    expect(ticks(group, 'r3', 4)).toEqual([0, 3, 0, 3]);
    expect(group.state('r3')).toMatchObject({ ahead: null, fetch: { sequence: 4 } });
  });

  it('does not consider itself stalled because of leftover votes from an earlier view', () => {
    const group = new PbftCluster();
    const given = makeProposal(0, 5, [makeRequest('a', 1)]);
    group.sendFrom('r3', { type: 'prepare', prepare: makePrepare('r3', given) }, 'r2');
    group.sendFrom('r3', { type: 'commit', ...given }, 'r2');
    group.sendRequest('client', 'r1', 'r2', 'r3');
    for (const id of ['r1', 'r2', 'r3']) group.fire(id, 'view');
    group.settle();
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true, executed: 1 });
    expect(ticks(group, 'r2', 3)).toEqual([0, 0, 0]);
    // A vote from the current view does count.
    group.sendFrom('r1', { type: 'commit', ...given, view: 1 }, 'r2');
    expect(ticks(group, 'r2', 1)).toEqual([3]);
  });

  it('forwards a pending request to the primary again once half of the view timeout has passed', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 1_000 });
    const sent = (): readonly (readonly string[])[] =>
      group.inFlightOfType('request').map(({ from, to }) => [from, to]);
    group.sendRequest('client', 'r0', 'r1');
    group.inFlight.length = 0;
    group.nowMs += 499;
    for (const id of ['r0', 'r1']) group.fire(id, 'status');
    expect(sent()).toEqual([]);
    group.nowMs += 1;
    for (const id of ['r0', 'r1']) group.fire(id, 'status');
    expect(sent()).toEqual([['r1', 'r0']]);
  });
});

describe('a replica that receives another replica’s progress report (status message)', () => {
  /** Delivers a status message (from `r3` by default) to a replica, and returns its effects as text. */
  function fullAnswer(
    group: PbftCluster,
    id: string,
    given: Partial<StatusMessage>,
    from = 'r3',
  ): readonly string[] {
    group.nowMs += group.options.statusMs;
    return formatEffectsCompactly(
      group.step(id, { type: 'deliver', from, message: { ...status, ...given } }),
    );
  }

  /** Returns the retransmissions in the answer, without its commit report. */
  const answer = (...given: Parameters<typeof fullAnswer>): readonly string[] =>
    fullAnswer(...given).filter((line) => !line.includes('commitReport'));

  it('reports committed batches to a sender that is behind, if it is in another view or repeats its status', () => {
    const group = new PbftCluster();
    group.orderRequests(2, 'r0', withoutR3);
    const hasReport = (given: Partial<StatusMessage>): boolean =>
      fullAnswer(group, 'r1', given).some((line) => line.includes('commitReport'));
    const left = { view: 1, isActive: false };
    expect([{}, {}, left, { ...left, executed: 2 }].map(hasReport)).toEqual([false, true, true, false]);
  });

  it('answers the same sender at most four times per reporting interval', () => {
    const group = new PbftCluster(4, { statusMs: 100 });
    group.orderRequests(1, 'r0', withoutR3);
    const answers = [0, 24, 1, 24, 1].map((ms) => {
      group.nowMs += ms;
      return group.step('r1', { type: 'deliver', from: 'r3', message: status }).length > 0;
    });
    expect(answers).toEqual([true, false, true, false, true]);
  });

  it('ignores a status from a non-replica or from itself', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', withoutR3);
    expect(answer(group, 'r1', {}, 'x')).toEqual([]);
    expect(answer(group, 'r1', {}, 'r1')).toEqual([]);
  });

  it('retransmits only the messages that the sender lacks for each sequence number', () => {
    const group = new PbftCluster();
    group.orderRequests(3, 'r0', withoutR3);
    expect(answer(group, 'r0', { phases: [0, 1, 2] })).toEqual([
      'r3 <- prePrepare, prePrepare {r0 pre-prepare 0/1 A}, batch [{client 1}]',
      'r3 <- commit, view 0, sequence 1, digest A',
      'r3 <- commit, view 0, sequence 2, digest B',
      'r3 <- commit, view 0, sequence 3, digest C',
    ]);
    expect(answer(group, 'r1', { open: 2, phases: [1, 2] })).toEqual([
      'r3 <- prepare, prepare {r1 prepare 0/2 A}',
      'r3 <- commit, view 0, sequence 2, digest A',
      'r3 <- commit, view 0, sequence 3, digest B',
    ]);
    expect(answer(group, 'r1', { phases: [3, 3, 3] })).toEqual([]);
  });

  it('does not retransmit votes that are not yet durable', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, [makeRequest('a', 1)]), 'r1');
    for (let turn = 0; turn < 4; turn++) expect(answer(group, 'r1', {})).toEqual([]);
  });

  it('retransmits a missing PRE-PREPARE every time if it is the primary, and only sometimes otherwise', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', withoutR3);
    const countRetransmissions = (id: string): number =>
      [0, 1, 2, 3].filter(() => answer(group, id, {}).some((line) => line.includes('prePrepare'))).length;
    expect(['r0', 'r1', 'r2'].map(countRetransmissions)).toEqual([4, 1, 1]);
  });

  it('retransmits messages for only one sequence number when the same status is repeated', () => {
    const group = new PbftCluster();
    group.orderRequests(3, 'r0', withoutR3);
    const commits = (phases: readonly number[]): number =>
      answer(group, 'r1', { phases }).filter((line) => line.includes('commit')).length;
    expect([[], [], [], [3], [3]].map(commits)).toEqual([3, 1, 1, 2, 1]);
  });

  it('also retransmits the next batch to execute when a repeated status has an earlier open slot', () => {
    const group = new PbftCluster();
    group.orderRequests(3, 'r0', withoutR3);
    const given = { executed: 1, phases: [2] };
    answer(group, 'r0', given);
    group.nowMs += group.options.statusMs;
    group.inFlight.length = 0;
    group.sendFrom('r3', { ...status, ...given }, 'r0');
    expect(group.inFlightOfType('commit').map(({ message }) => message.sequence)).toEqual([1, 2]);
    expect(group.inFlightOfType('prePrepare')).toHaveLength(1);
  });

  it('answers a repeated status with the first missing batch that it has', () => {
    const group = new PbftCluster();
    group.orderRequests(2, 'r0', withoutR3);
    const missing = [9, 1, 2].map((number) => computeBatchDigest([makeRequest('client', number)]));
    const countBatches = (): number =>
      answer(group, 'r1', { missing }).filter((line) => line.startsWith('r3 <- batch')).length;
    expect([countBatches(), countBatches()]).toEqual([2, 1]);
  });

  it.each(['r1', 'r2'])('gives backup %s a turn to forward a PRE-PREPARE to an idle replica', (backup) => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', withoutR3);
    group.inFlight.length = 0;
    for (let turn = 0; turn < group.ids.length; turn++) {
      group.nowMs += idleFactor * group.options.statusMs;
      group.sendFrom('r3', status, backup);
    }
    expect(group.inFlightOfType('prePrepare')).toHaveLength(1);
  });

  it('sends proof of its latest checkpoint if that is stable, and otherwise its own CHECKPOINT', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', withoutR3);
    const proof = '{r1 checkpoint 4 A} {r0 checkpoint 4 A} {r2 checkpoint 4 A}';
    expect(answer(group, 'r1', {})).toEqual([`r3 <- checkpoint, checkpoints [${proof}]`]);
    expect(answer(group, 'r1', { stable: 4, open: 5 })).toEqual([]);
    group.orderRequests(4, 'r0', (flight) => withoutR3(flight) && flight.message.type !== 'checkpoint');
    const phases = [3, 3, 3, 3];
    expect(answer(group, 'r1', { stable: 4, open: 5, phases })).toEqual([
      'r3 <- checkpoint, checkpoints [{r1 checkpoint 8 A}]',
    ]);
    expect(answer(group, 'r1', { stable: 8, open: 5, phases })).toEqual([]);
  });

  it('sends the sender’s missing batches if it has them', () => {
    const group = new PbftCluster();
    group.orderRequests(2, 'r0', withoutR3);
    const digests = [2, 9, 1].map((number) => computeBatchDigest([makeRequest('client', number)]));
    const [second, first] = [2, 1].map((number) => `r3 <- batch, batch [{client ${number}}]`);
    expect(answer(group, 'r1', { phases: [3, 3], missing: digests })).toEqual([second, first]);
    expect(answer(group, 'r1', { phases: [3, 3], missing: digests })).toEqual([second]);
  });

  it('stops sending batches once an answer reaches one megabyte', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    const half = new Uint8Array(512 * 1024);
    const missing = [1, 2, 3].map((number) => {
      const batch = [{ ...makeRequest('a', number), body: { number, operations: [half] } }];
      const message = makePrePrepare('r0', 0, number, batch);
      group.sendFrom('r0', message, 'r1');
      return message.prePrepare.body.digest;
    });
    group.flush('r1');
    const kinds = (given: Partial<StatusMessage>): readonly string[] => {
      group.nowMs += group.options.statusMs;
      const effects = group.step('r1', { type: 'deliver', from: 'r3', message: { ...status, ...given } });
      return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message.type] : []));
    };
    expect(kinds({ phases: [3, 3, 3], missing })).toEqual(['batch', 'batch']);
    expect(kinds({}).filter((kind) => kind === 'prepare')).toHaveLength(2);
    expect(kinds({ phases: [1, 1, 1] })).toEqual(['prepare', 'prepare', 'prepare']);
  });

  it('retransmits a missing NEW-VIEW every time if it is the primary, and only sometimes otherwise', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r0', 'r1', 'r2');
    for (const id of ['r0', 'r1', 'r2']) group.fire(id, 'view');
    group.settle(withoutR3);
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
    const sent = ['viewChange', 'viewChange', 'viewChange', 'newView'];
    // View 0 has no NEW-VIEW, even if a Byzantine replica claims to be waiting for one.
    expect(answer(new PbftCluster(), 'r0', { isActive: false })).toEqual([]);
    const countRetransmissions = (id: string, given: Partial<StatusMessage>): readonly number[] =>
      [0, 1, 2, 3].map(() => {
        const kinds = answer(group, id, given).map((line) => /<- (\w+)/.exec(line)?.[1]);
        expect([[], sent]).toContainEqual(kinds);
        return kinds.length;
      });
    expect(countRetransmissions('r1', {})).toEqual([4, 4, 4, 4]);
    expect(countRetransmissions('r1', { view: 1, isActive: false })).toEqual([4, 4, 4, 4]);
    expect([...countRetransmissions('r0', {})].sort()).toEqual([0, 0, 0, 4]);
    expect(countRetransmissions('r1', { view: 2, isActive: false })).toEqual([0, 0, 0, 0]);
  });

  it('resends its VIEW-CHANGE during a view change unless the sender already has it', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', withoutR3);
    group.sendRequest('client', 'r2');
    group.fire('r2', 'view');
    group.flush('r2');
    const waits = { view: 1, isActive: false };
    const asked = /^r3 <- viewChange, viewChange \{r2 view-change/;
    expect(answer(group, 'r2', waits)).toEqual([expect.stringMatching(asked)]);
    expect(answer(group, 'r2', { ...waits, viewChanges: ['r1'] })).toHaveLength(1);
    expect(answer(group, 'r2', { ...waits, viewChanges: ['r2'] })).toEqual([]);
    expect(answer(group, 'r2', { viewChanges: ['r2'] })).toHaveLength(1);
    expect(answer(group, 'r2', { view: 1 })).toEqual([]);
  });
});
