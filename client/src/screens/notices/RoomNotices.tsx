import { useSignal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { isTabIsolated, usesRelay } from '../../api/link-path.js';
import type { AuthFailure } from '../../api/types.js';
import { canControl } from '../../cluster/cluster.js';
import { createRecapForLateJoiner } from '../../model/timeline/recap.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { describeEvent } from '../../protocols/common/describe-event.js';
import { requireConnection } from '../../stores/connection.js';
import { useConnection, useRoom, useStores, useTimeline } from '../../stores/index.js';
import { getRoomInfo, getTabs } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { formatDateTime } from '../../ui/text/format-time.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { type Action, ActionButton } from '../actions/action.js';
import { describePartition } from '../cluster/headline/describe-partition.js';
import { narrationText } from '../cluster/headline/text.js';
import { useIsPageReplaced } from '../feature.js';
import { roomControlText, signalingText } from '../lobby/text.js';
import { getNarratedRun } from '../run-protocol.js';
import { offlineText } from '../text.js';
import { QuotaNotice } from './QuotaNotice.js';
import { authFailuresText, serverOfflineText } from './text.js';
import './notices.css';

/** The notices above every screen of a room: warnings about the room, and the recap for late joiners. */
export function RoomNotices() {
  const { room, connection } = useStores();
  return (
    <>
      <AutoTranslationWarning />
      <AuthenticationWarning />
      <QuotaNotice />
      {connection !== null && <ServerOfflineNotice />}
      {/* A tab that is cut off from all others cannot know whether the host has left. */}
      {!isTabIsolated(getRoomInfo(room)) && <HostAbsentNotice />}
      <LateJoinRecap />
      <SignalingNotice />
      <ReopenedRoomPrompt />
    </>
  );
}

function SignalingNotice() {
  const room = useRoom();
  const info = getRoomInfo(room);
  if (info?.signalingEnabled !== false) return null;
  return (
    <p class="notice info" role="status">
      {signalingText.value[usesRelay(info.tabs) ? 'stillRelays' : 'stopped']}
    </p>
  );
}

const checkIntervalMs = 2_000;

/**
 * Warns the user if the browser has translated the page despite its opt-out. Translation wraps each text in a
 * `font` element, after which the text no longer updates.
 */
function AutoTranslationWarning() {
  usePeriodicRerender(checkIntervalMs);
  if (document.querySelector('#app font') === null) return null;
  return (
    <p class="error notice" role="alert">
      {offlineText.value.translated}
    </p>
  );
}

/**
 * Shows a dismissible security warning when an attacker has impersonated another tab, intercepted a
 * connection or tampered with relayed packets.
 */
function AuthenticationWarning() {
  const { room, roster } = useStores();
  const closed = useSignal<readonly string[]>([]);
  const entries = getRoomInfo(room)?.authFailures ?? [];
  const entry = entries.findLast((each) => !closed.value.includes(caseOf(each)));
  if (entry === undefined) return null;
  const text = authFailuresText.value;
  const who = markUpNodeName(roster.nameOf(entry.node));
  const by = entry.via === null ? text.server : text.forwarder;
  const { problem } = entry;
  const sentences =
    problem === 'changed' || problem === 'late' || problem === 'misdirected'
      ? [text.tampered[problem](who), text.discarded(who)]
      : [text.kinds[problem](who), text.signaledBy(by)];
  return (
    <p class="error notice" role="alert">
      <Sentence text={sentences.join(' ')} />{' '}
      <Button
        onClick={() => {
          closed.value = [...closed.value, caseOf(entry)];
        }}
      >
        {commonText.value.close}
      </Button>
    </p>
  );
}

function caseOf({ node, problem, via }: AuthFailure): string {
  return `${node} ${problem} ${via}`;
}

/**
 * How long the signaling server must be unreachable before the notice appears, in ms. This hides short
 * outages such as a restart.
 */
const graceMs = 4_000;

/** Reports that the signaling server is unreachable. */
function ServerOfflineNotice() {
  const { room, connection, navigation } = useStores();
  const info = getRoomInfo(room);
  const isOffline = useSustainedCondition(
    info?.server !== 'online' && info?.signalingEnabled === true,
    graceMs,
  );
  // An upgraded server that rejects this page is not offline, and has a notice of its own.
  const isRejected = connection?.notice.value === 'server-upgraded';
  return isOffline && !isRejected && !navigation.isProjector ? (
    <Banner isIsolated={isTabIsolated(info)} />
  ) : null;
}

function Banner({ isIsolated }: { readonly isIsolated: boolean }) {
  const text = serverOfflineText.value;
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed && !isIsolated) return null;
  return (
    <section class="prompt" role="status">
      <p>{isIsolated ? text.isolated : text.connected}</p>
      {!isIsolated && (
        <Button kind="quiet" onClick={() => setDismissed(true)}>
          {commonText.value.close}
        </Button>
      )}
    </section>
  );
}

/** How long to wait before showing the notice, which is enough for the host's page to reload. */
const reloadGraceMs = 10_000;

/**
 * A notice that the room's host is absent.
 * A user with the host's name is probably the host, in a browser that has lost its key. That user is directed
 * to a co-host or offered a new room.
 */
function HostAbsentNotice() {
  const { cluster, room, navigation } = useStores();
  const tabs = getTabs(room);
  const self = tabs.find((tab) => tab.self);
  const host = tabs.find((tab) => tab.host && tab.presence !== 'here');
  const isLong = useSustainedCondition(host !== undefined, reloadGraceMs);
  const text = offlineText.value;
  const coHosts = tabs.filter((tab) => tab.coHost && tab.presence === 'here');
  const wasHost = host !== undefined && self?.chosenName === host.name;
  if (
    navigation.isProjector ||
    host === undefined ||
    !isLong ||
    canControl(cluster) ||
    (coHosts.length > 0 && !wasHost)
  )
    return null;
  return (
    <section class="prompt" role="status">
      <p>
        <Sentence text={wasHost ? text.youHosted : text.host(markUpNodeName(host.name))} />{' '}
        {coHosts.length > 0 && (
          <Sentence text={text.coHosts(coHosts.map(({ name }) => markUpNodeName(name)))} />
        )}
      </p>
      {wasHost && coHosts.length === 0 && <ActionButton action={{ ...openNewRoom, kind: () => 'main' }} />}
    </section>
  );
}

const openNewRoom: Action = {
  label: () => roomControlText.value.openNew,
  perform: async ({ connection }) => requireConnection(connection).openNew(),
};

/**
 * Asks a user who has returned to an empty room whether to continue it or open a new one, and shows when it
 * was last used.
 */
function ReopenedRoomPrompt() {
  const connection = useConnection();
  const text = roomControlText.value;
  const savedAtMs = connection?.reopened.value ?? null;
  if (savedAtMs === null) return null;
  return (
    <section class="prompt" role="status">
      <p>{text.reopened(formatDateTime(savedAtMs))}</p>
      <div class="buttons">
        <Button kind="main" onClick={() => requireConnection(connection).continueRoom()}>
          {text.continueRoom}
        </Button>
        <ActionButton action={openNewRoom} />
      </div>
    </section>
  );
}

/** Shows a late joiner a one-time recap of the run. It is hidden while a poll is on screen. */
function LateJoinRecap() {
  const timeline = useTimeline();
  const isPageReplaced = useIsPageReplaced();
  const { lateJoin } = timeline;
  return lateJoin.value !== null && timeline.hasJoinedLate && !isPageReplaced ? (
    <RecapEvents joinedMs={lateJoin.value.joinedMs} />
  ) : null;
}

function RecapEvents(props: { readonly joinedMs: number }) {
  const stores = useStores();
  const { cluster, viewStore, timeline } = stores;
  const text = narrationText.value;
  const timelineEvents = createRecapForLateJoiner(viewStore.now.value.narration, props.joinedMs);
  const dismiss = (): void => {
    timeline.lateJoin.value = null;
  };
  useEffect(() => {
    // Any click dismisses the recap, even before it has content.
    document.addEventListener('click', dismiss);
    return () => document.removeEventListener('click', dismiss);
  }, [cluster]);
  if (timelineEvents.length === 0) return null;
  const describe = (event: TimelineEvent): string =>
    event.kind === 'cut'
      ? describePartition(stores, event.links).text
      : describeEvent(getNarratedRun(stores), event);
  return (
    <section class="prompt recap" aria-label={text.recap}>
      <h2>{text.recap}</h2>
      <ol>
        {timelineEvents.map((timelineEvent) => (
          <li key={timelineEvent.kind}>
            <Sentence text={describe(timelineEvent)} />
          </li>
        ))}
      </ol>
      <Button kind="main" onClick={dismiss}>
        {text.gotIt}
      </Button>
    </section>
  );
}
