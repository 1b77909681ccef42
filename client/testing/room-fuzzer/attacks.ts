import { nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import type { RoomDocumentVersion } from '../../src/room/index.js';
import {
  type ControlMessage,
  encodeControlMessage,
} from '../../src/room/transport/control-plane/messages.js';
import { createTabRecord } from '../room/fixtures.js';
import { ForgingRelay, imitateRecord } from '../simulated-room/forging-relay.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** The tab name that a forged room document assigns. If any tab shows it, the forgery was accepted. */
export const forgedDocumentTabName = 'forged';
/** The tab name assigned by a rename command that bypasses the API's permission check. */
export const uncheckedRenameTabName = 'commandReply';
/**
 * The value of the `browser` field in a forged tab record, by which the invariant checks recognise the
 * forgery.
 */
export const forgedBrowser = 'forged';
/** The relay of each page that has attacked. It records broadcasts from then on. */
const relays = new WeakMap<VirtualTab['room'], ForgingRelay>();

type RemoteCommand = Extract<ControlMessage, { type: 'command' }>['command'];

/**
 * Attacks every connected peer with either an unchecked command or a forged copy of the room's settings.
 * Returns which attack it chose.
 */
export function sendUnauthorisedMessage(
  tab: VirtualTab,
  tabs: readonly VirtualTab[],
  random: RandomState,
): 'crash' | 'rename' | 'forge' {
  const name = { node: pickRandom(random, tabs).id, name: uncheckedRenameTabName };
  const commands: readonly RemoteCommand[] = [
    { type: 'node', action: 'crash' },
    { type: 'change', change: { kind: 'rename', ...name } },
  ];
  const command = pickRandom(random, commands);
  const id = nextInt(random, 1, 1_000);
  const forged = tab.version === null ? null : forge(tab.version);
  const message: ControlMessage =
    forged !== null && nextInt(random, 0, 1) === 0
      ? { type: 'sync', document: forged, tabs: [] }
      : { type: 'command', id, command };
  for (const peer of tab.mesh.links().keys()) tab.mesh.send(peer, 'control', encodeControlMessage(message));
  if (message.type !== 'command') return 'forge';
  return command.type === 'node' ? 'crash' : 'rename';
}

/**
 * Relays a forged record which claims that `victim` has left, under the gossip id of the victim's next
 * broadcast. It also replays an earlier broadcast and an earlier record.
 */
export function relayForgeries(tab: VirtualTab, victim: VirtualTab, random: RandomState): void {
  const relay = relays.get(tab.room) ?? new ForgingRelay(tab);
  relays.set(tab.room, relay);
  if (relay.gossiped.length > 0) relay.gossip(pickRandom(random, relay.gossiped));
  if (relay.synced.length > 0) relay.sync(pickRandom(random, relay.synced));
  if (victim === tab) return;
  const change = { left: true, browser: forgedBrowser, stamp: 2 ** 47 };
  const record = victim.isOpen ? imitateRecord(victim, change) : createTabRecord(victim.id, change);
  const { originIncarnation = 1, sequence = 0 } =
    relay.gossiped.findLast(({ origin }) => origin === victim.id) ?? {};
  const forged = relay.sign(
    victim.id,
    { type: 'tab', tab: record },
    { originIncarnation, sequence: sequence + 1 },
  );
  relay.gossip(forged);
  relay.sync(forged);
  relay.send({ type: 'tab', tab: record });
}

/** Builds the next document version with changed names, reusing the current version's signatures. */
function forge({ signed, document }: RoomDocumentVersion): RoomDocumentVersion['signed'] {
  const body = decodeValue(signed.body) as { readonly coHostList: Uint8Array };
  const names = [{ node: document.host, name: forgedDocumentTabName }];
  return {
    ...signed,
    body: encodeValue({ ...body, document: { ...document, version: document.version + 1, names } }),
  };
}
