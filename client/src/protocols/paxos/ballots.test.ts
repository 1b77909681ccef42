import { emptyLogObservation, type Observation } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { getPaxosNodeState } from './ballots.js';

const node = (detail: Observation['detail']) =>
  getPaxosNodeState({ ...emptyLogObservation, role: 'acceptor', detail: { quorum: 2, ...detail } });
const accepted = (ballot: number, text: string, by = 'a') =>
  node({
    promised: ballot,
    accepted: ballot,
    acceptedValue: text,
    acceptedBy: by,
    acceptedDigest: text,
  });
const chosen = (text: string) => node({ chosenValue: text, chosenBy: 'a', chosenDigest: text });

test("reads the promised ballot, accepted value and chosen value from a Paxos node's reported state", () => {
  expect(node({ promised: 3, accepted: 0 })).toEqual({
    promised: 3,
    accepted: null,
    chosen: null,
    quorum: 2,
    isAcceptor: true,
  });
  expect(node({}).isAcceptor).toBe(false);
  expect(accepted(4, 'red').accepted).toEqual({ ballot: 4, value: { text: 'red', by: 'a', digest: 'red' } });
  expect(chosen('red').chosen).toEqual({ text: 'red', by: 'a', digest: 'red' });
});
