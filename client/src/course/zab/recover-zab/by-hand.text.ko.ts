import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './by-hand.text.js';

export const zabByHandRound: typeof text.value = {
  round: {
    title: '디스커버리 직접 하기',
    goal: '넷 중 셋이 리더와 연결이 끊겨 새 리더를 뽑았습니다. 내 노드가 보낼 메시지를 직접 정하세요.',
    question: '이전 리더가 아직 동작 중입니다. 무엇이 그 리더의 커밋을 막을까요?',
    choices: {
      order: { label: '새 리더의 중지 명령', reply: '메시지가 이전 리더에게 닿지 않을 수 있습니다.' },
      timeout: { label: '언제나 먼저 끝나는 타임아웃', reply: 'ZAB의 안전성은 시계에 의존하지 않습니다.' },
      promise: { label: 'ACK를 보내 줄 노드의 부족', reply: '정족수가 더 큰 에포크에 약속했습니다.' },
    },
    goals: {},
    verdicts: {
      discovered: {
        summary: '정족수가 새 에포크에 약속함',
        explain: () =>
          '[디스커버리](discovery)에서 정족수가 더 큰 [에포크](epoch)에 약속해 이전 리더는 ACK를 더 받지 못했습니다. 정족수의 최신 히스토리에 있던 녹차는 정족수가 NEWLEADER에 ACK를 보내면 커밋됩니다.',
      },
    },
  },
  roles: { prospective: '예비 리더', old: '이전 리더', follower: '팔로워' },
  promised: (epoch) => `에포크 ${epoch}에 약속`,
  wait: '기다리기',
  messages: {
    report: (zxid) => `ACK-E\n마지막 ${zxid}`,
    proposal: (epoch) => `PROPOSAL 녹차\n에포크 ${epoch}`,
  },
  stories: {
    elected: (name, old) =>
      `${old} 없이 ${josa(name, '이/가')} 선출되었습니다. 팔로워는 마지막으로 약속한 [에포크](epoch)를 CEPOCH로 알립니다.`,
    promise: (name) => `팔로워들이 ${name}의 NEWEPOCH에 응답합니다.`,
    late: (old) => `지연되었던 ${old}의 제안이 팔로워들에게 도착합니다.`,
    history: (name) => `${josa(name, '이/가')} 새 에포크의 초기 [히스토리](history)를 정합니다.`,
    synchronize: (name) => `${josa(name, '이/가')} 팔로워들의 [동기화](synchronization)를 시작합니다.`,
  },
  epoch: {
    question: '예비 리더는 어떻게 할까요?',
    propose: (epoch) => `에포크 ${epoch} 제안`,
    rule: '자신을 포함해 정족수(넷 중 셋)의 에포크를 알아야 합니다. 그런 다음 그 모두보다 큰 에포크를 제안합니다.',
    wait: {
      sentence: '내가 선출되었습니다. 첫 팔로워가 마지막으로 약속한 [에포크](epoch)를 알려 옵니다.',
      reason: '아직 두 노드의 에포크만 압니다. 정족수는 셋입니다.',
    },
    next: {
      sentence: '두 번째 팔로워도 같은 에포크를 알려 옵니다.',
      reason: '두 정족수는 반드시 겹치므로 내 에포크는 이전의 어느 리더보다도 큽니다.',
    },
  },
  commit: {
    sentence: '내가 리더일 때 링크가 끊겼습니다. 녹차는 나와 팔로워 하나만 저장했습니다.',
    question: '올바른 리더는 어떻게 할까요?',
    choices: { commit: '녹차 커밋', wait: '기다리기' },
    rule: '자신을 포함해 정족수(넷 중 셋)가 제안을 저장해야 커밋합니다.',
    reason: 'ACK가 하나 더 필요합니다. 제안의 사본 두 개가 아직 가는 중입니다.',
  },
  promise: {
    sentence: (name, epoch) =>
      `[예비 리더](prospectiveLeader) ${josa(name, '이/가')} 새 에포크로 ${epoch}번을 제안합니다.`,
    question: '올바른 팔로워는 어떻게 할까요?',
    choices: { erase: '약속하고 히스토리 삭제', report: '약속하고 히스토리 보고', refuse: '거절' },
    rule: '마지막 약속보다 큰 에포크에는 약속합니다. 새 리더는 커밋되었을 수 있는 트랜잭션을 알아야 합니다.',
    reason: 'ACK-E가 곧 약속입니다. 리더가 히스토리를 비교할 수 있도록 마지막 zxid를 담습니다.',
  },
  proposal: {
    question: '올바른 팔로워는 어떻게 할까요?',
    choices: { store: '저장하고 ACK', ignore: '무시' },
    rule: '팔로워는 마지막으로 약속한 에포크의 리더가 보낸 제안만 저장합니다.',
    ignore: {
      sentence: (name) => `${name}의 녹차 제안이 이제야 도착합니다. 내 히스토리의 바로 다음 순서입니다.`,
      reason: 'ACK를 보내면 새 리더에게 보고하지 않은 트랜잭션을 이전 리더가 커밋할 수 있습니다.',
    },
    store: {
      sentence: (name) => `이번에는 ${josa(name, '이/가')} 같은 녹차를 원래 [zxid](zxid) 그대로 보냅니다.`,
      reason: '내가 약속한 리더가 새 에포크의 초기 히스토리로 보낸 것입니다.',
    },
  },
  history: {
    sentence: '두 팔로워가 약속했고, 둘의 히스토리는 피자에서 끝납니다. 내 녹차는 커밋 전입니다.',
    question: '새 에포크는 어떤 히스토리로 시작할까요?',
    choices: { common: '피자만', newest: '피자와 녹차' },
    rule: '정족수에서 가장 최신인 히스토리를 씁니다. 에포크, zxid 순으로 비교하고 사본 수는 세지 않습니다.',
    reason: '내 히스토리가 가장 최신이므로 커밋된 것은 모두 들어 있습니다. 팔로워에게 빠진 부분을 보냅니다.',
  },
  outcome: {
    sentence: 'ACK가 더 오지 않아 녹차를 커밋할 수 없습니다. 클라이언트는 아직 기다립니다.',
    question: '이 쓰기에 대해 무엇을 알 수 있을까요?',
    choices: { failed: '실패했다', unknown: '아직 커밋될 수 있다' },
    rule: '팔로워 하나가 녹차를 저장했고, 새 리더는 자기 히스토리 전체를 커밋합니다.',
    reason: '다음 리더의 히스토리에 달려 있습니다. 응답이 없는 쓰기도 반영될 수 있습니다.',
  },
};
