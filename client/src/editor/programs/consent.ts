import type { CustomOptions, Submission } from '@quorate/protocols/custom';
import { formsStudyGroup } from '../../api/seating.js';
import type { GroupActivity } from '../../api/types.js';
import type { Room, RoomDocumentVersion } from '../../room/index.js';
import { isListExtensible } from '../../room/state/index.js';
import { type ProgramConsent, programConsents, readDraft } from '../../storage/code.js';
import { isRoomErased } from '../../storage/rooms.js';

/* Decides which code this browser's nodes run. Its spares, also those in tabs of their own, share the decision. */

export function saveConsent(code: string, change: ProgramConsent): void {
  const consent = programConsents.at(code);
  if (!isRoomErased(code)) consent.save({ ...consent.load(), ...change });
}

/** Lets this browser's nodes run a draft of its user, and returns the activity that starts it. */
export function prepareOwnProgram(code: string, author: string, program: Submission): GroupActivity {
  saveConsent(code, { started: program.source });
  return { kind: 'protocol', protocol: 'custom', options: { ...program, author } };
}

/** Returns which code the user has agreed to run for a member's program, or null if they must be asked. */
export function findChoice(
  code: string,
  { assignment, source }: CustomOptions,
): 'started' | 'same' | 'own' | null {
  const { started, choice = null } = programConsents.at(code).load() ?? {};
  if (started === source) return 'started';
  return choice === 'own' && readDraft(assignment) === null ? null : choice;
}

/**
 * Returns whether this browser runs a room's source only with its user's consent. In a room without a teacher, any
 * member can sign a program into the document and name any voters, so the document alone never suffices there.
 */
export function needsConsent(version: RoomDocumentVersion): boolean {
  const { code, groupWork } = version.document;
  // The host can make the room look like a class at any time, which must not overrule the user's answer.
  const wasAsked = programConsents.at(code).load()?.wasAsked === true;
  return wasAsked || isListExtensible(version) || formsStudyGroup(groupWork);
}

/** Returns the source that a node of this browser runs, or null if it has none. */
export function chooseSource(
  { roomVersion }: Pick<Room, 'roomVersion'>,
  options: CustomOptions,
): string | null {
  if (roomVersion === null) return null;
  if (options.source === null) {
    const { wasAsked, choice = null } = programConsents.at(roomVersion.document.code).load() ?? {};
    // A user who only watches runs no code, not even their own.
    return wasAsked === true && choice === null ? null : readDraft(options.assignment);
  }
  if (!needsConsent(roomVersion)) return options.source;
  const choice = findChoice(roomVersion.document.code, options);
  if (choice === null) return null;
  return choice === 'own' ? readDraft(options.assignment) : options.source;
}
