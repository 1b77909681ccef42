import type { Mutant } from '../mutant.js';

const owned = 'store/belongings';
const store = 'store/store';
const session = 'consensus/client/session';
const ownership = 'consensus/client/ownership';

/**
 * Mutants of ephemeral entries, watches and watch events. This code is shared by every protocol with a log.
 */
export const belongings: readonly Mutant[] = [
  {
    name: 'watch-fires-twice',
    breaks: 'A watch fires once.',
    edits: [
      {
        file: owned,
        find: 'if (watches === undefined) return; this.#watches.delete(place);',
        replace: 'if (watches === undefined) return;',
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-once'],
  },
  {
    name: 'answer-without-events',
    breaks: 'The reply to a command includes all watch events that its client has not received.',
    edits: [
      {
        file: store,
        find: 'return withNews(result, this.#contents.belongings.tell(session));',
        replace: `const news = this.#contents.belongings.tell(session);
          return withNews(result, news && { ...news, events: [] });`,
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-first'],
  },
  {
    name: 'read-without-events',
    breaks: 'The reply to a read includes all watch events that its client has not received.',
    edits: [
      {
        file: store,
        find: 'return encodeAnswer(withNews(result, this.#contents.belongings.news(session, heard)));',
        replace: `const news = this.#contents.belongings.news(session, heard);
          return encodeAnswer(withNews(result, news && { ...news, events: [] }));`,
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-first'],
  },
  {
    name: 'tell-an-event-again',
    breaks: 'A client delivers a watch event once, however many replies carry it.',
    edits: [{ file: ownership, find: 'if (number <= ownership.heard) continue;', replace: '' }],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-once'],
  },
  {
    name: 'answer-before-the-event',
    breaks: 'A client delivers watch events before the reply that carried them.',
    edits: [
      {
        file: session,
        find: 'takeNews(step, answer.news, request.sequence); if (request.request === null) endRenewal',
        replace: `reply(step, request, answer.result);
          takeNews(step, answer.news, request.sequence); if (request.request === null) endRenewal`,
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-first'],
  },
  {
    name: 'forget-what-nobody-heard',
    breaks: 'A session keeps a watch event until its client acknowledges it.',
    edits: [{ file: owned, find: 'number > heard); } /**', replace: 'false); } /**' }],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-first'],
  },
  {
    name: 'read-beside-a-watch',
    breaks: 'A client with watches accepts only replies that carry its session’s events.',
    edits: [
      { file: session, find: 'if (isRead(mode) && ownership.sessionMs > 0)', replace: 'if (false)' },
      {
        file: session,
        find: 'if (isWithout && session !== null && ownership.sessionMs > 0)',
        replace: 'if (false)',
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['event-first'],
  },
  {
    name: 'snapshot-without-watches',
    breaks: 'A snapshot includes the watches.',
    edits: [
      {
        file: owned,
        find: 'for (const [watch, place, session] of all.sort(([a], [b]) => a - b))',
        replace: 'for (const [watch, place, session] of [])',
      },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['equal-stores', 'event-first'],
  },
  {
    name: 'outlive-its-owner',
    breaks: 'An ephemeral entry is deleted when its session ends.',
    edits: [{ file: owned, find: 'return [...owned.ephemerals].sort();', replace: 'return [];' }],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['progress'],
  },
  {
    name: 'lose-all-in-silence',
    breaks: 'A client is notified when its session and its resources have expired.',
    edits: [
      {
        file: ownership,
        find: "if (hasLost) effects.push({ type: 'notify', notice: { kind: 'session-expired' } });",
        replace: '',
      },
    ],
    nodes: 3,
    seedsMax: 200,
    foundBy: ['owned-stays', 'event-first'],
  },
  {
    name: 'claim-without-silence',
    breaks: 'A server proposes to expire a session only after it has been silent for its whole timeout.',
    edits: [{ file: 'host/store/silence', find: 'now - silent.sinceMs >= sessionMs', replace: 'true' }],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['session-lives'],
  },
  {
    name: 'renew-too-late',
    breaks: 'A client with session resources renews its session three times per timeout.',
    edits: [
      { file: ownership, find: 'Math.floor(ownership.sessionMs / 3)', replace: '1.1 * ownership.sessionMs' },
    ],
    nodes: 3,
    seedsMax: 100,
    foundBy: ['session-lives'],
  },
];
