import { clientInstanceName, type InstanceName, serverInstanceName } from '@quorate/protocols/core';
import { slowMotionTransitMs } from '@quorate/runtime';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { type Arrow, markIfNotSentYet } from '../../figure/parts/arrow.js';
import { type Interval, truncate } from '../../figure/shapes.js';
import { getValueTone } from '../../figure/value-tone.js';
import { describeBackground } from '../../protocols/common/figure.js';
import { pictureText } from '../text.js';
import { isResponding, type PictureSource } from './actors.js';
import { areLinksSelectable, isCut } from './links.js';

type MessageArrow = Arrow & {
  readonly tracked: TrackedMessage;
  readonly isHeartbeat: boolean;
  readonly isIdempotent: boolean;
  /** Starts with the name of its kind, even if the label starts with a warning. */
  readonly heading: string;
  readonly isRequest: boolean;
  readonly isExtra: boolean;
};

const maxWidths = { label: 190, value: 64 };
/** Messages beyond this number are only dots. */
const maxArrows = 40;
/** Maximum number of messages that one picture examines, both of those in flight and of those that have ended. */
const maxMessages = 160;
/** How long a heartbeat's arrow stays, in cluster ms. It outlasts the interval between two, so it does not blink. */
const heartbeatLingerMs = 130;
/** The same at full speed, where an idle node traces two heartbeats per second and they are drawn up to two seconds late. */
const sampledHeartbeatLingerMs = 3_500;

/** Returns a message with its label and colour. */
export function toArrow(tracked: TrackedMessage, source: PictureSource): MessageArrow {
  const { id, from, to, end, reason } = tracked;
  const {
    label,
    heading = label,
    routine,
    fault,
    isRequest = false,
    isExtra = false,
    isIdempotent = false,
    value = isRequest ? source.findPendingValue(from) : undefined,
  } = isBackgroundProcess(tracked.instance)
    ? describeBackground(tracked)
    : source.figure.describeMessage(tracked, source);
  const text =
    truncate(label, maxWidths.label) + (value === undefined ? '' : `, ${truncate(value, maxWidths.value)}`);
  // The class is meant to find a secretly Byzantine node itself.
  const isExposed =
    source.isKnownByzantine(from) ||
    source.members.some((each) => each.id === from && each.byzantineStrategies !== null);
  const faulty = reason === 'forged' ? pictureText.value.forged(text) : fault && `${text}, ${fault}`;
  const warning = isExposed ? faulty : undefined;
  const fate = end === 'delivered' || end === 'lost' ? end : 'inFlight';
  return {
    ...{ id, from, to, tracked, isIdempotent, heading, isRequest, isExtra },
    fate: isExposed && reason === 'forged' ? 'delivered' : fate,
    label: warning ?? text,
    tone: warning ? 'fault' : value === undefined ? 'muted' : getValueTone(value),
    isFaint: routine !== undefined,
    isHeartbeat: routine === 'heartbeat',
  };
}

/**
 * Returns the messages to draw between these actors. If `isAnimated`, a message travels by itself unless an arrow
 * explains more: a broadcast's path, a lie, a loss or a held message. Otherwise each link and direction has at most
 * one arrow, which stays until `lingerMs` of cluster time after its message was sent, so that it can be read.
 * `untilMs` is when the first such arrow is due to disappear.
 */
export function listArrows(
  source: PictureSource,
  actors: readonly string[],
  lingerMs: number,
  isAnimated: boolean,
) {
  const { state, clusterMs, figure } = source;
  const convert = (messages: Iterable<TrackedMessage>) =>
    [...messages]
      .filter(({ from, to }) => from !== to && actors.includes(from) && actors.includes(to))
      .filter((message) => hasSenderCaughtUp(message, source))
      .slice(-maxMessages)
      .map((each) => toArrow(each, source));
  const getHeartbeatMs = ({ from, to }: TrackedMessage): number => {
    const follows = (node: string): boolean => state.nodes.get(node)?.observation?.leader === from;
    const mayBeSampled = state.clock.speed >= 1 && follows(from) && follows(to);
    return Math.max(lingerMs, mayBeSampled ? sampledHeartbeatLingerMs : heartbeatLingerMs);
  };
  const getExpiry = ({ tracked, isHeartbeat }: MessageArrow): number =>
    tracked.sentMs + (isHeartbeat ? getHeartbeatMs(tracked) : lingerMs);
  const lingering = state.completed.filter(
    (message) => message.sentMs + getHeartbeatMs(message) > clusterMs && hasSenderCaughtUp(message, source),
  );
  // Labelling a message is expensive, and of the sampled heartbeats only the latest on each link is drawn.
  const latest = new Set(new Map(lingering.map((each) => [`${each.from} ${each.to}`, each])).values());
  const recent = lingering.filter(
    (message) => latest.has(message) || message.sentMs + Math.max(lingerMs, heartbeatLingerMs) > clusterMs,
  );
  const ended = convert(recent).filter((arrow) => getExpiry(arrow) > clusterMs);
  const isCrashed = (node: string) =>
    source.members.some(({ id, look }) => id === node && look === 'crashed');
  const flying = convert(state.flights.values()).map(
    (arrow): MessageArrow => ({
      ...arrow,
      during: getFlightTime(arrow.tracked),
      fate: isCrashed(arrow.to) ? 'lost' : arrow.fate,
    }),
  );
  // A closed tab traces no crash, but its held messages are gone all the same.
  const held = convert(state.held.values())
    .filter(({ from }) => !isCrashed(from))
    .map(({ tracked: _, ...arrow }) => markIfNotSentYet({ ...arrow, fate: 'held' }));
  const needsArrow = ({ fate, tone }: Arrow): boolean => !isAnimated || fate === 'lost' || tone === 'fault';
  const notable = [
    ...convert(figure.listTrail?.(source) ?? []),
    ...held.filter(({ isFaint }) => !isFaint),
    ...keepLatestWave([...ended, ...flying], source)
      .filter(needsArrow)
      .toSorted((a, b) => rank(a) - rank(b)),
  ];
  const shown = keepOnePerLink(
    notable.length > 0 || isAnimated ? notable : listHeartbeats([...ended, ...flying], source),
  );
  // Background traffic would be unexplained dots. Single steps need them, because each delivers one.
  const travels = (arrow: MessageArrow): boolean =>
    arrow.isFaint ? state.clock.paused || (isAnimated && arrow.isHeartbeat && arrow.fate !== 'lost') : true;
  const { committed, uncommitted } = state.narration;
  const hasLabel = ({ isFaint }: Arrow): boolean =>
    isAnimated && (!isFaint || committed.size + uncommitted.size === 0);
  const travellers = flying
    .filter((arrow) => travels(arrow) && !shown.includes(arrow))
    .map(
      (arrow): Arrow => ({
        ...arrow,
        isFaint: arrow.isFaint || !isAnimated,
        travelsAs: hasLabel(arrow) ? 'label' : 'dot',
      }),
    );
  const expiring = ended.filter(({ id }) => shown.some((arrow) => arrow.id === id));
  return {
    arrows: [...omitRepeatedLosses(shown, source), ...travellers],
    untilMs: Math.min(...expiring.map(getExpiry)),
  };
}

/** Returns false while only the receiver's trace has a message, which the sender's drawn state may contradict. */
function hasSenderCaughtUp({ from, sentMs }: TrackedMessage, { state, members }: PictureSource): boolean {
  const sender = members.find(({ id }) => id === from);
  // The rest of a closed tab's trace may never arrive, and a paused run needs its messages for single steps.
  if (sender === undefined || !isResponding(sender) || state.clock.paused) return true;
  return sentMs <= (state.tracedUntilMs.get(from) ?? Number.NEGATIVE_INFINITY);
}

function getFlightTime({ sentMs, endMs }: TrackedMessage): Interval {
  return { fromMs: sentMs, untilMs: endMs ?? sentMs + slowMotionTransitMs };
}

/** Time on this tab's clock within which the messages of single steps are shown together. */
const steppedWaveMs = 2_500;

/** Omits routine traffic, and the messages of an earlier message delay that are no longer on their way. */
function keepLatestWave(
  arrows: readonly MessageArrow[],
  { state, clusterMs }: PictureSource,
): readonly Arrow[] {
  const notable = arrows.filter(({ isFaint }) => !isFaint);
  const latestMs = Math.max(...notable.map(({ tracked }) => tracked.sentMs));
  // The receiver's report of a delivery can be later than its reply.
  const isOnItsWay = ({ during }: Arrow): boolean =>
    during !== undefined && (state.clock.paused || during.untilMs > clusterMs);
  const latestSeenMs = Math.max(...notable.map(({ tracked }) => tracked.seenMs));
  // The cluster's clock is paused during single steps, so only this tab's clock separates their waves.
  const isRecent = ({ sentMs, seenMs }: TrackedMessage): boolean =>
    sentMs === latestMs ? latestSeenMs - seenMs < steppedWaveMs : latestMs - sentMs < slowMotionTransitMs / 2;
  return notable.filter((arrow) => isOnItsWay(arrow) || isRecent(arrow.tracked));
}

/** Returns a still arrow for each heartbeat on a link that works. */
function listHeartbeats(arrows: readonly MessageArrow[], source: PictureSource): readonly Arrow[] {
  const isActive = (node: string): boolean =>
    source.members.some((each) => each.id === node && isResponding(each));
  // A heartbeat's label covers its link all the time.
  const selectsLink = areLinksSelectable(source) && !source.state.clock.paused;
  return arrows
    .filter(({ isHeartbeat, fate }) => isHeartbeat && fate !== 'lost')
    .filter(({ from, to }) => isActive(from) && isActive(to) && !isCut(source, from, to))
    .map((arrow) => ({ ...arrow, fate: 'delivered', isFaint: false, selectsLink }));
}

/** A cross is enough for a lost message if another message from its sender has a label. A cut link already has its cross. */
function omitRepeatedLosses(arrows: readonly Arrow[], source: PictureSource): readonly Arrow[] {
  const senders = new Set(arrows.map(({ fate, from }) => fate !== 'lost' && from));
  return arrows.flatMap((arrow) => {
    if (arrow.fate !== 'lost' || arrow.tone === 'fault' || !senders.has(arrow.from)) return arrow;
    return isCut(source, arrow.from, arrow.to) ? [] : { ...arrow, label: undefined };
  });
}

/** Orders the messages on one link: a fault matters most, then a value, and a request more than a response. */
function rank({ tone, tracked }: Arrow): number {
  if (tone === 'fault') return 4;
  return 2 * Number(typeof tone === 'number') + Number(tracked?.info.answer === undefined);
}

/** Returns the last arrow on each link, in a fixed order of links so that the labels keep their places. */
function keepOnePerLink(arrows: readonly Arrow[]): readonly Arrow[] {
  const byLink = [...new Map(arrows.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow]))].slice(-maxArrows);
  return byLink.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, arrow]) => arrow);
}

/**
 * Returns whether the name belongs to one of a node's background processes, such as its failure detector,
 * rather than to the protocol's server or client.
 */
function isBackgroundProcess(instance: InstanceName): boolean {
  return instance !== serverInstanceName && instance !== clientInstanceName;
}
