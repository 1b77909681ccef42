import type { broadcastStoryEn } from './broadcast-story.en.js';
import { josa } from './josa.js';
import { num } from './sentence.js';

export const broadcastStoryKo: typeof broadcastStoryEn = {
  allHaveShort: (text) => `모두 ${text} 받음`,
  said: (by, text) => `${josa(by, '이/가')} 모두에게 “${text}”라고 말했습니다.`,
  nothing: '아직 아무도 말하지 않았습니다.',
  nothingWhy: '브로드캐스트는 모든 노드를 대상으로 보냅니다.',
  spreads: (text, has, of) => `${num(of)}명 중 ${num(has)}명이 ${josa(`“${text}”`, '을/를')} 받았습니다.`,
  spreadsWhy: {
    'best-effort': (by) => `${josa(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    reliable: (by) => `${josa(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    gossip: (by) => `${josa(by, '이/가')} 몇에게 전했고, 그들이 또 전합니다.`,
  },
  leftBehind: (by, text, has, of) =>
    `${josa(by, '이/가')} 꺼졌고, ${num(of)}명 중 ${num(has)}명이 ${josa(`“${text}”`, '을/를')} 받았습니다.`,
  leftBehindWhy: {
    'best-effort': '이미 보낸 것만 마저 도착합니다.',
    reliable: '받은 노드들이 이어서 전합니다.',
    gossip: '받은 노드들이 이어서 전합니다.',
  },
  allHave: (text) => `모두 ${josa(`“${text}”`, '을/를')} 받았습니다.`,
  allHaveWhy: (by, of) => `${by}의 말입니다. ${num(of)}명이 켜져 있습니다.`,
  halfWay: (by, text, has, lacking) =>
    `${josa(by, '이/가')} 전송 도중 다운되었습니다. 노드 ${num(has)}개는 ${josa(`“${text}”`, '을/를')} 받았고, ${num(lacking)}개는 받지 못했습니다.`,
  halfWayWhy: '대신 전할 노드가 없습니다.',
  upWhy: (up) => `${num(up)}명이 켜져 있습니다.`,
};
