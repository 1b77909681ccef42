import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { broadcastNarrationEn } from './broadcast-narration.en.js';

/** Korean text for the narration of a broadcast. */
export const broadcastNarrationKo: typeof broadcastNarrationEn = {
  allDeliveredShort: (text) => `${text} 전달 완료`,
  broadcast: (by, text) =>
    `${appendKoreanParticle(by, '이/가')} ${appendKoreanParticle(`“${text}”`, '을/를')} 브로드캐스트했습니다.`,
  delivered: '전달됨',
  notDelivered: '전달 전',
  nothing: '아직 브로드캐스트가 없습니다.',
  nothingWhy: '브로드캐스트는 모든 노드를 대상으로 보냅니다.',
  spreads: (text, has, of) =>
    `노드 ${formatNumber(of)}개 중 ${formatNumber(has)}개에 ${appendKoreanParticle(`“${text}”`, '이/가')} 전달되었습니다.`,
  spreadsWhy: {
    'best-effort': (by) => `${appendKoreanParticle(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    reliable: (by) => `${appendKoreanParticle(by, '이/가')} 모든 노드에 직접 보냅니다.`,
    gossip: (by) =>
      `가십(gossip): ${appendKoreanParticle(by, '이/가')} 몇몇 이웃에 보내고, 이웃이 다시 중계합니다.`,
  },
  senderCrashed: (by, text, has, of) =>
    `${appendKoreanParticle(by, '이/가')} 다운되었고, ${appendKoreanParticle(`“${text}”`, '은/는')} ${formatNumber(of)}개 중 ${formatNumber(has)}개에 전달되었습니다.`,
  senderCrashedWhy: {
    'best-effort': '이미 전송 중인 메시지만 도착할 수 있습니다.',
    reliable: '신뢰성(reliable) 브로드캐스트에서는 받은 노드가 나머지에 중계합니다.',
    gossip: '메시지를 받은 노드가 가십(gossip)으로 이웃에 중계합니다.',
  },
  allDelivered: (text) => `${appendKoreanParticle(`“${text}”`, '이/가')} 모두에게 전달되었습니다.`,
  allDeliveredWhy: (by, of) =>
    `${by}의 브로드캐스트가 동작 중인 노드 ${formatNumber(of)}개에 모두 도달했습니다.`,
  crashedMidBroadcast: (by, text, has, lacking) =>
    `${appendKoreanParticle(by, '이/가')} 전송 도중 다운되었습니다. “${text}” 전달 ${formatNumber(has)}개, 미전달 ${formatNumber(lacking)}개.`,
  crashedMidBroadcastWhy: '최선 노력(best-effort) 브로드캐스트에서는 받은 노드가 중계하지 않습니다.',
  upWhy: (up) => `노드 ${formatNumber(up)}개가 동작 중입니다.`,
};
