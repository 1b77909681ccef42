import { describe, expect, it } from 'vitest';
import { raftText } from '../../protocols/raft/text.js';
import { appendKoreanParticle } from './josa.js';
import { markUpNodeName, markUpUserText, parseSentenceMarkup } from './sentence.js';

describe('sentences', () => {
  it('mark up node names so that they can be highlighted, in Latin script or Hangul', () => {
    const name = (id: string): string => markUpNodeName(id === 'b' ? '민지 Minji' : id);
    const sentence = raftText.value.events['note:vote-granted'](
      markUpNodeName('Ada'),
      { to: 'b', term: 7 },
      name,
    );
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
    expect(appendKoreanParticle('waffle', '이/가')).toBe('waffle이');
    expect(appendKoreanParticle('waffle', '으로/로')).toBe('waffle로');
    expect(['Jung', 'Jack', 'kimbap', 'Mark'].map((word) => appendKoreanParticle(word, '이/가'))).toEqual([
      'Jung이',
      'Jack이',
      'kimbap이',
      'Mark가',
    ]);
  });
});
