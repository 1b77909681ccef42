import { describe, expect, it } from 'vitest';
import { logFamilyText } from './common/log/text.js';
import { gossip as gossipKo } from './gossip/text.ko.js';
import { pbftText } from './pbft/text.js';
import { pbft as pbftKo } from './pbft/text.ko.js';
import { raftText } from './raft/text.js';
import { raft as raftKo } from './raft/text.ko.js';
import { protocolViews } from './registry.js';

describe('protocol texts', () => {
  it('say "its own client" when a node serves a lease read to itself', () => {
    const read = (client: string): string =>
      logFamilyText.value.events['note:read-by-lease']('Ada', { client, index: 7 }, (id) => id);
    expect(read('Ada')).toBe(
      'Ada used its lease to serve a read for its own client at entry 7, without a quorum.',
    );
    expect(read('Jun')).toBe('Ada used its lease to serve a read for Jun at entry 7, without a quorum.');
  });

  it('name the rejected candidate and every rejecting node in the sentence about a denied pre-vote', () => {
    const data = { to: 'c', term: 7, reason: 'log-shorter', nodes: 'a b' };
    expect(raftText.value.events['note:pre-vote-refused']('a', data, (id) => id)).toBe(
      'a and b denied c a pre-vote: c’s log is shorter.',
    );
    expect(raftKo.events['note:pre-vote-refused']('a', data, (id) => id)).toContain('c의 로그가 더 짧습니다');
  });

  it('blame the previous primary, not the next one, for a view change caused by an invalid NEW-VIEW', () => {
    const data = { view: 2, reason: 'new-view-refused' };
    expect(pbftText.value.events['note:view-change']('Ada', data, (id) => id)).toBe(
      'Ada requested a view change to view 2: the previous primary sent an invalid NEW-VIEW.',
    );
    expect(pbftKo.events['note:view-change']('Ada', data, (id) => id)).toContain(
      '뷰 2로 바꾸자고 요청했습니다: 이전 프라이머리가',
    );
  });

  it('omit a Byzantine primary’s name from the sentences that describe its invalid messages', () => {
    const data = { view: 2, sequence: 5, from: 'Eve' };
    for (const code of ['note:conflicting-pre-prepare', 'note:new-view-refused'] as const) {
      expect(pbftText.value.events[code]('Ada', data, (id) => id)).not.toContain('Eve');
      expect(pbftKo.events[code]('Ada', data, (id) => id)).not.toContain('Eve');
    }
  });
});

describe.each(['__proto__', 'constructor'])('the string %s in a trace event', (key) => {
  const views = Object.values(protocolViews);

  it('does not make an event log sentence print a property of Object.prototype', () => {
    const data = new Proxy({}, { get: () => key });
    for (const { events } of [...views.map(({ text }) => text.value), raftKo, pbftKo, gossipKo])
      for (const sentence of Object.values(events))
        expect(sentence('Ada', data, (id) => id)).not.toMatch(/\[object|native code/);
  });
});
