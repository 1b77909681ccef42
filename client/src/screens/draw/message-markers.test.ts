import { expect, test } from 'vitest';
import { distanceToBox, pointAlongLink } from '../../model/layout/geometry.js';
import { layOutPartitions } from '../../model/layout/partition-layout.js';
import { emptyViewState, type TrackedMessage } from '../../model/view-state/state.js';
import { computeMessageProgress, findDropPoint } from './message-markers.js';

test('a paused run shows a message that was just sent, but not one whose arrival was never reported', () => {
  const message: TrackedMessage = {
    id: 'a:1:1',
    from: 'a',
    to: 'b',
    instance: 'server',
    info: { kind: 'AppendEntriesResponse', epoch: 1, entries: 0, summary: {} },
    sentMs: 1_000,
    endMs: null,
    end: 'in-transit',
    reason: null,
    appliedFaults: [],
    seenMs: 0,
  };
  const empty = emptyViewState('run');
  const view = { ...empty, clock: { ...empty.clock, paused: true } };
  const progressAt = (clusterMs: number) =>
    computeMessageProgress(message, { view, nowMs: 1_000, clusterMs, outcome: null });
  expect(progressAt(1_010)).toBeGreaterThan(0);
  expect(progressAt(1_330)).toBeNull();
});

test('the cross for a message dropped by a partition is drawn between the boxes around the partitions', () => {
  const partitions = [
    [0, 1],
    [2, 3, 4],
  ].map((nodes) => ({ nodes, hasClients: false }));
  const layout = layOutPartitions(partitions, { width: 366, height: 300, fontPx: 15 });
  const { places, disc } = layout.ring;
  for (const from of places.slice(0, 2))
    for (const to of places.slice(2)) {
      const cross = pointAlongLink(from, to, disc, findDropPoint(from, to, disc, layout));
      expect(layout.boxes.filter((box) => distanceToBox(cross, box) === 0)).toEqual([]);
    }
});
