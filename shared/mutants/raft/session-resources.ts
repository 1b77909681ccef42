import type { Mutant } from '../mutant.js';

const owned = 'store/session-resources';
const store = 'store/store';
const session = 'protocols/common/client/session';
const ownership = 'protocols/common/client/session-resources';

/**
 * Mutants of the store's ZooKeeper-style ephemeral entries and watches. All protocols with a replicated log
 * share this code.
 */
export const sessionResourceMutants: readonly Mutant[] = [
  {
    name: 'watch-fires-twice',
    description: 'A watch fires once.',
    edits: [
      {
        file: owned,
        find: 'if (watches === undefined) return; this.watches.delete(key);',
        replace: 'if (watches === undefined) return;',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-once'],
  },
  {
    name: 'answer-without-events',
    description: 'The reply to a command includes all watch events that its client has not received.',
    edits: [
      {
        file: store,
        find: 'return withUpdate(result, this.contents.resources.takeUpdate(session));',
        replace: `const update = this.contents.resources.takeUpdate(session);
          return withUpdate(result, update && { ...update, events: [] });`,
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-before-read'],
  },
  {
    name: 'read-without-events',
    description: 'The reply to a read includes all watch events that its client has not received.',
    edits: [
      {
        file: store,
        find: 'return encodeAnswer(withUpdate(result, this.contents.resources.pendingUpdate(session, lastEventSeen)));',
        replace: `const update = this.contents.resources.pendingUpdate(session, lastEventSeen);
          return encodeAnswer(withUpdate(result, update && { ...update, events: [] }));`,
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-before-read'],
  },
  {
    name: 'deliver-event-twice',
    description: 'A client delivers a watch event once, however many replies carry it.',
    edits: [{ file: ownership, find: 'if (number <= ownership.lastEventSeen) continue;', replace: '' }],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-once'],
  },
  {
    name: 'answer-before-the-event',
    description: 'A client delivers watch events before the reply that carried them.',
    edits: [
      {
        file: session,
        find: 'applySessionInfoFromResponse(step, answer.update, ownedSince); if (request.request === null) handleSessionRenewalResponse',
        replace: `replyToUser(step, request, answer.result);
          applySessionInfoFromResponse(step, answer.update, ownedSince); if (request.request === null) handleSessionRenewalResponse`,
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-before-read'],
  },
  {
    name: 'drop-unacknowledged-events',
    description: 'A session keeps a watch event until its client acknowledges it.',
    edits: [{ file: owned, find: 'number > lastEventSeen); } /**', replace: 'false); } /**' }],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-before-read'],
  },
  {
    name: 'accept-read-without-session-events',
    description: 'A client with watches accepts only replies that carry its session’s events.',
    edits: [
      { file: session, find: "if (mode === 'read' && ownership.sessionMs > 0)", replace: 'if (false)' },
      {
        file: session,
        find: 'if (lacksEnvelope && session !== null && ownership.sessionMs > 0)',
        replace: 'if (false)',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['watch-before-read'],
  },
  {
    name: 'snapshot-without-watches',
    description: 'A snapshot includes the watches.',
    edits: [
      {
        file: owned,
        find: 'for (const [watch, key, session] of all.sort(([a], [b]) => a - b))',
        replace: 'for (const [watch, key, session] of [])',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['equal-stores', 'watch-before-read'],
  },
  {
    name: 'keep-ephemeral-entry-after-expiry',
    description: 'An ephemeral entry is deleted when its session ends.',
    edits: [{ file: owned, find: 'return [...owned.ephemerals].sort();', replace: 'return [];' }],
    nodes: 3,
    maxSeeds: 100,
    // A store also refuses to restore a snapshot that holds a resource without an owner.
    foundBy: ['progress', 'node-assertion'],
  },
  {
    name: 'omit-expiry-notification',
    description: 'A client is notified when its session and its resources have expired.',
    edits: [
      {
        file: ownership,
        find: "if (hasLost) effects.push({ type: 'notify', notice: { kind: 'session-expired' } });",
        replace: '',
      },
    ],
    nodes: 3,
    maxSeeds: 200,
    foundBy: ['ephemeral-retention', 'watch-before-read'],
  },
  {
    name: 'expire-active-session',
    description: 'A server proposes to expire a session only after it has been silent for its whole timeout.',
    edits: [
      { file: 'runtime/store/session-expiry', find: 'now - idle.sinceMs >= sessionMs', replace: 'true' },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['session-liveness'],
  },
  {
    name: 'renew-too-late',
    description: 'A client with session resources renews its session three times per timeout.',
    edits: [
      {
        file: ownership,
        find: 'Math.floor(ownership.sessionMs / 3 / (ownership.timeoutScale ?? 1))',
        replace: '1.1 * ownership.sessionMs',
      },
    ],
    nodes: 3,
    maxSeeds: 100,
    foundBy: ['session-liveness'],
  },
];
