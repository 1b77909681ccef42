import type { broadcastStoryEn } from './broadcast-story.en.js';
import { josa } from './josa.js';
import { num } from './sentence.js';

/** Korean text for the narration of a broadcast. */
export const broadcastStoryKo: typeof broadcastStoryEn = {
  allHaveShort: (text) => `${text} 전달 완료`,
  said: (by, text) => `${josa(by, '이/가')} ${josa(`“${text}”`, '을/를')} 브로드캐스트했습니다.`,
  nothing: '아직 브로드캐스트가 없습니다.',
  nothingWhy: '브로드캐스트는 모든 노드를 대상으로 보냅니다.',
  spreads: (text, has, of) => `노드 ${num(of)}개 중 ${num(has)}개에 ${josa(`“${text}”`, '이/가')} 전달되었습니다.`,
  spreadsWhy: {
    'best-effort': (by) => `${josa(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    reliable: (by) => `${josa(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    gossip: (by) => `가십(gossip): ${josa(by, '이/가')} 몇몇 이웃에 보내고, 이웃이 다시 중계합니다.`,
  },
  leftBehind: (by, text, has, of) =>
    `${josa(by, '이/가')} 다운되었고, ${josa(`“${text}”`, '은/는')} ${num(of)}개 중 ${num(has)}개에 전달되었습니다.`,
  leftBehindWhy: {
    'best-effort': '이미 전송 중인 메시지만 도착할 수 있습니다.',
    reliable: '메시지를 받은 노드가 나머지에 중계합니다.',
    gossip: '메시지를 받은 노드가 가십(gossip)으로 이웃에 중계합니다.',
  },
  allHave: (text) => `${josa(`“${text}”`, '이/가')} 모두에게 전달되었습니다.`,
  allHaveWhy: (by, of) => `${by}의 브로드캐스트가 동작 중인 노드 ${num(of)}개에 모두 도달했습니다.`,
  halfWay: (by, text, has, lacking) =>
    `${josa(by, '이/가')} 전송 도중 다운되었습니다. “${text}” 전달 ${num(has)}개, 미전달 ${num(lacking)}개.`,
  halfWayWhy: '최선 노력(best-effort) 브로드캐스트에서는 받은 노드가 중계하지 않습니다.',
  upWhy: (up) => `노드 ${num(up)}개가 동작 중입니다.`,
};
