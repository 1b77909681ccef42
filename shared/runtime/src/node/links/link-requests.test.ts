import { expect, test } from 'vitest';
import { LinkRequests } from './link-requests.js';

function setUp(): { requests: LinkRequests; answers: string[]; ask: (peer: string, who: string) => void } {
  const requests = new LinkRequests();
  const answers: string[] = [];
  const ask = (peer: string, who: string): void => {
    const [owner = ''] = who.split(' ');
    requests.add(peer, owner, (up) => answers.push(`${who} ${up}`));
  };
  return { requests, answers, ask };
}

test('completes each connection request for a peer once, and leaves the requests for other peers pending', () => {
  const { requests, answers, ask } = setUp();
  ask('p', 'server');
  ask('p', 'client');
  ask('q', 'server');
  requests.settle('p', true);
  requests.settle('p', false);
  expect(answers).toEqual(['server true', 'client true']);
  requests.settle('q', false);
  expect(answers.at(-1)).toBe('server false');
});

test('does not call back a connection request that was replaced or withdrawn', () => {
  const { requests, answers, ask } = setUp();
  for (const who of ['server first', 'server again', 'client', 'detector']) ask('p', who);
  requests.drop('p', 'client');
  requests.drop('q', 'client');
  requests.settle('p', true);
  expect(answers).toEqual(['server again true', 'detector true']);
});

test('calls back no connection request after `clear()`', () => {
  const { requests, answers, ask } = setUp();
  ask('p', 'server');
  requests.clear();
  requests.settle('p', true);
  expect(answers).toEqual([]);
});
