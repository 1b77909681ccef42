import { maxFrameBytes } from '@quorate/runtime/wire';
import { describe, expect, it } from 'vitest';
import { clientInstanceName, InvalidMessageError, serverInstanceName } from '../../core/index.js';
import { encodeValue } from '../../encoding/index.js';
import { describePbftMessage as describeMessage } from '../describe.js';
import { computeViewChangeDigest } from '../digests.js';
import { maxWatermarkWindow, type PbftMessage, type Request } from '../messages.js';
import { parseMessage } from '../schemas.js';
import { computeMaxSignaturesPerMessage, getSignedStatements } from '../signed-statements.js';
import { initialCheckpoint } from '../state.js';
import {
  makeCertificate,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeSignedStatement,
  makeViewChange,
} from './index.js';

const batch = [makeRequest('a', 1)];
const body = makeProposal(3, 7, batch);
const digest = 'd'.repeat(64);
const stable = {
  sequence: 4,
  digest,
  proof: [makeSignedStatement('r1', 'checkpoint', { sequence: 4, digest })],
};
const asked = makeViewChange('r2', 4, [makeCertificate('r3', ['r1', 'r2'], body)], stable);

const messages: readonly PbftMessage[] = [
  { type: 'request', request: makeRequest('a', 1) },
  makePrePrepare('r3', 3, 7, batch),
  { type: 'prepare', prepare: makePrepare('r1', body) },
  { type: 'commit', ...body },
  { type: 'commitReport', proposals: [body] },
  { type: 'reply', view: 3, number: 1, results: [{ at: 0, result: Uint8Array.of(1) }] },
  { type: 'checkpoint', checkpoints: stable.proof },
  { type: 'viewChange', viewChange: asked },
  {
    type: 'newView',
    newView: makeSignedStatement('r0', 'new-view', {
      view: 4,
      viewChanges: [['r2', computeViewChangeDigest(asked)] as const],
      prePrepares: [makeSignedStatement('r0', 'pre-prepare', { ...body, view: 4 })],
    }),
  },
  { type: 'batch', batch },
  {
    type: 'status',
    view: 3,
    isActive: true,
    stable: 4,
    executed: 6,
    open: 7,
    phases: [1, 0, 3],
    missing: [digest],
    viewChanges: ['r1'],
  },
  { type: 'fetch', sequence: 4 },
  {
    type: 'state',
    checkpoint: stable,
    meta: {
      sequence: 4,
      index: 9,
      newest: [{ client: 'a', number: 1 }],
    },
  },
];
/** Builds a request with `count` operations of the maximum size. */
function large(client: string, number: number, count: number): Request {
  const operations = Array.from({ length: count }, () => new Uint8Array(257 * 1024));
  return { ...makeRequest(client, number), body: { number, operations } };
}
const instanceOf = ({ type }: PbftMessage): string =>
  type === 'reply' ? clientInstanceName : serverInstanceName;

describe('PBFT messages', () => {
  it.each(messages.map((message) => [message.type, message] as const))(
    'a valid %s message is parsed unchanged, and invalid variants of it are rejected',
    (_type, message) => {
      expect(parseMessage(structuredClone(message), instanceOf(message))).toEqual(message);
      const other = instanceOf(message) === clientInstanceName ? serverInstanceName : clientInstanceName;
      expect(() => parseMessage(message, other)).toThrow(InvalidMessageError);
      expect(() => parseMessage({ ...message, more: 1 }, instanceOf(message))).toThrow(InvalidMessageError);
      expect(describeMessage(message).kind.toLowerCase()).toBe(message.type.toLowerCase());
    },
  );

  it('`getSignedStatements` lists the signed parts of each message type, outermost first', () => {
    const counts = Object.fromEntries(
      messages.map((message) => [
        message.type,
        getSignedStatements(message).map(({ statement }) => statement),
      ]),
    );
    expect(counts).toEqual({
      request: ['request'],
      prePrepare: ['pre-prepare', 'request'],
      prepare: ['prepare'],
      commit: [],
      commitReport: [],
      reply: [],
      checkpoint: ['checkpoint'],
      viewChange: ['view-change', 'checkpoint', 'pre-prepare', 'prepare', 'prepare'],
      newView: ['new-view', 'pre-prepare'],
      batch: [],
      status: [],
      fetch: [],
      state: ['checkpoint'],
    });
  });

  it.each([
    [
      'a statement of the wrong type',
      { type: 'prepare', prepare: makeSignedStatement('r1', 'pre-prepare', body) },
    ],
    [
      'a request signed by a server instance',
      { type: 'request', request: { ...makeRequest('a', 1), instance: serverInstanceName } },
    ],
    ['an invalid digest', { type: 'commit', ...body, digest: 'x' }],
    ['a digest that is too long', { type: 'commit', ...body, digest: `${digest}d` }],
    ['a report of too many batches', { type: 'commitReport', proposals: Array(513).fill(body) }],
    ['a negative view', { type: 'commit', ...body, view: -1 }],
    ['sequence 0', { type: 'commit', ...body, sequence: 0 }],
    [
      'no operation',
      { type: 'request', request: { ...makeRequest('a', 1), body: { number: 1, operations: [] } } },
    ],
    [
      'too many operations',
      {
        type: 'request',
        request: {
          ...makeRequest('a', 1),
          body: { number: 1, operations: Array(257).fill(Uint8Array.of(1)) },
        },
      },
    ],
    ['a request that is too large', { type: 'request', request: large('a', 1, 3) }],
    [
      'a batch that is too large',
      { ...makePrePrepare('r3', 3, 7, batch), batch: Array.from({ length: 5 }, (_, i) => large('a', i, 1)) },
    ],
    [
      'too many requests',
      { ...makePrePrepare('r3', 3, 7, batch), batch: Array(257).fill(makeRequest('a', 1)) },
    ],
    [
      'a signature that is too long',
      { type: 'prepare', prepare: { ...makePrepare('r1', body), signature: new Uint8Array(200) } },
    ],
    ['an unknown type', { type: 'prePrepared' }],
    ['a null body', null],
  ])('rejects a message with %s', (_what, message) => {
    expect(() => parseMessage(message, serverInstanceName)).toThrow(InvalidMessageError);
  });

  it('signatures, requests and batches are accepted exactly up to their size limits', () => {
    const sized = (...sizes: readonly number[]): Request => ({
      ...makeRequest('a', 1),
      body: { number: 1, operations: sizes.map((size) => new Uint8Array(size)) },
    });
    const isTaken = (message: unknown): boolean => {
      try {
        parseMessage(message, serverInstanceName);
        return true;
      } catch (error) {
        if (error instanceof InvalidMessageError) return false;
        throw error;
      }
    };
    const signedBy = (length: number): unknown => ({
      type: 'prepare',
      prepare: { ...makePrepare('r1', body), signature: new Uint8Array(length) },
    });
    expect([128, 129].map((length) => isTaken(signedBy(length)))).toEqual([true, false]);
    const [quarter, largest] = [256 * 1024, 257 * 1024];
    const taken = [[largest], [largest + 1], [quarter, quarter], [quarter, quarter, 1]].map((sizes) =>
      isTaken({ type: 'request', request: sized(...sizes) }),
    );
    expect(taken).toEqual([true, false, true, false]);
    const half = sized(quarter, quarter);
    const batches = [
      [half, half],
      [half, half, sized(1)],
    ];
    expect(batches.map((each) => isTaken({ type: 'batch', batch: each }))).toEqual([true, false]);
  });

  it('the largest possible VIEW-CHANGE with sixteen replicas fits into one network frame', () => {
    const long = 'x'.repeat(26);
    const seal = <Body>(statement: string, what: Body) => ({
      ...makeSignedStatement(long, statement, what),
      signature: new Uint8Array(64),
    });
    const full = { view: 2 ** 40, sequence: 2 ** 40, digest };
    const prepared = Array.from({ length: maxWatermarkWindow }, () => ({
      prePrepare: seal('pre-prepare', full),
      prepares: Array.from({ length: 10 }, () => seal('prepare', full)),
    }));
    const largest = seal('view-change', { view: 2 ** 40, stable: initialCheckpoint, prepared });
    const message: PbftMessage = { type: 'viewChange', viewChange: largest };
    expect(encodeValue(message).length).toBeLessThan(maxFrameBytes);
    // With the 11 statements of a checkpoint proof, which this message omits, it reaches the signature limit.
    expect(getSignedStatements(message).length + 11).toBe(
      computeMaxSignaturesPerMessage(16, { window: maxWatermarkWindow }),
    );
  });

  it('equal VIEW-CHANGE messages have the same digest regardless of their signatures', () => {
    const [certified] = asked.body.prepared;
    const sealed = {
      ...asked,
      signature: Uint8Array.of(1),
      body: {
        ...asked.body,
        prepared:
          certified === undefined
            ? []
            : [
                {
                  ...certified,
                  prepares: certified.prepares.map((each) => ({ ...each, signature: Uint8Array.of(2) })),
                },
              ],
      },
    };
    expect(computeViewChangeDigest(sealed)).toBe(computeViewChangeDigest(asked));
  });

  it('VIEW-CHANGE messages have different digests if they differ in anything but signatures', () => {
    const other = 'e'.repeat(64);
    const proofOf = (signer: string, stated: string) => [
      makeSignedStatement(signer, 'checkpoint', { sequence: 4, digest: stated }),
    ];
    const differing = [
      asked,
      { ...asked, signer: 'r1' },
      makeViewChange('r2', 5, asked.body.prepared, stable),
      ...[
        { ...stable, sequence: 8 },
        { ...stable, digest: other },
        { ...stable, proof: proofOf('r0', digest) },
        { ...stable, proof: proofOf('r1', other) },
      ].map((checkpoint) => makeViewChange('r2', 4, asked.body.prepared, checkpoint)),
      ...[
        [],
        [makeCertificate('r0', ['r1', 'r2'], body)],
        [makeCertificate('r3', ['r1', 'r0'], body)],
        [
          {
            ...makeCertificate('r3', ['r1', 'r2'], body),
            prePrepare: makeSignedStatement('r3', 'pre-prepare', { ...body, view: 2 }),
          },
        ],
        [
          {
            ...makeCertificate('r3', [], body),
            prepares: ['r1', 'r2'].map((id) => makePrepare(id, { ...body, digest })),
          },
        ],
      ].map((prepared) => makeViewChange('r2', 4, prepared, stable)),
    ];
    expect(new Set(differing.map(computeViewChangeDigest)).size).toBe(differing.length);
  });
});
