import { affectsLink } from '@quorate/shared/faults';
import { slowMotionTransitMs } from '@quorate/shared/runtime';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { truncate } from '../../../figure/shapes.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { isBackgroundProcess } from '../../../model/view-state/background-process.js';
import type { TrackedMessage } from '../../../model/view-state/state.js';
import { describeBackground } from '../../../protocols/common/figure.js';
import { isResponding, type PictureSource } from './actors.js';
import { pictureText } from './text.js';

type MessageArrow = Arrow & { readonly tracked: TrackedMessage; readonly isHeartbeat: boolean };

const maxWidths = { label: 190, value: 64 };
/** Messages beyond this number are only dots. */
const maxArrows = 40;
/** Maximum number of messages that one picture examines, both of those in flight and of those that have ended. */
const maxMessages = 160;
/** How long a heartbeat's arrow stays, in cluster ms. It outlasts the interval between two, so it does not blink. */
const heartbeatLingerMs = 130;
/** Beyond this number, cut links would hide the messages. */
const maxCuts = 20;

/** Returns a message with its label and colour. */
export function toArrow(tracked: TrackedMessage, source: PictureSource): MessageArrow {
  const { id, from, to, end, reason } = tracked;
  const { label, value, routine, isFaulty } = isBackgroundProcess(tracked.instance)
    ? describeBackground(tracked)
    : source.figure.describeMessage(tracked, source);
  const text =
    truncate(label, maxWidths.label) + (value === undefined ? '' : `, ${truncate(value, maxWidths.value)}`);
  const isForged = reason === 'forged';
  return {
    ...{ id, from, to, tracked },
    fate: end === 'delivered' || end === 'lost' ? end : 'inFlight',
    label: isForged ? pictureText.value.forged(text) : text,
    tone: isFaulty || isForged ? 'fault' : value === undefined ? 'muted' : getValueTone(value),
    isFaint: routine !== undefined,
    isHeartbeat: routine === 'heartbeat',
  };
}

/**
 * Returns the messages to draw between these actors: at most one arrow for each link and direction, and a dot for
 * every other message in flight. An arrow stays until `lingerMs` of cluster time after it was sent, so that it can
 * be read. `untilMs` is when the first such arrow is due to disappear.
 */
export function listArrows(source: PictureSource, actors: readonly string[], lingerMs: number) {
  const { state, clusterMs, members, figure } = source;
  const isDrawn = ({ from, to }: TrackedMessage): boolean =>
    from !== to && actors.includes(from) && actors.includes(to);
  const convert = (messages: Iterable<TrackedMessage>) =>
    [...messages]
      .filter(isDrawn)
      .slice(-maxMessages)
      .map((each) => toArrow(each, source));
  const isActive = (node: string): boolean => members.some((each) => each.id === node && isResponding(each));
  const heartbeatMs = Math.max(lingerMs, heartbeatLingerMs);
  const getExpiry = ({ tracked, isHeartbeat }: MessageArrow): number =>
    tracked.sentMs + (isHeartbeat ? heartbeatMs : lingerMs);
  const flying = convert(state.flights.values()).map(withTimes);
  const ended = convert(state.completed.filter(({ sentMs }) => sentMs + heartbeatMs > clusterMs)).filter(
    (arrow) => getExpiry(arrow) > clusterMs,
  );
  const held = convert(state.held.values()).map(
    ({ tracked: _, ...arrow }): Arrow => ({ ...arrow, fate: 'held' }),
  );
  // An earlier wave of messages makes way for the one that is in flight.
  const lingering = flying.some(({ isFaint }) => !isFaint)
    ? ended.filter(({ fate }) => fate === 'lost')
    : ended;
  const notable = keepOnePerLink(
    [
      ...convert(figure.listTrail?.(source) ?? []),
      ...lingering,
      ...held,
      ...flying.toSorted((a, b) => rank(a) - rank(b)),
    ].filter(({ isFaint }) => !isFaint),
  );
  const heartbeats = [...ended, ...flying]
    .filter(
      ({ isHeartbeat, fate, from, to }) =>
        isHeartbeat && fate !== 'lost' && isActive(from) && isActive(to) && !isCut(source, from, to),
    )
    .map((arrow): Arrow => ({ ...arrow, fate: 'delivered', isFaint: false }));
  const shown = notable.length > 0 ? notable : keepOnePerLink(heartbeats);
  const dots = flying.filter((arrow) => !shown.includes(arrow)).map((arrow) => ({ ...arrow, isFaint: true }));
  const expiring = ended.filter(({ id }) => shown.some((arrow) => arrow.id === id));
  return { arrows: [...shown, ...dots], untilMs: Math.min(...expiring.map(getExpiry)) };
}

function withTimes(arrow: MessageArrow): MessageArrow {
  const { sentMs, endMs } = arrow.tracked;
  return { ...arrow, during: { fromMs: sentMs, untilMs: endMs ?? sentMs + slowMotionTransitMs } };
}

/** Orders the messages on one link: a fault matters most, and then a value. */
function rank({ tone }: Arrow): number {
  return tone === 'fault' ? 2 : Number(typeof tone === 'number');
}

/** Returns the last arrow on each link, in a fixed order of links so that the labels keep their places. */
function keepOnePerLink(arrows: readonly Arrow[]): readonly Arrow[] {
  const byLink = [...new Map(arrows.map((arrow) => [`${arrow.from} ${arrow.to}`, arrow]))].slice(-maxArrows);
  return byLink.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, arrow]) => arrow);
}

function isCut({ faults }: PictureSource, from: string, to: string): boolean {
  return faults.some(({ fault }) => fault.kind === 'cut' && affectsLink(fault, from, to));
}

/** Returns the links between these actors that are cut both ways, and an arrow for each that is cut one way. */
export function listCuts(source: PictureSource, actors: readonly string[]) {
  const links =
    source.faults.length === 0
      ? []
      : actors.flatMap((from) =>
          actors.flatMap((to) =>
            from !== to && isCut(source, from, to) ? { from, to, isMutual: isCut(source, to, from) } : [],
          ),
        );
  const distinct = links.filter(({ from, to, isMutual }) => !isMutual || from < to);
  const shown = distinct.filter((_, i) => i % Math.ceil(distinct.length / maxCuts) === 0);
  return {
    cuts: shown.filter(({ isMutual }) => isMutual).map(({ from, to }) => [from, to] as const),
    oneWay: shown
      .filter(({ isMutual }) => !isMutual)
      .map(({ from, to }): Arrow => ({ id: `cut ${from} ${to}`, from, to, fate: 'lost', tone: 'fault' })),
  };
}
