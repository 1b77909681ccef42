import { appendKoreanParticle } from '../../ui/text/josa.js';
import type { whyText } from './text.js';

const subject = (name: string): string => appendKoreanParticle(name, '이/가');

export const why: typeof whyText.value = {
  title: '왜?',
  whyRefused: (sender) => `${subject(sender)} 거절한 이유`,
  whatFollowed: '이 응답의 결과',
  inFlight: (receiver) => `전달되면 ${subject(receiver)} 어떻게 처리했는지 여기에 나옵니다.`,
  notRecorded: '이 메시지에는 기록된 이유가 없습니다.',
  noValues: '노드가 비교한 값은 기록되지 않았습니다.',
  oneOfThese: '다음 규칙 가운데 하나를 따른 것입니다.',
  sentUnder: (count) => `이 메시지는 다음 ${count === 1 ? '규칙에' : '규칙 가운데 하나에'} 따라 보냅니다.`,
  withheld: '정답을 공개할 때까지 이유를 숨깁니다.',
  lost: {
    cut: (receiver) => `링크가 끊겨 ${receiver}에게 도착하지 못했습니다.`,
    drop: (receiver) => `일부러 유실시킨 메시지여서 ${receiver}에게 도착하지 못했습니다.`,
    'no-link': (receiver) => `두 탭이 연결되어 있지 않아 ${receiver}에게 도착하지 못했습니다.`,
    overflow: (receiver) => `큐가 가득 차 ${receiver}에게 도착하지 못했습니다.`,
    crashed: (receiver) => `${subject(receiver)} 메시지를 처리하기 전에 다운되었습니다.`,
    'stale-run': (receiver) => `${subject(receiver)} 그때 이 실행에 참여하고 있지 않아 메시지를 버렸습니다.`,
    'no-instance': (receiver) => `${receiver}에게 이 메시지를 받을 프로세스가 없어 버렸습니다.`,
    unauthorised: (receiver) => `보낸 노드에 권한이 없어 ${subject(receiver)} 메시지를 버렸습니다.`,
    invalid: (receiver) => `형식이 잘못되어 ${subject(receiver)} 메시지를 버렸습니다.`,
    forged: (receiver) => `서명이 위조되어 ${subject(receiver)} 메시지를 버렸습니다.`,
  },
  causes: {
    started:
      '새 노드이거나 디스크를 잃어서, 디스크에 이 실행의 기록이 없습니다. 그래서 이전에 한 투표나 약속을 전혀 모릅니다.',
    restarted:
      '다운되었다가 다시 시작했습니다. 메모리에만 있던 내용은 잃었고, 저장해 둔 상태에서 이어 갑니다.',
    'disk-lost':
      '누군가 이 노드의 디스크를 지웠습니다. 같은 노드로 돌아왔지만 무엇을 저장하고 응답하고 투표했는지 모두 잊었습니다. 다른 노드들은 여전히 그 내용이 남아 있다고 가정합니다.',
    'note:submitted':
      '누군가 그 노드에서 이 명령을 제출했습니다. 클라이언트는 순서를 정해 달라고 명령을 보낸 뒤 결과를 기다립니다.',
    retried:
      '클라이언트는 결과를 받지 못해 명령이 유실되었는지 알 수 없었습니다. 그래서 같은 명령을 다시 보냈습니다.',
    deduplicated: '클라이언트가 같은 명령을 여러 번 보냈고, 먼저 보낸 명령이 이미 실행되었습니다.',
    equivocation:
      '프라이머리가 규칙을 어기고 한 순번을 두 요청에 붙였습니다. 비잔틴 노드이거나 디스크를 잃은 노드입니다.',
  },
  byzantine: (node) =>
    `${appendKoreanParticle(node, '은/는')} 비잔틴 노드여서 이 규칙과 다른 메시지를 보낼 수 있습니다.`,
  byzantineSender: (node) =>
    `보낸 노드 ${appendKoreanParticle(node, '은/는')} 비잔틴 노드여서 다른 노드에는 다른 내용을 보냈을 수 있습니다.`,
  byRule: (name, source) => `(${name}, ${source})`,
  switchedOff: '이 실행에서는 꺼져 있습니다.',
  otherQuorum: '이 실행에서는 정족수 크기를 따로 정했습니다.',
  neighbours: '앞뒤 규칙과 함께 보기',
  allRules: (protocol) => `${protocol} 규칙 전체`,
  oneGroup: '이 묶음만 보기',
  request: (digest) => `다이제스트가 ${digest}인 요청`,
  unknownRequest: '알 수 없는 요청',
  nullRequest: 'null 요청',
};
