import { josa } from './josa.js';
import { and } from './names.ko.js';
import { num } from './sentence.js';
import type { storyEn } from './story.en.js';

function few(names: readonly string[]): string {
  return names.length > 2 ? `${num(names.length)}명` : names.join(', ');
}

export const storyKo: typeof storyEn = {
  title: '이야기',
  time: '시간',
  soFar: '지금까지 있었던 일',
  gotIt: '알겠어요',
  history: '흐름',
  decidedSoFar: '지금까지 확정된 말',
  allWillRead: (count) => `명령 ${num(count)}개`,
  nothingDecided: '아직 없습니다.',
  stillWaits: '대기 중',
  waitHere: (count) => `항목 ${num(count)}개 대기 중`,
  isDecided: '확정됨',
  goesOn: '이어짐',
  at: (names) => names.join(', '),
  onDisk: (names) => `디스크에만: ${names.join(', ')}`,
  soon: (names) => `곧: ${names.join(', ')}`,
  wordless: (count) => `말이 없는 항목 ${num(count)}개`,
  areHere: (count) => `${num(count)}명이 있습니다`,
  nothingWritten: '아직 아무도 쓰지 않았습니다.',
  noCommands: '보여 줄 명령이 없습니다. 리더 선출과 클라이언트 세션도 로그 엔트리를 만듭니다.',
  now: '지금',
  past: '지난 일',
  goOn: '계속하기',
  wallPast: '앞 화면은 지난 일을 보여 줍니다.',
  earlier: (count) => `앞선 순간 ${num(count)}개`,
  later: (count) => `이후 ${num(count)}개`,
  before: '뒤로',
  nothingBefore: '아직 일어난 일이 없습니다.',
  isNow: '지금입니다.',
  slowly: '천천히 다시 보기',
  moments: {
    leads: (node) => `${node} 리더`,
    crashed: (names) => `${few(names)} 꺼짐`,
    back: (node) => `${node} 돌아옴`,
    words: (count) => `말 ${num(count)}개`,
    struck: (word) => `${word} 지워짐`,
    twoStories: '서로 다른 말',
    away: (names) => `${few(names)} 고립`,
    parts: (count) => `${count}쪽으로 갈라짐`,
    link: (from, to, isBoth) => `${from} ${isBoth ? '↔' : '→'} ${to} 끊김`,
    links: '연결 일부 끊김',
    connected: '모두 다시 연결됨',
  },
  cut: {
    away: (names) => `${josa(and(names), '이/가')} 고립되었습니다.`,
    awayWhy: '나머지와는 아무 말도 오가지 않습니다.',
    parts: (count) => `노드들이 ${count}쪽으로 갈라졌습니다.`,
    partsWhy: '다른 쪽과는 아무 말도 오가지 않습니다.',
    oneWay: (from, to) => `${to}에게 ${from}의 말이 들리지 않습니다.`,
    oneWayWhy: (from, to) => `${from}에게는 ${to}의 말이 들립니다. 한 방향만 끊겼습니다.`,
    link: (from, to) => `${josa(from, '과/와')} ${to} 사이가 끊겼습니다.`,
    linkWhy: '다른 노드와는 둘 다 이어져 있습니다.',
    links: '연결 일부가 끊겼습니다.',
    linksWhy: '모두와 끊긴 노드는 없습니다.',
  },
  leads: (node) => `${josa(node, '이/가')} 리더입니다.`,
  leadsWhy: {
    raft: (node, reign, votes, of) =>
      2 * votes > of
        ? `${of}명 중 ${votes}명이 ${node}에게 투표했습니다. 임기 ${num(reign)}입니다.`
        : `${josa(node, '이/가')} 임기 ${num(reign)}의 리더로 선출되었습니다.`,
    'multi-paxos': (_, reign) => `과반수가 ${num(reign)}번보다 낮은 투표 번호는 따르지 않기로 약속했습니다.`,
    zab: (_, reign) => `더 많이 아는 노드가 없었습니다. 에포크 ${num(reign)}입니다.`,
    pbft: (node, reign) => `${node}의 차례입니다. 뷰 ${num(reign)}의 프라이머리입니다.`,
  },
  twoLead: (node, stale) =>
    `${josa(node, '이/가')} 리더입니다. ${josa(stale, '은/는')} 아직 자기가 리더인 줄 압니다.`,
  twoLeadWhy: (stale) => `${josa(stale, '은/는')} 새 리더가 선출된 것을 아직 모릅니다.`,
  ledBefore: (stale) => `전에 리더였던 ${stale}에게서 소식이 없습니다.`,
  leaderCut: (leader, up, of) =>
    `${josa(leader, '은/는')} 리더지만 다른 ${of - 1}명 중 ${up - 1}명에게만 닿습니다.`,
  leaderCutWhy: (needed, of) =>
    `확정하려면 ${of}명 중 ${needed}명이 필요합니다. 양쪽에서 한 마디씩 해 보세요.`,
  tooFew: '아무것도 확정할 수 없습니다.',
  tooFewWhy: (up, of, needed) => `${of}명 중 ${up}명만 켜져 있고, ${needed}명이 필요합니다.`,
  nobodyUp: '켜진 노드가 없습니다.',
  nobodyUpWhy: (words) => (words === 0 ? '' : `말 ${num(words)}개는 디스크에 그대로 있습니다.`),
  bringAllBack: '모두 다시 켜기',
  nobodyLeads: '리더가 없습니다.',
  asks: (names) => `${josa(and(names), '이/가')} 투표를 요청합니다.`,
  asksWhy: (reign, needed, of) =>
    `임기 ${num(reign)}에서는 누구나 한 표씩입니다. ${of}표 중 ${needed}표가 필요합니다.`,
  leaderCrashed: (node) => `${josa(node, '이/가')} 꺼져서 리더가 없습니다.`,
  nobodyLeadsWhy: {
    raft: '테두리가 가장 먼저 다 닳은 노드가 투표를 요청합니다.',
    'multi-paxos': '테두리가 가장 먼저 다 닳은 노드가 더 높은 투표 번호로 약속을 요청합니다.',
    zab: '남은 노드들이 가장 많이 아는 노드를 찾습니다.',
    pbft: '대기 중인 요청이 타임아웃되면 뷰 변경(view change)으로 프라이머리를 바꿉니다.',
  },
  waits: (author, word) => `${author}의 ${josa(`“${word}”`, '은/는')} 아직 대기 중입니다.`,
  waitsWhy: (holders, of, needed) =>
    holders < needed
      ? `${of}명 중 ${holders}명에게 있고, ${needed}명이 필요합니다.`
      : `${of}명 중 ${holders}명에게 있습니다. 리더가 아직 그 답을 받지 못했습니다.`,
  agree: (agree, needed) => `정족수 ${needed} 중 ${agree}`,
  agreeWhy: (agree, needed) =>
    agree < needed
      ? `지금까지 ${agree}개가 일치합니다. 비잔틴 노드가 있을 수 있어 정족수는 ${needed}입니다.`
      : `정족수 ${needed}개가 모여 prepared 상태입니다. 이제 COMMIT 메시지를 주고받습니다.`,
  twoStories: (who, to, word, other, otherWord) => {
    const liar = josa(who ?? '누군가', '이/가');
    return otherWord === null
      ? `${liar} ${to}에게만 “${word}”라고 하고, ${other}에게는 말하지 않았습니다.`
      : `${liar} ${to}에게는 “${word}”, ${other}에게는 “${otherWord}”부터 말했습니다.`;
  },
  twoStoriesWhy:
    '프라이머리는 모든 레플리카에 같은 순서를 보내야 합니다. 이를 어긴 것이 모순 전송(equivocation)입니다.',
  twoStoriesUnnamedWhy: '두 레플리카가 같은 순번에 서로 다른 요청을 받았습니다.',
  decided: (author, word) => `${author}의 ${josa(`“${word}”`, '이/가')} 확정되었습니다.`,
  decidedWhy: (holders, of) =>
    `노드 ${of}개 중 ${holders}개, 곧 과반수가 저장했으므로 노드가 다운되어도 남습니다.`,
  committedByQuorum: (needed, of, tolerated) =>
    `정족수(${of}개 중 ${needed}개)가 커밋했습니다. 비잔틴 노드가 ${tolerated}개 이하라면 바뀌지 않습니다.`,
  committedOnRetry: '처음 엔트리는 덮어쓰였지만, 클라이언트가 재시도한 새 엔트리가 커밋되었습니다.',
  retried: '클라이언트가 같은 명령을 새 엔트리로 재시도했습니다.',
  decidedInARow: (count) => `연달아 ${num(count)}번째입니다.`,
  struck: (node, word) => `${node}의 로그에서 ${josa(`“${word}”`, '이/가')} 지워졌습니다.`,
  struckWhy: '커밋되지 않은 엔트리여서 새 리더가 덮어썼습니다.',
  crashed: (names) => `${josa(and(names), '이/가')} 꺼졌습니다.`,
  back: (names) => `${josa(and(names), '이/가')} 돌아왔습니다.`,
  upWhy: (up, of, needed) => `노드 ${of}개 중 ${up}개가 켜져 있습니다. 정족수는 ${needed}입니다.`,
  backWhy: '디스크에 쓴 것은 그대로 있고, 나머지는 다른 노드에게서 받습니다.',
};
