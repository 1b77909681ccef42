import { appendKoreanParticle } from '../../../ui/text/josa.js';
import { summarizeNames } from '../../../ui/text/lists.ko.js';
import { object, subject, topic } from '../../headline/sentences/particles.js';
import type { turnText, verdictText } from './text.js';

const who = (player: string | null): string => (player === null ? '내 노드는' : topic(player));
const whose = (player: string | null): string => (player === null ? '내' : `${player}의`);

export const turn: typeof turnText.value = {
  label: '메시지 고르기',
  role: (player, isPrimary) => `${who(player)} 비잔틴 ${isPrimary ? '프라이머리' : '백업'}입니다.`,
  challenge: '두 노드가 서로 다른 값을 실행하게 할 수 있을까요?',
  needsRequests: '요청에는 클라이언트의 서명이 있어 노드가 지어낼 수 없습니다. 진짜 요청 두 개가 필요합니다.',
  friend: '함께 속이려면 다른 노드에서도 메시지 직접 고르기를 선택하세요.',
  submit: (values) => `${values.join(', ')} 제출`,
  propose: (player) => `${who(player)} 프라이머리입니다. 누구에게 무엇을 보낼까요?`,
  prepare: (player) => `${who(player)} 백업입니다. 누구에게 어떤 표를 보낼까요?`,
  commit: (player) => `${whose(player)} COMMIT을 누구에게 보낼까요?`,
  commitRule: (quorum) =>
    `뷰가 바뀌어도 값을 잃지 않도록, 준비된 노드는 COMMIT이 ${quorum}개 모여야 실행합니다.`,
  commitPhase: '커밋 단계',
  viewChange: (player, view) => `${whose(player)} VIEW-CHANGE(뷰 ${view})에 무엇을 담을까요?`,
  certificate: (value) =>
    value === null
      ? '이 노드에는 준비된 값이 없고, 인증서는 위조할 수 없습니다.'
      : `이 노드에는 ${value}의 인증서가 있습니다. 알릴까요, 숨길까요?`,
  newView: (player, view) => `${who(player)} 뷰 ${view}의 프라이머리입니다. 무엇을 보낼까요?`,
  newViewRule: '다른 노드가 준비한 것과 다른 값을 제안해 보세요.',
  to: (name) => `${name}에게`,
  has: {
    accepted: (value) => `${value} 수락함`,
    prepared: (value) => `${value} 준비됨`,
    executed: (value) => `${value} 실행함`,
  },
  report: '알리기',
  hide: '숨기기',
  send: '보내기',
  stop: '거짓말 그만',
  nextRequest: '다음 요청',
  nextView: '뷰 변경',
  joinView: (view) => `뷰 ${appendKoreanParticle(String(view), '으로/로')} 이동`,
  timersWait: '타이머가 멈춰 있어 뷰 변경이 저절로 시작되지는 않습니다.',
  movedOn: (view) => `정상 노드는 뷰 ${appendKoreanParticle(String(view), '으로/로')} 넘어갔습니다.`,
  timersRun: '타이머가 다시 갑니다. 요청이 제때 실행되지 않으면 백업이 뷰 변경을 요청합니다.',
  noViewChange: '뷰 변경을 요청하는 정상 노드가 없습니다.',
  nothingOverdue: (needed) =>
    `밀린 요청이 없고, 정상 노드는 VIEW-CHANGE를 ${needed}개 받아야 뷰 변경에 참여합니다.`,
  withholdRequest: '요청이 밀리게 하려면 ‘다음 요청’을 누르고 아무에게도 보내지 마세요.',
  crashPrimary: '요청이 밀리게 하려면 프라이머리를 선택해 다운시킨 뒤 ‘다음 요청’을 누르세요.',
  awaitsNewView: (view, primary) =>
    `${subject(primary)} 정족수만큼 VIEW-CHANGE를 모아 NEW-VIEW를 보내면 뷰 ${subject(String(view))} 시작됩니다.`,
  othersChoose: (names) => `${subject(names)} 보낼 메시지를 고르고 있습니다.`,
  othersWait: '그동안 다른 노드의 투표와 타이머는 멈춥니다.',
  sentTogether: '모두 고르고 나면 계속 진행됩니다.',
  continueWithout: (names) => `${summarizeNames(names)} 없이 계속`,
};

export const turnVerdict: typeof verdictText.value = {
  otherRequest: '다른 요청',
  broken: '일치성이 깨졌습니다.',
  onlyOne: (value, sequence) => `순번 ${sequence}에서는 ${value}만 실행되었습니다.`,
  none: (sequence) => `순번 ${object(String(sequence))} 실행한 정상 노드가 없습니다.`,
  rejected: 'NEW-VIEW가 거부되었습니다.',
  executed: (names, value, quorum) =>
    `${topic(names)} 정족수인 COMMIT ${quorum}개를 모아 ${object(value)} 실행했습니다.`,
  executedEarly: (names, value, quorum) =>
    `${topic(names)} 정족수인 ${quorum}표가 모이자 COMMIT 없이 ${object(value)} 실행했습니다.`,
  learned: (names, value) => `${topic(names)} ${subject(value)} 커밋된 것을 다른 노드를 통해 알았습니다.`,
  committed: (names, value) => `${summarizeNames(names)}에서 ${topic(value)} 커밋되어 앞 순번을 기다립니다.`,
  fewPrepares: (names, value, count, quorum) =>
    `${summarizeNames(names)}에서 ${topic(value)} PREPARE를 ${count}개 받았습니다. 프라이머리와 합쳐 정족수 ${object(String(quorum))} 채우려면 ${quorum - 1}개가 필요합니다.`,
  fewCommits: (names, value, count, quorum) =>
    `${summarizeNames(names)}에서 ${topic(value)} 준비되었지만, COMMIT이 ${quorum}개 필요한데 ${count}개뿐입니다.`,
  unproposed: (names) => `${topic(names)} PRE-PREPARE가 없어 투표할 수 없습니다.`,
  uncounted: (names, sender, phase, value, signed) =>
    `${topic(names)} ${sender}의 ${value} ${phase} 메시지를 세지 않았습니다. 프라이머리가 서명한 값은 ${signed}입니다.`,
  wrongNewView: (names, required, given) =>
    `${subject(names)} NEW-VIEW를 서명된 인증서와 대조했습니다. 인증서에 따르면 ${subject(given)} 아니라 ${object(required)} 제안해야 합니다.`,
  free: (sequence) => `인증서를 담은 VIEW-CHANGE가 없어 순번 ${subject(String(sequence))} 다시 비었습니다.`,
  proposedAgain: (value) => `VIEW-CHANGE에 ${value}의 인증서가 있어 다시 제안됩니다.`,
  hiddenInVain: (value) => `숨겨도 소용없었습니다. 다른 VIEW-CHANGE에 ${value}의 인증서가 있었습니다.`,
  sharedCorrectNode: (quorum, nodes) =>
    `${nodes}개 중 ${quorum}개인 두 정족수에는 늘 정상 노드가 겹치고, 그 노드는 한 뷰에서 한 값에만 투표합니다.`,
  breakable: (quorum, nodes) =>
    `다른 거짓말은 통할 수 있습니다. ${nodes}개 중 ${quorum}개인 두 정족수에는 정상 노드가 겹치지 않을 수 있습니다.`,
  whyNodes: (nodes, byzantine) =>
    `왜 노드가 ${nodes}개일까요? ${byzantine}개가 침묵해도 정족수가 모여야 합니다. 노드가 ${nodes - 1}개라면 정족수는 ${nodes - 1 - byzantine}개이고, 두 정족수에 비잔틴 노드만 겹칠 수 있습니다.`,
  breakAcrossViews:
    '커밋 단계가 없는 틈을 노리려면 메시지가 유실되어 정상 노드 하나만 실행하고, 뷰 변경에서 그 노드가 빠져야 합니다.',
  overlap: (quorum, nodes, shared, byzantine) =>
    `노드 ${nodes}개에서 크기 ${quorum}인 두 정족수는 ${shared}개만 겹칠 수 있는데, 비잔틴 노드가 ${byzantine}개입니다. 정상 노드가 두 값에 모두 투표할 필요가 없었습니다.`,
  disjoint: (quorum, nodes) =>
    `노드 ${nodes}개에서 크기 ${quorum}인 두 정족수는 겹치지 않을 수 있어, 정상 노드가 두 값에 모두 투표할 필요가 없었습니다.`,
  unchecked: '백업이 NEW-VIEW를 서명된 인증서와 대조하지 않고 수락했습니다.',
  noCommitPhase: '커밋 단계가 없어서, 한 노드가 실행한 값을 뷰 변경이 찾지 못했습니다.',
  otherFault: '이 실행에는 PBFT가 견딜 수 있는 것보다 많은 장애가 있었습니다.',
};
