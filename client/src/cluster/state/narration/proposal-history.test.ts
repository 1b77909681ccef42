import { expect, test } from 'vitest';
import { type AcceptedProposals, addProposal } from './proposals.js';

const place = {
  incarnation: 1,
  seq: 1,
  count: 1,
  run: 'r',
  instance: 'server',
  clock: 1,
  atMs: 1,
  wallMs: 1,
};

function accept(
  proposals: AcceptedProposals,
  node: string,
  sequence: number,
  digest: string,
  ...commands: string[]
): AcceptedProposals {
  const entries = commands.map((command) => ['ada', command, `1/${sequence}`] as const);
  return addProposal(
    proposals,
    node,
    { ...place, node, type: 'proposed', epoch: 0, sequence, digest, entries },
    0,
  );
}

test('a full history of PBFT proposals never evicts those that conflict with each other', () => {
  let proposals = accept(accept(new Map(), 'a', 1, 'aaaa', 'pizza'), 'b', 1, 'bbbb');
  for (let sequence = 2; sequence < 400; sequence += 1)
    proposals = accept(proposals, 'a', sequence, 'cccc', 'tea');
  const digests = [...proposals.values()].filter(({ sequence }) => sequence <= 2).map(({ digest }) => digest);
  expect(digests).toEqual(['aaaa', 'bbbb']);
});
