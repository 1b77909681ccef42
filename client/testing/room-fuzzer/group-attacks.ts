import { maxCounter, nextBoolean, pickRandom, type RandomState } from '@quorate/shared/core';
import type { DocumentChange } from '../../src/room/changes/changes.js';
import { type ControlMessage, encodeControlMessage } from '../../src/room/control-plane/messages.js';
import type { RemoteCommand } from '../../src/room/control-plane/remote-command.js';
import { stopRuns } from '../../src/room/document/document.js';
import { lowestRank, signGroupDocument } from '../../src/room/document/group-document.js';
import { getGeneration } from '../../src/room/document/group-generation.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/**
 * Makes a modified tab attack the group of `victim`, through the victim and through the host. The attacker knows
 * that group's state. Returns a description of the attack.
 */
export function attackGroup(
  attacker: VirtualTab,
  victim: VirtualTab,
  host: VirtualTab,
  random: RandomState,
): string {
  const messages = listAttacks(attacker, victim, random);
  if (messages.length === 0) return 'nothing';
  const message = pickRandom(random, messages);
  for (const { id } of [victim, host]) {
    attacker.mesh.want(id, 'attack');
    attacker.mesh.send(id, 'control', encodeControlMessage(message));
  }
  return message.type === 'command' ? JSON.stringify(message.command) : message.type;
}

function listAttacks(
  attacker: VirtualTab,
  victim: VirtualTab,
  random: RandomState,
): readonly ControlMessage[] {
  const { document, run } = victim.room;
  const assignment = document?.groupWork?.assignment;
  if (document?.group === undefined || run === null || !assignment) return [];
  const { number } = document.group;
  const key = { assignment: assignment.serial, number, generation: getGeneration(assignment, number) };
  const changes: readonly DocumentChange[] = [
    { kind: 'stop', run: run.id },
    { kind: 'answer', node: attacker.id, question: 'lunch', choice: 'tea' },
    { kind: 'join', node: attacker.id, group: key.number },
    { kind: 'join', node: victim.id, group: key.number + 1 },
    { kind: 'callTeacher', isCalling: true },
    { kind: 'setGroupLesson', lesson: { revision: 1, move: 0, step: 2, furthestStep: 2, view: null } },
    { kind: 'pauseGroups', paused: true },
    { kind: 'assign', start: null },
  ];
  const spec = { strategies: ['silent' as const], plan: 1, colluders: [] };
  const commands: readonly RemoteCommand[] = [
    { type: 'node', action: 'crash' },
    { type: 'node', action: { kind: 'setByzantine', run: run.id, spec, amends: false } },
    ...changes.map((change) => ({ type: 'change' as const, change })),
  ];
  const messages = commands.map((command): ControlMessage => ({ type: 'command', id: 1_000_000, command }));
  const version = nextBoolean(random, 0.5) ? maxCounter : document.version + 1;
  signGroupDocument(
    attacker.signer,
    { ...key, ...lowestRank, authors: [] },
    { ...document, version, runs: stopRuns(document.runs) },
    (signed) => {
      const message = {
        type: 'group',
        key,
        purpose: 'version',
        digest: 0,
        document: signed,
        canReport: true,
      } as const;
      messages.push(message, message);
    },
  );
  const report = victim.room.groupReports.buildReport()?.report;
  if (report !== undefined)
    messages.push({
      type: 'groupReport',
      key,
      content: { kind: 'current', report: { ...report, members: [] }, witnessed: 0, ageMs: 0 },
    });
  return messages;
}
