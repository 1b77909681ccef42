import { bytes, ProcessHarness, sentMessages } from '../../../testing/index.js';
import type { BroadcastRecord, ReliableMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { reliableServer } from '../reliable.js';
import type { ReliableState } from '../state.js';

export type TestServer = ProcessHarness<ReliableState, ReliableMessage>;

export function createTestServer(options: object = {}, voters?: readonly string[]): TestServer {
  const init = { options: parseOptions(options), ...(voters === undefined ? {} : { voters }) };
  return new ProcessHarness<ReliableState, ReliableMessage>(reliableServer, init);
}

/** Delivers an empty digest from each node, after which the server starts sending it messages. */
export function syncWithEmptyPeers(server: TestServer, ...nodes: readonly string[]): void {
  for (const node of nodes) server.deliver(node, { type: 'digest', holdings: [], asks: false });
}

export function createStartedServer(options: object = {}, voters?: readonly string[]): TestServer {
  const server = createTestServer(options, voters);
  const others = (voters ?? ['a', 'b', 'c']).filter((node) => node !== 'a');
  server.start(...others);
  syncWithEmptyPeers(server, ...others);
  return server;
}

export const makeRecord = (origin: string, sequence: number, originIncarnation = 1): BroadcastRecord => ({
  origin,
  originIncarnation,
  sequence,
  payload: bytes(`${sequence}`),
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
export const describeSent = (effects: Parameters<typeof sentMessages<ReliableMessage>>[0]): string[] =>
  sentMessages(effects).map(([to, { type }]) => `${type} to ${to}`);
