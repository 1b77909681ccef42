import { quorateVersion } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { isRunActive } from '../../cluster/cluster.js';
import { type RecordedRun, serialiseRecording } from '../../cluster/recordings/index.js';
import { saveLines } from '../../ui/platform/save.js';
import type { Action } from '../actions/action.js';
import type { Stores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import { recordingsText } from './text.js';

export const saveRecording: Action = {
  label: () => recordingsText.value.saveRun,
  title: () => recordingsText.value.saveRunTitle,
  isAvailable: ({ cluster }) => isRunActive(cluster),
  perform: (stores) => {
    const run = buildRecording(stores);
    saveLines(`quorate-${run.protocol}.jsonl`, serialiseRecording(run));
  },
};

/** Builds a recording of the displayed run from its events and the metadata needed to view it elsewhere. */
export function buildRecording({
  cluster,
  room,
  viewStore,
  roster,
}: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>): RecordedRun {
  const { run, protocol, options, voters } = cluster.status.peek();
  const { tabs } = roster;
  const finished = viewStore.past.finished.peek();
  if (finished !== null) return finished.source;
  const manifest = findManifest(protocol ?? '');
  return {
    version: quorateVersion,
    run: run ?? '',
    protocol: protocol ?? '',
    options: options ?? manifest?.parseOptions({}),
    voters,
    names: Object.fromEntries(tabs.map(({ id, name }) => [id, name])),
    hiddenWords: getRoomInfo(room)?.hiddenWords ?? [],
    byzantineNodes: viewStore.safety.peek()?.excluded ?? [],
    failure: null,
    events: viewStore.past.receivedEvents.map(({ localMs: wallMs, what }) =>
      'event' in what
        ? { ...what.event, wallMs }
        : { type: what.isGone ? 'gone' : 'back', node: what.node, wallMs },
    ),
  };
}
