import { parsePublicOptions } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import { quorateVersion } from '@quorate/runtime/util';
import { isRunActive } from '../../cluster/cluster.js';
import { serialiseRecording } from '../../cluster/recordings/json-lines.js';
import type { RecordedRun } from '../../cluster/recordings/recorded-run.js';
import { toShiViz } from '../../cluster/recordings/shiviz.js';
import { Button } from '../../ui/Button.js';
import { Submenu } from '../../ui/Menu.js';
import { saveLines } from '../../ui/platform/save.js';
import { type Action, ActionButton } from '../actions/action.js';
import { type Stores, useStores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import { recordingsText } from './text.js';

/** The submenu that downloads the displayed run as a recording or as a ShiViz log. */
export function SaveRunButtons() {
  const stores = useStores();
  const text = recordingsText.value;
  if (!isRunActive(stores.cluster)) return null;
  const saveLog = (): void => {
    const run = buildRecording(stores);
    saveLines(`quorate-${run.protocol}.log`, toShiViz(run));
    // Messages are not recorded at real-time speed, because there are too many.
    const hasMessages = run.events.some(({ type }) => type === 'delivered');
    if (!hasMessages) stores.commands.actionError.value = text.noMessages;
  };
  return (
    <Submenu title={text.save}>
      <ActionButton action={saveRecording} />
      <Button title={text.saveLogTitle} onClick={saveLog}>
        {text.saveLog}
      </Button>
    </Submenu>
  );
}

const saveRecording: Action = {
  label: () => recordingsText.value.saveRun,
  title: () => recordingsText.value.saveRunTitle,
  perform: (stores) => {
    const run = buildRecording(stores);
    saveLines(`quorate-${run.protocol}.jsonl`, serialiseRecording(run));
  },
};

/** Builds a recording of the displayed run from its events and the metadata needed to view it elsewhere. */
function buildRecording({ cluster, room, viewStore, roster }: Stores): RecordedRun {
  const { run, protocol, options, voters } = cluster.status.peek();
  const { tabs } = roster;
  const finished = viewStore.past.finished.peek();
  if (finished !== null) return finished.source;
  const manifest = findManifest(protocol ?? '');
  return {
    version: quorateVersion,
    run: run ?? '',
    protocol: protocol ?? '',
    options: options ?? (manifest && parsePublicOptions(manifest, {})),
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
