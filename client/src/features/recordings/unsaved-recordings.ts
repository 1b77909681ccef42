import { effect, signal, untracked } from '@preact/signals';
import { quorateVersion } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import type { ClusterStatus } from '../../api/types.js';
import { isRunActive } from '../../cluster/cluster.js';
import { type RecordedRun, serialiseRecording } from '../../cluster/recordings/index.js';
import type { Action } from '../../screens/actions/action.js';
import type { Stores } from '../../stores/index.js';
import { getRoomInfo, getRoomLesson } from '../../stores/room.js';
import { saveLines } from '../../ui/platform/save.js';
import { recordingsText } from './text.js';

/** A run that is shorter than this, in real ms, does not displace an unsaved recording. A restart by mistake is one. */
const briefRunMs = 10_000;

/** The unsaved recording of the latest run that has ended. */
export const previousRecording = signal<RecordedRun | null>(null);
/** The value of `identifyProgress` when the displayed run was last saved. */
const savedProgress = signal<string | null>(null);

/** Identifies the latest event on the timeline. Heartbeats alone do not make a saved recording unsaved again. */
function identifyProgress({ viewStore }: Stores): string {
  const { run, narration } = viewStore.now.value;
  return `${run} ${narration.events.at(-1)?.atMs}`;
}

/** Returns whether this page has unsaved events of a run of the whole class. */
function isUnsaved(stores: Stores, { run, group }: ClusterStatus): boolean {
  const isDisplayed = run !== null && stores.viewStore.now.value.run === run;
  return isDisplayed && group === null && savedProgress.value !== identifyProgress(stores);
}

function download(run: RecordedRun): void {
  saveLines(`quorate-${run.protocol}.jsonl`, serialiseRecording(run));
}

export const saveRecording: Action = {
  label: () => recordingsText.value.saveRun,
  title: () => recordingsText.value.saveRunTitle,
  isAvailable: ({ cluster }) => isRunActive(cluster),
  perform: (stores) => {
    download(buildRecording(stores));
    savedProgress.value = identifyProgress(stores);
  },
};

export const savePreviousRecording: Action = {
  label: () => recordingsText.value.savePrevious,
  title: () => recordingsText.value.saveRunTitle,
  isAvailable: () => previousRecording.value !== null,
  perform: () => {
    if (previousRecording.value !== null) download(previousRecording.value);
    previousRecording.value = null;
  },
};

export function listUnsavedRecordings(stores: Stores): readonly Action[] {
  return [
    ...(isUnsaved(stores, stores.cluster.status.value) ? [saveRecording] : []),
    ...(previousRecording.value === null ? [] : [savePreviousRecording]),
  ];
}

/** Keeps the recording of each run that ends unsaved, whoever ends it. Returns a function that stops doing so. */
export function keepEndedRecordings(stores: Stores): () => void {
  const { cluster, room } = stores;
  const read = () => ({
    status: cluster.status.value,
    lesson: getRoomLesson(room),
    byzantineNodes: [
      ...new Set(cluster.byzantineNodes.value.flatMap(({ node, revealed }) => (revealed ? node : []))),
    ],
  });
  let last = untracked(read);
  let startedMs = cluster.nowMs();
  /** The number of the lesson's latest step that the class has seen in this run, or 0. */
  let shownStep = 0;
  return effect(() => {
    const ended = last;
    last = read();
    const { lesson } = last;
    if (ended.lesson?.status === 'waiting') shownStep = ended.lesson.scenes.length;
    if (last.status.run === ended.status.run) return;
    untracked(() => {
      const isRepeated = shownStep > (lesson?.replayTo === undefined ? (lesson?.scenes.length ?? 0) : 0);
      shownStep = 0;
      // A lesson also restarts its cluster as part of its script.
      const isScripted = lesson !== null && ended.lesson?.id === lesson.id && !isRepeated;
      const isOutranked = previousRecording.value !== null && cluster.nowMs() - startedMs < briefRunMs;
      startedMs = cluster.nowMs();
      // The view store switches to the next run only in its next frame.
      if (!isScripted && !isOutranked && isUnsaved(stores, ended.status))
        previousRecording.value = buildRecording(stores, ended.status, ended.byzantineNodes);
    });
  });
}

/** Builds a recording of the displayed run from its events and the metadata needed to view it elsewhere. */
export function buildRecording(
  { cluster, room, viewStore, roster }: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
  { run, protocol, options, voters } = cluster.status.peek(),
  byzantineNodes = viewStore.safety.peek()?.excluded ?? [],
): RecordedRun {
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
    byzantineNodes,
    failure: null,
    events: viewStore.past.receivedEvents.map(({ localMs: wallMs, what }) =>
      'event' in what
        ? { ...what.event, wallMs }
        : { type: what.isGone ? 'gone' : 'back', node: what.node, wallMs },
    ),
  };
}
