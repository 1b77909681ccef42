import type { BrowserContext, Page } from '@playwright/test';
import { maxCounter } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { deflate } from '@quorate/runtime/wire';
import { isTransportSwitchFrame } from '../../client/src/net/paths/transport-switch.js';
import { controlPlaneVersion } from '../../client/src/room/transport/control-plane/messages.js';
import { type Tab, waitForJoin } from './tabs.js';

declare global {
  interface Window {
    /** Every data channel that the page's scripts have sent on. */
    recordedChannels?: Set<RTCDataChannel>;
    /** The most recent data channel messages that the page's scripts have sent. */
    recordedMessages?: Uint8Array[];
  }
}

/** Version of the link framing format. This and the following constants mirror client/src/net/framing/framing.ts. */
const framingVersion = 1;
const maxSegmentBytes = 16_000;
const lanes = { control: 1, protocol: 2, bulk: 3 } as const;
const firstSegment = 0b0100;
const lastSegment = 0b1000;
/** The first byte that marks a low-priority frame as carrying trace events. */
const planeOfTrace = 0;

/** A real tab whose links a test can write to directly, bypassing the page's own validation. */
export class HostileTab {
  readonly page: Page;
  readonly tab: Tab;
  /** The messages logged to the page's console. */
  readonly consoleLines: readonly string[];
  #chunks = 0;

  private constructor(page: Page, tab: Tab, consoleLines: readonly string[]) {
    this.page = page;
    this.tab = tab;
    this.consoleLines = consoleLines;
  }

  static async open(context: BrowserContext, url: string): Promise<HostileTab> {
    const page = await context.newPage();
    const consoleLines: string[] = [];
    page.on('console', (message) => consoleLines.push(message.text()));
    await page.addInitScript(recordDataChannels);
    await page.goto(url);
    return new HostileTab(page, await waitForJoin(page), consoleLines);
  }

  /** Sends frames with valid framing to every linked tab, as fast as the links accept them. */
  async send(lane: keyof typeof lanes, ...frames: readonly Uint8Array[]): Promise<void> {
    const messages = frames
      .flatMap((frame) => encodeSegments(lane, frame))
      .map((message) => Buffer.from(message).toString('base64'));
    await this.page.evaluate(writeToChannels, { isBulk: lane === 'bulk', messages });
  }

  /** Sends any value as a control plane message. */
  sendControlMessage(message: unknown, version = controlPlaneVersion): Promise<void> {
    return this.send('control', encodeValue([version, message]));
  }

  /** Sends arbitrary values as trace events to the tabs that subscribe to this tab's trace. */
  async sendTrace(events: readonly unknown[]): Promise<void> {
    this.#chunks += 1;
    // Use the highest incarnation, so that the chunk numbers do not collide with those of the page's real
    // trace.
    const chunk = [
      await this.tab.id(),
      maxCounter,
      this.#chunks,
      Date.now(),
      deflate(encodeValue(events)),
      null,
    ];
    const answer = encodeValue([controlPlaneVersion, { type: 'chunks', chunks: [chunk] }]);
    await this.send('bulk', new Uint8Array([planeOfTrace, ...answer]));
  }
}

/** Returns the most recent protocol frames that this page has sent. Requires `recordDataChannels`. */
export async function readSentFrames(page: Page): Promise<Uint8Array[]> {
  const messages = await page.evaluate(() =>
    (window.recordedMessages ?? []).map((message) => btoa(String.fromCharCode(...message))),
  );
  const frames = messages.flatMap((text) => framesIn(Buffer.from(text, 'base64')));
  // The lane also carries the link's own path marks and the one-byte handover marker.
  return frames.filter((frame) => frame.length > 1 && !isTransportSwitchFrame(frame));
}

/**
 * Extracts the protocol frames from a data channel message, skipping frames that were split across several
 * messages.
 */
function framesIn(message: Buffer): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (let at = 1; at < message.length; ) {
    const [head, length] = [message.readUInt8(at), message.readUInt16BE(at + 1)];
    const isContinued = (head & firstSegment) !== 0 && (head & lastSegment) === 0;
    at += isContinued ? 7 : 3;
    if (head === (lanes.protocol | firstSegment | lastSegment))
      frames.push(new Uint8Array(message.subarray(at, at + length)));
    at += length;
  }
  return frames;
}

/** Splits a frame into data channel messages. */
function encodeSegments(lane: keyof typeof lanes, frame: Uint8Array): Uint8Array[] {
  const messages: Uint8Array[] = [];
  for (let at = 0; at < frame.length; at += maxSegmentBytes) {
    const payload = frame.subarray(at, at + maxSegmentBytes);
    const isFirst = at === 0;
    const isLast = at + payload.length === frame.length;
    const head = lanes[lane] | (isFirst ? firstSegment : 0) | (isLast ? lastSegment : 0);
    const length = isFirst && !isLast ? uint32(frame.length) : [];
    messages.push(
      new Uint8Array([
        framingVersion,
        head,
        payload.length >> 8,
        payload.length & 255,
        ...length,
        ...payload,
      ]),
    );
  }
  return messages;
}

function uint32(value: number): number[] {
  return [24, 16, 8, 0].map((shift) => (value >>> shift) & 255);
}

/** Init script that records the page's data channels and the messages sent on them. */
export function recordDataChannels(): void {
  // The script may be installed on both the context and the page.
  if (window.recordedChannels !== undefined) return;
  const channels = new Set<RTCDataChannel>();
  const messages: Uint8Array[] = [];
  window.recordedChannels = channels;
  window.recordedMessages = messages;
  // A worker with its own channels would bypass the page, so behave like a browser that cannot transfer them.
  const post: (this: Worker, message: unknown, transfer: Transferable[]) => void =
    Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (this: Worker, message: unknown, transfer: unknown) {
    const isChannel = Array.isArray(transfer) && transfer[0] instanceof RTCDataChannel;
    if (isChannel) throw new DOMException('The test keeps data channels in the page.', 'DataCloneError');
    post.call(this, message, Array.isArray(transfer) ? transfer : []);
  };
  const send: (this: RTCDataChannel, data: ArrayBuffer) => void = RTCDataChannel.prototype.send;
  RTCDataChannel.prototype.send = function (this: RTCDataChannel, data: unknown) {
    channels.add(this);
    if (data instanceof Uint8Array) messages.push(data.slice());
    if (messages.length > 300) messages.shift();
    // The data is forwarded unchanged. The cast only selects one of the overloads.
    send.call(this, data as ArrayBuffer);
  };
}

/** Page script that writes the messages to all open channels of the matching kind. */
async function writeToChannels(given: {
  readonly isBulk: boolean;
  readonly messages: readonly string[];
}): Promise<void> {
  const bytes = given.messages.map((text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)));
  for (const channel of window.recordedChannels ?? []) {
    if (channel.readyState !== 'open' || (channel.label === 'bulk') !== given.isBulk) continue;
    for (const message of bytes) {
      while (channel.bufferedAmount > 1_000_000) await new Promise((resolve) => setTimeout(resolve, 5));
      if (channel.readyState === 'open') channel.send(message);
    }
  }
}
