import { parsePublicOptions } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { quorateVersion } from '@quorate/runtime/util';
import { fitRecording } from '../../cluster/recordings/json-lines.js';
import type { RecordedRun } from '../../cluster/recordings/recorded-run.js';
import type { Stores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';

/** Builds a recording of the displayed run from its events and the metadata needed to view it elsewhere. */
export function buildRecording({ cluster, room, viewStore, roster }: Stores): RecordedRun {
  const { run, protocol, options, voters } = cluster.status.peek();
  const { tabs } = roster;
  const finished = viewStore.past.finished.peek();
  if (finished !== null) return finished.source;
  const manifest = findManifest(protocol ?? '');
  const situation = cluster.situation.peek();
  const { excluded = [], lostDisks = [] } = viewStore.safety.peek() ?? {};
  return fitRecording({
    version: quorateVersion,
    run: run ?? '',
    protocol: protocol ?? '',
    options: options ?? (manifest && parsePublicOptions(manifest, {})),
    voters,
    ...(situation && { situation }),
    names: Object.fromEntries(tabs.map(({ id, name }) => [id, name])),
    hiddenWords: getRoomInfo(room)?.hiddenWords ?? [],
    byzantineNodes: excluded,
    ...(lostDisks.length > 0 && { lostDisks }),
    failure: null,
    events: viewStore.past.receivedEvents.map(({ localMs: wallMs, what }) =>
      'event' in what
        ? { ...what.event, wallMs }
        : { type: what.isGone ? 'gone' : 'back', node: what.node, wallMs },
    ),
  });
}
