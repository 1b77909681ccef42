import { bytes, Solo, sent } from '../../../testing/index.js';
import type { Message, ReliableMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { reliableServer } from '../reliable.js';
import type { ReliableState } from '../state.js';

export type Server = Solo<ReliableState, ReliableMessage>;

export function solo(options: object = {}, voters?: readonly string[]): Server {
  const init = { options: parseOptions(options), ...(voters === undefined ? {} : { voters }) };
  return new Solo<ReliableState, ReliableMessage>(reliableServer, init);
}

/** Delivers an empty digest from each node, after which the server starts sending it messages. */
export function meet(server: Server, ...nodes: readonly string[]): void {
  for (const node of nodes) server.deliver(node, { type: 'digest', holdings: [], asks: false });
}

export function started(options: object = {}, voters?: readonly string[]): Server {
  const server = solo(options, voters);
  const others = (voters ?? ['a', 'b', 'c']).filter((node) => node !== 'a');
  server.start(...others);
  meet(server, ...others);
  return server;
}

export const of = (origin: string, sequence: number, incarnation = 1): Message => ({
  origin,
  incarnation,
  sequence,
  payload: bytes(`${sequence}`),
});
export const broadcast = (...messages: readonly Message[]): ReliableMessage => ({
  type: 'broadcast',
  messages,
});
export const has = (origin: string, upTo: number, ahead: readonly number[] = []): ReliableMessage => ({
  type: 'acknowledge',
  holdings: [{ origin, upTo, ahead: [...ahead] }],
});
export const kinds = (effects: Parameters<typeof sent<ReliableMessage>>[0]): string[] =>
  sent(effects).map(([to, { type }]) => `${type} to ${to}`);
