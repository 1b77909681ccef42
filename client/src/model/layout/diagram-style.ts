import { getOwn, type MessageDisplayInfo, type NodeId } from '@quorate/shared/core';

/** The shape with which a kind of message is drawn. */
export type MessageShape =
  | 'entries'
  | 'vote'
  | 'snapshot'
  | 'request'
  | 'proposal'
  | 'square'
  | 'circle'
  | 'flag'
  | 'triangle';

/** The fields of a message that determine its marker. */
export type MessageSample = Pick<MessageDisplayInfo, 'kind' | 'answer'> & { readonly entries?: number };

/** Defines how one protocol's messages, timers and epochs are drawn. */
export type DiagramStyle = {
  /** The name of the timer drawn as an arc around each node, or null for whichever timer expires next. */
  readonly arcTimer: string | null;
  /**
   * The message kinds that the space-time diagram labels as the start of a protocol phase. The value says
   * whether the phase occurs once per sequence number or once per epoch.
   */
  readonly phases: { readonly [kind: string]: 'sequence' | 'epoch' };
  /**
   * The number of the first epoch (term, ballot or view) that can have a leader. Epoch colours are counted
   * from it.
   */
  readonly firstEpoch: 0 | 1;
  /**
   * The shape drawn for each message kind, keyed by the kind's name in the protocol's paper. Unlisted kinds
   * get the shape `entries`.
   */
  readonly shapes: { readonly [kind: string]: MessageShape };
  /**
   * The message kinds that carry no epoch (term, ballot or view), and so are drawn without an epoch's colour.
   */
  readonly epochlessKinds: readonly string[];
  /**
   * The kinds of message that belong to leader election or to phase 1 of a ballot. Responses without a
   * payload can be omitted.
   */
  readonly electionKinds: readonly string[];
  /** The items of the diagram's legend. Each has a sample message to draw and the key of its label text. */
  readonly legend: readonly (MessageSample & { readonly label: string })[];
};

/** The default diagram style, in which all messages have the same shape. */
export const plainDiagram: DiagramStyle = {
  arcTimer: null,
  phases: {},
  firstEpoch: 1,
  shapes: {},
  epochlessKinds: [],
  electionKinds: [],
  legend: [],
};

export function getMessageShape(style: DiagramStyle, kind: string): MessageShape {
  return getOwn(style.shapes, kind) ?? 'entries';
}

/** Returns the name of the symbol that represents a message in the diagram, such as `vote-yes` or `empty`. */
export function getMarkerName(style: DiagramStyle, { kind, answer, entries = 0 }: MessageSample): string {
  const shape = getMessageShape(style, kind);
  if (answer !== undefined) return shape === 'vote' ? `vote-${answer}` : answer;
  return shape === 'entries' && entries === 0 ? 'empty' : shape;
}

/**
 * Returns the index of the colour in which an epoch (term, ballot or view) is drawn. Indexes start at 1, and
 * 0 stands for "no epoch".
 */
export function epochColourIndex({ firstEpoch }: DiagramStyle, epoch: number): number {
  return epoch + 1 - firstEpoch;
}

/** Returns the colour index of a message's epoch, or 0 if the message belongs to no epoch. */
export function messageColourIndex(style: DiagramStyle, { kind, epoch }: MessageDisplayInfo): number {
  return style.epochlessKinds.includes(kind) ? 0 : epochColourIndex(style, epoch);
}

/**
 * The kind of a link in an overlay network: an `eager` link carries payloads, and a `lazy` link only announces
 * them. Where peers are chosen at random, a `first-copy` link brought a node the latest broadcast.
 */
export type OverlayLink = 'eager' | 'lazy' | 'first-copy';

/** Returns a key for the link between two nodes, which is the same in both directions. */
export function linkKey(a: NodeId, b: NodeId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
