import { encodeTestPayload, extractSentMessages, ProcessHarness } from '../../../testing/index.js';
import type { BroadcastRecord, ReliableMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { reliableBroadcastServer } from '../reliable.js';
import type { ReliableBroadcastState } from '../state.js';

export type TestServer = ProcessHarness<ReliableBroadcastState, ReliableMessage>;

export function createTestServer(options: object = {}, voters?: readonly string[]): TestServer {
  const init = { options: parseOptions(options), ...(voters === undefined ? {} : { voters }) };
  return new ProcessHarness<ReliableBroadcastState, ReliableMessage>(reliableBroadcastServer, init);
}

/**
 * Notifies the server that each of these nodes has no messages yet, by delivering an empty digest. The server
 * sends nothing to a peer before its digest arrives.
 */
export function deliverEmptyDigests(server: TestServer, ...nodes: readonly string[]): void {
  for (const node of nodes) server.deliver(node, { type: 'digest', holdings: [], asks: false });
}

export function createStartedServer(options: object = {}, voters?: readonly string[]): TestServer {
  const server = createTestServer(options, voters);
  const others = (voters ?? ['a', 'b', 'c']).filter((node) => node !== 'a');
  server.start(...others);
  deliverEmptyDigests(server, ...others);
  return server;
}

export const makeBroadcastRecord = (
  origin: string,
  sequence: number,
  originIncarnation = 1,
): BroadcastRecord => ({
  origin,
  originIncarnation,
  sequence,
  payload: encodeTestPayload(`${sequence}`),
});
export const makeBroadcastMessage = (...messages: readonly BroadcastRecord[]): ReliableMessage => ({
  type: 'broadcast',
  messages,
});
export const makeAcknowledgement = (
  origin: string,
  upTo: number,
  ahead: readonly number[] = [],
): ReliableMessage => ({
  type: 'acknowledge',
  holdings: [{ origin, upTo, ahead: [...ahead] }],
});
export const describeSentMessages = (
  effects: Parameters<typeof extractSentMessages<ReliableMessage>>[0],
): string[] => extractSentMessages(effects).map(([to, { type }]) => `${type} to ${to}`);
