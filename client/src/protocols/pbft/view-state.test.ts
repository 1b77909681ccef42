import { emptyLogObservation, type Observation, type SequenceNumberPhase } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, it } from 'vitest';
import { getNodeAppearance } from '../../cluster/state/membership/member.js';
import { applyEventsToViewState } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../cluster/state/view-state/state.js';
import { findLatestLedEpoch, listClaimants } from '../../room/observation/nodes/leader.js';
import { protocolViews } from '../registry.js';

type Given = Partial<Observation> & { readonly phase?: SequenceNumberPhase };

function seen({ phase, ...given }: Given): Observation {
  const slot = { sequence: 1, epoch: 0, prepares: 3, commits: 0, digest: 'a41f09c2', isNull: false };
  const shown = phase === undefined ? [] : [{ ...slot, phase }];
  const slots = { low: 0, high: 16, executed: 0, last: 1, quorum: 3, shown };
  return { ...emptyLogObservation, role: 'backup', leader: 'a', slots, detail: {}, ...given };
}

let events = 0;

function state(node: string, given: Given): TraceEvent {
  events += 1;
  const when = { clock: events, atMs: events, wallMs: 1_000 + events };
  const envelope = {
    node,
    incarnation: 1,
    seq: events,
    count: events,
    run: 'run',
    instance: 'server',
    ...when,
  };
  return { type: 'state', observation: seen(given), timers: {}, ...envelope };
}

function viewOf(...traceEvents: readonly TraceEvent[]) {
  return applyEventsToViewState(protocolViews.pbft.trace, emptyViewState('run'), {
    run: 'run',
    events: traceEvents,
    nowMs: 2_000,
  });
}

describe('display of PBFT views', () => {
  it('keeps the primary as leader while a requested view change has not completed', () => {
    const asks = {
      role: 'view-change',
      epoch: 1,
      leader: null,
      votesNeeded: 3,
      votes: { b: 'yes' },
    } as const;
    const view = viewOf(state('a', { role: 'primary' }), state('b', asks), state('c', {}));
    expect(getNodeAppearance(view.narration.nodeTable, 'a', false)).toBe('leader');
    expect(getNodeAppearance(view.narration.nodeTable, 'b', false)).toBe('candidate');
  });

  it('calls the primary stale only once a second node has reached the view of its rival', () => {
    const claim = { role: 'primary', epoch: 9, leader: 'b' };
    const reports = [state('a', { role: 'primary' }), state('b', claim), state('c', {})];
    const alone = viewOf(...reports).narration.nodeTable;
    expect([findLatestLedEpoch(alone), listClaimants(alone)]).toEqual([0, ['a', 'b']]);
    const followed = viewOf(...reports, state('c', { ...claim, role: 'backup' })).narration.nodeTable;
    expect([findLatestLedEpoch(followed), listClaimants(followed)]).toEqual([9, ['b', 'a']]);
  });
});

describe('event log for PBFT sequence numbers', () => {
  it('merges the nodes that reach the same phase into one log item', () => {
    const view = viewOf(
      ...['a', 'b'].map((node) => state(node, {})),
      ...['a', 'b'].map((node) => state(node, { phase: 'prepared' })),
      ...['a', 'b'].map((node) => state(node, { phase: 'prepared' })),
    );
    expect(view.eventLog).toMatchObject([
      { code: 'slot:prepared', data: { sequence: 1, digest: 'a41f', quorum: 3, nodes: 'a b' } },
    ]);
  });
});

describe('a batch of trace events from a simulated cluster’s past', () => {
  it('does not animate message losses that happened long ago', () => {
    const info = { kind: 'ping', epoch: 1, entries: 0, summary: {} };
    const sentAt = (wallMs: number): TraceEvent => {
      const envelope = {
        node: 'a',
        incarnation: 1,
        seq: wallMs,
        count: wallMs,
        run: 'run',
        instance: 'server',
      };
      const when = { clock: wallMs, atMs: wallMs, wallMs };
      return { type: 'sent', message: `a:1:${wallMs}`, to: 'b', info, bytes: 1, ...envelope, ...when };
    };
    const events = [sentAt(8_000), sentAt(9_900)];
    const { flights } = applyEventsToViewState(protocolViews.pbft.trace, emptyViewState('run'), {
      run: 'run',
      events,
      nowMs: 10_000,
      hasSharedClock: true,
    });
    expect([...flights.values()].map(({ seenMs }) => seenMs)).toEqual([8_000, 10_000]);
  });
});
