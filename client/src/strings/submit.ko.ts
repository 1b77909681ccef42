import { appendKoreanParticle } from '../ui/text/josa.js';
import type { submitEn } from './submit.en.js';

/** Korean text for submitting a preset or typed command and for reporting its outcome. */
export const submitKo: typeof submitEn = {
  own: '직접 입력',
  submitVia: (name) => `${name} 노드에서 보내기`,
  typed: '명령 직접 입력',
  hint: '단어를 누르면 클러스터로 보냅니다.',
  pending: (word) => `내 명령 ${appendKoreanParticle(word, '은/는')} 대기 중입니다.`,
  pendingWhy: {
    paused: '클러스터가 일시정지되었습니다.',
    'no-majority': '동작 중인 노드가 정족수(quorum)에 못 미칩니다.',
    'no-leader': '리더가 선출되면 커밋할 수 있습니다.',
  },
  noLeader: '리더가 없습니다. 명령은 리더가 선출될 때까지 대기합니다.',
  replyPending: '커밋되었지만 응답이 아직 오지 않았습니다.',
  noReply: (needed, of) => `아직 응답이 없습니다. 커밋하려면 정족수(${of}개 중 ${needed}개)가 필요합니다.`,
  committed: (word) => `내 명령 ${appendKoreanParticle(word, '이/가')} 커밋되었습니다.`,
  chosenWhy: '이제 다른 값은 선택될 수 없습니다.',
  broadcast: (word) => `${appendKoreanParticle(word, '을/를')} 브로드캐스트했습니다.`,
  failed: (word) => `${word}의 처리 결과를 알 수 없습니다.`,
  latestChoices: '각자의 최근 선택',
  nothing: '아직 없음',
  hide: '이 단어 가리기',
  show: '다시 표시',
  hidden: '모든 화면에서 가린 단어',
  reportedBy: (name) => `${name} 노드 기준`,
  partition: (which, up, of) => `${which} 파티션에 있습니다(노드 ${of}개 중 ${up}개).`,
  ledBy: (leader) => `${leader} 쪽`,
  leaderless: '리더가 없는',
  noQuorum: '정족수에 못 미쳐 명령이 커밋되지 않습니다.',
  guarantees: {
    'best-effort': '내 노드가 각 노드에 직접 보냅니다. 도중에 다운되면 일부 노드에는 끝내 전달되지 않습니다.',
    reliable: '정상 노드 하나에 전달되면 모든 정상 노드에 전달됩니다.',
    gossip: '모든 정상 노드에 전달될 때까지 이웃끼리 가십(gossip)으로 중계합니다.',
  },
};
