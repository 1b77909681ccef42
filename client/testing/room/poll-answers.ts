import type { NodeId } from '@quorate/shared/core';
import { Listeners } from '../../src/net/index.js';
import { emptyByzantineRecords } from '../../src/room/byzantine/byzantine-records.js';
import type { Poll } from '../../src/room/document/poll.js';
import type { DoneCallback } from '../../src/room/done-callback.js';
import { PollAnswers, type PollAnswersDependencies } from '../../src/room/polls/poll-answers.js';
import { emptyStoredAnswers } from '../../src/room/stored-state.js';
import { createSigner, createTabRecord, openTestRoom } from './fixtures.js';

/** Creates a tab's `PollAnswers` in a small room that has this poll, and in which every tab is a participant. */
export function createPollAnswers(
  self: NodeId,
  poll: Poll,
  commands: PollAnswersDependencies['commands'],
  write = (done: DoneCallback): void => done(null),
): PollAnswers {
  const first = openTestRoom(createSigner());
  let secrets = { byzantine: emptyByzantineRecords, answers: emptyStoredAnswers };
  return new PollAnswers({
    self,
    commands,
    changed: new Listeners(),
    document: { version: { ...first, document: { ...first.document, poll } }, isRemoved: () => false },
    roster: { get: (node) => createTabRecord(node), list: () => [] },
    reachability: { isPresent: () => true, isLargeRoom: false },
    presence: { own: { write: () => undefined, writeLazily: () => undefined } },
    saver: {
      get secrets() {
        return secrets;
      },
      saveSecrets: (changed, done) => {
        secrets = { ...secrets, ...changed };
        write(done);
      },
    },
  });
}
