import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import type { offlineEn } from './offline.en.js';

/**
 * Korean text about tabs that are offline, and about tabs that rejoin as a new node because their browser
 * lost the previous node's identity.
 */
export const offlineKo: typeof offlineEn = {
  translated: '브라우저 번역 때문에 화면이 갱신되지 않습니다. 번역을 끄고 이 탭을 새로고침하세요.',
  state: '오프라인',
  voters: (who) =>
    `${appendKoreanParticle(summarizeNames(who), '은/는')} 오프라인인데, 같은 이름의 탭이 투표권 없이 들어와 있습니다. 같은 사람이라면 브라우저가 이전 노드를 저장하지 않은 것입니다.`,
  restoreVoter: '투표권 돌려주기',
  unsafeRecovery: '접속 중인 노드로 강제 복구(위험)',
  stopFirst: '실행을 종료하고 다시 시작하면 모두 투표할 수 있습니다.',
  youVoted:
    '이름이 같은 투표 노드가 오프라인입니다. 본인이라면 이 브라우저가 노드를 저장하지 않은 것입니다(시크릿 창 등). 호스트가 투표권을 돌려줄 수 있습니다.',
  host: (name) =>
    `호스트 ${appendKoreanParticle(name, '이/가')} 오프라인입니다. 돌아올 때까지 실행을 시작하거나 종료할 수 없습니다.`,
  youHosted:
    '이름이 같은 호스트가 오프라인입니다. 본인이라면 이 브라우저가 호스트 키를 저장하지 않은 것입니다(시크릿 창 등).',
  coHosts: (who) => `${appendKoreanParticle(summarizeNames(who), '이/가')} 호스트를 대신할 수 있습니다.`,
};
