import { nextInt, pickRandom, type RandomState } from '@quorate/shared/core';
import { decodeValue, encodeValue } from '@quorate/shared/wire';
import { type ControlMessage, encodeControlMessage } from '../../src/room/control-plane/messages.js';
import type { RoomDocumentVersion, TabRecord } from '../../src/room/index.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** The tab name that a forged room document assigns. If any tab shows it, the forgery was accepted. */
export const forgedDocumentTabName = 'forged';
/** The tab name assigned by a rename command that bypasses the API's permission check. */
export const uncheckedRenameTabName = 'commandReply';
/**
 * The value of the `browser` field in a forged tab record, by which the invariant checks recognise the
 * forgery.
 */
const forgedBrowser = 'forged';
/**
 * Marks a forged tab record whose sender every open tab knows to be removed from the room. It is stored in
 * the record's `browser` field.
 */
export const removedSenderForgeryMarker = 'outlawed';
/** A timestamp later than any that a real clock produces. */
const futureStamp = 2 ** 47;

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
      ? { type: 'sync', document: forged, tabs: [], wantsReply: false }
      : { type: 'command', id, command };
  for (const peer of tab.mesh.links().keys()) tab.mesh.send(peer, 'control', encodeControlMessage(message));
  if (message.type !== 'command') return 'forge';
  return command.type === 'node' ? 'crash' : 'rename';
}

/**
 * Sends a forged record which claims that `victim` has left, to every peer except the victim. Tab records
 * are unsigned, so the victim has to correct it.
 */
export function sendForgedTabRecord(tab: VirtualTab, tabs: readonly VirtualTab[], victim: string): void {
  const isRemoved = tabs.every(
    ({ isOpen, version }) => !isOpen || version?.document.removed.includes(tab.id) === true,
  );
  const record: TabRecord = {
    id: victim,
    publicKey: null,
    name: 'nobody',
    joinedMs: 1,
    stamp: futureStamp + Math.floor(tab.room.page.scheduler.now()),
    watching: false,
    hidden: true,
    left: true,
    nodeState: 'idle',
    browser: isRemoved ? removedSenderForgeryMarker : forgedBrowser,
    answered: 0,
    projectorReplay: null,
    projectorOverlay: null,
    projectorPanel: null,
    links: [],
  };
  const forgedMessage = encodeControlMessage({
    type: 'sync',
    document: null,
    tabs: [record],
    wantsReply: false,
  });
  for (const peer of tab.mesh.links().keys())
    if (peer !== victim) tab.mesh.send(peer, 'control', forgedMessage);
}

/** Builds the next document version with changed names, reusing the current version's signatures. */
function forge({ signed, document }: RoomDocumentVersion): RoomDocumentVersion['signed'] {
  const body = decodeValue(signed.body) as { readonly charter: Uint8Array };
  const names = [{ node: document.host, name: forgedDocumentTabName }];
  return {
    ...signed,
    body: encodeValue({ ...body, document: { ...document, version: document.version + 1, names } }),
  };
}
