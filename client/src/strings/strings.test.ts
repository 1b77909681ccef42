import type { Observation } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { appendKoreanParticle } from '../ui/text/josa.js';
import { markUpNodeName, markUpUserText, parseSentenceMarkup } from '../ui/text/sentence.js';
import { en } from './en.js';
import { ko } from './ko.js';
import { protocolNotesEn } from './notes.en.js';
import { protocolNotesKo } from './notes.ko.js';
import { runScreensEn } from './run.en.js';
import { runScreensKo } from './run.ko.js';

/**
 * Lists the key path of every entry in a table of UI text. PBFT's message names are skipped, because only the
 * Korean table has them.
 */
function paths(value: unknown, at = ''): readonly string[] {
  if (at.endsWith('/pbft/kinds')) return [];
  if (typeof value !== 'object' || value === null) return [at];
  return Object.entries(value).flatMap(([key, each]) => paths(each, `${at}/${key}`));
}

describe('UI strings', () => {
  it('have the same keys in every language', () => {
    expect(paths(ko)).toEqual(paths(en));
    expect(paths(runScreensKo)).toEqual(paths(runScreensEn));
    expect(Object.keys(protocolNotesKo)).toEqual(Object.keys(protocolNotesEn));
  });

  it('mark up node names so that they can be highlighted, in Latin script or Hangul', () => {
    const name = (id: string): string => markUpNodeName(id === 'b' ? '민지 Minji' : id);
    const sentence = protocolNotesEn['vote-granted'](markUpNodeName('Ada'), { to: 'b', term: 7 }, name);
    expect(parseSentenceMarkup(sentence)).toEqual([
      { text: 'Ada', kind: 'name' },
      { text: ' voted for ', kind: 'plain' },
      { text: '민지 Minji', kind: 'name' },
      { text: ' in term 7.', kind: 'plain' },
    ]);
  });

  it('keep a name intact even if it contains the Unicode characters that are used as markup', () => {
    expect(
      parseSentenceMarkup(`${markUpNodeName('A\u2068d\u2069a')} wrote ${markUpUserText('piz\u2069za')}.`),
    ).toEqual([
      { text: 'Ada', kind: 'name' },
      { text: ' wrote ', kind: 'plain' },
      { text: 'pizza', kind: 'quote' },
      { text: '.', kind: 'plain' },
    ]);
  });

  it('say "its own client" when a node serves a lease read to itself', () => {
    const read = (client: string): string =>
      protocolNotesEn['read-by-lease']('Ada', { client, index: 7 }, (id) => id);
    expect(read('Ada')).toBe(
      'Ada used its lease to serve a read for its own client at entry 7, without a quorum.',
    );
    expect(read('Jun')).toBe('Ada used its lease to serve a read for Jun at entry 7, without a quorum.');
  });

  it('name the rejected candidate and every rejecting node in the sentence about a denied pre-vote', () => {
    const data = { to: 'c', term: 7, reason: 'log-shorter', nodes: 'a b' };
    expect(protocolNotesEn['pre-vote-refused']('a', data, (id) => id)).toBe(
      'a and b denied c a pre-vote: c’s log is shorter.',
    );
    expect(protocolNotesKo['pre-vote-refused']('a', data, (id) => id)).toContain('c의 로그가 더 짧습니다');
  });

  it('blame the previous primary, not the next one, for a view change caused by an invalid NEW-VIEW', () => {
    const data = { view: 2, reason: 'new-view-refused' };
    expect(protocolNotesEn['view-change']('Ada', data, (id) => id)).toBe(
      'Ada requested a view change to view 2: the previous primary sent an invalid NEW-VIEW.',
    );
    expect(protocolNotesKo['view-change']('Ada', data, (id) => id)).toContain(
      '뷰 2로 뷰 변경을 요청했습니다: 이전 프라이머리가',
    );
  });

  it('omit a Byzantine primary’s name from the sentences that describe its invalid messages', () => {
    const data = { view: 2, sequence: 5, from: 'Eve' };
    for (const code of ['conflicting-pre-prepare', 'new-view-refused'] as const) {
      expect(protocolNotesEn[code]('Ada', data)).not.toContain('Eve');
      expect(protocolNotesKo[code]('Ada', data, (id) => id)).not.toContain('Eve');
    }
  });

  it('use the singular for a count of one', () => {
    const one = { lastIndex: 1, commitIndex: 1 } as Observation;
    expect(runScreensEn.protocolText.raft?.myNode.summary(one)).toBe('1 entry, 1 committed');
    expect(runScreensEn.protocolText.zab?.myNode.summary(one)).toBe('1 transaction, 1 committed');
  });

  it('choose the Korean particle from the final sound of the word', () => {
    expect(appendKoreanParticle('민지', '이/가')).toBe('민지가');
    expect(appendKoreanParticle('하준', '이/가')).toBe('하준이');
    expect(appendKoreanParticle(markUpNodeName('Jun'), '은/는')).toBe(`${markUpNodeName('Jun')}은`);
    expect(appendKoreanParticle('Ada', '을/를')).toBe('Ada를');
    expect(appendKoreanParticle('피자', '으로/로')).toBe('피자로');
    expect(appendKoreanParticle('김밥', '으로/로')).toBe('김밥으로');
    // Only 으로/로 treats a final ㄹ like a vowel.
    expect(['와플', '7', '3'].map((word) => appendKoreanParticle(word, '으로/로'))).toEqual([
      '와플로',
      '7로',
      '3으로',
    ]);
    expect(appendKoreanParticle('와플', '이/가')).toBe('와플이');
    expect(['Jung', 'Jack', 'kimbap', 'Mark'].map((word) => appendKoreanParticle(word, '이/가'))).toEqual([
      'Jung이',
      'Jack이',
      'kimbap이',
      'Mark가',
    ]);
  });
});
