import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import type { Mismatch, pbftReasonsText } from './reasons.text.js';

function compareRequests({ me, sequence, digest, accepted }: Mismatch): string {
  return `메시지는 순번 ${sequence}에 ${josa(digest, '을/를')} 지목하지만, ${josa(me, '은/는')} 그 순번에 ${josa(accepted, '을/를')} 수락했습니다.`;
}

function countPrepares(count: number): string {
  return `PRE-PREPARE 1개, 일치하는 PREPARE ${count - 1}개`;
}

function countWitnesses(count: number, isReport: boolean): string {
  return isReport
    ? `레플리카 ${count}개가 커밋되었다고 보고했습니다.`
    : `레플리카 ${count}개가 이전 뷰에서 같은 COMMIT을 보냈습니다.`;
}

function askForView(me: string, view: number): string {
  return `${josa(me, '이/가')} ${josa(`뷰 ${view}`, '으로/로')} 바꾸자고 요청했습니다.`;
}

export const pbftReasons: typeof pbftReasonsText.value = {
  'in-view': ({ me, view, primary }) => ({
    did: `${josa(me, '은/는')} 뷰 ${view}의 ${primary === me ? '프라이머리' : '백업'}입니다.`,
    because: `프라이머리는 돌아가며 맡는데, 뷰 ${view}에서는 ${primary}의 차례입니다.`,
  }),
  'not-from-primary': ({ me, view, signer, primary }) => ({
    did: `${josa(me, '이/가')} 메시지를 거절했습니다.`,
    because: `${josa(signer, '이/가')} 서명했지만, 뷰 ${view}의 프라이머리는 ${primary}입니다.`,
  }),
  'old-view': ({ me, view, ownView }) => ({
    did: `${josa(me, '은/는')} 뷰 ${view}에서 더는 투표하지 않습니다.`,
    because: `뷰 ${view}의 메시지인데, ${josa(me, '은/는')} 이미 ${josa(`뷰 ${ownView}`, '으로/로')} 넘어갔습니다.`,
  }),
  'future-view': ({ me, view, ownView }) => ({
    did: `${josa(me, '이/가')} PRE-PREPARE를 무시했습니다.`,
    because: `뷰 ${view}의 메시지인데, ${josa(me, '은/는')} 아직 뷰 ${ownView}에 있습니다.`,
  }),
  'early-pre-prepare': ({ me, view }) => ({
    did: `${josa(me, '이/가')} PRE-PREPARE를 보관해 두었습니다.`,
    because: `뷰 ${view}의 메시지인데, 아직 그 뷰의 NEW-VIEW를 수락하지 않았습니다.`,
  }),
  'view-started': ({ me, view, ownView }) => ({
    did: `${josa(me, '이/가')} ${josa(`뷰 ${view}`, '을/를')} 시작하자는 메시지를 무시했습니다.`,
    because: `${josa(me, '은/는')} 이미 ${view === ownView ? '그 뷰에 들어와 있습니다' : `${josa(`뷰 ${ownView}`, '으로/로')} 넘어갔습니다`}.`,
  }),
  'below-watermark': ({ me, sequence, low }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 메시지를 무시했습니다.`,
    because: `순번 ${low}까지는 ${me}의 안정 체크포인트로 이미 확정되었습니다.`,
  }),
  'above-watermark': ({ me, sequence, high }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 메시지를 무시했습니다.`,
    because: `다음 안정 체크포인트가 생기기 전에는 순번 ${high}까지만 처리합니다.`,
  }),
  'request-queued': ({ me, client }) => ({
    did: `${josa(me, '이/가')} ${client}의 요청을 접수했습니다.`,
    because: `${josa(me, '은/는')} 프라이머리여서 요청에 차례로 순번을 매깁니다.`,
  }),
  'request-relayed': ({ me, primary }) => ({
    did: `${josa(me, '이/가')} 요청을 ${primary}에게 넘기고 실행되기를 기다립니다.`,
    because: `${josa(me, '은/는')} 백업입니다. 순번은 프라이머리인 ${primary}만 매길 수 있습니다.`,
  }),
  'request-ordered': ({ me, client }) => ({
    did: `${josa(me, '이/가')} ${client}의 요청이 실행되기를 기다립니다.`,
    because: '프라이머리가 이미 이 요청에 순번을 매겼습니다.',
  }),
  'request-kept': ({ me, client, isActive }) => ({
    did: `${josa(me, '이/가')} ${client}의 요청을 실행될 때까지 보관합니다.`,
    because: isActive
      ? `${josa(me, '은/는')} 프라이머리가 아니고, 다른 레플리카가 넘겨준 요청은 다시 넘기지 않습니다.`
      : `${josa(me, '은/는')} 뷰를 바꾸는 중이어서 새 뷰가 시작될 때까지 프라이머리가 없습니다.`,
  }),
  'few-replies': ({ me, from, count, needed }) => ({
    did: `${me}의 클라이언트가 ${from}의 응답을 세고 더 기다립니다.`,
    because: `같은 응답이 ${needed}개 필요한데 ${count}개뿐입니다. 아직은 모두 거짓일 수 있습니다.`,
  }),
  'replies-differ': ({ me, from, count, needed }) => ({
    did: `${me}의 클라이언트가 서로 다른 응답을 받아 더 기다립니다.`,
    because: `${from}의 결과가 다른 레플리카의 결과와 다릅니다. 같은 응답이 ${needed}개 필요한데 이 결과는 ${count}개뿐입니다.`,
  }),
  'result-accepted': ({ me, count }) => ({
    did: `${me}의 클라이언트가 결과를 받아들였습니다.`,
    because:
      count === 1
        ? '이렇게 작은 클러스터는 비잔틴 노드가 없다고 가정하므로(f = 0) 응답 하나면 됩니다.'
        : `레플리카 ${count}개가 같은 결과를 보냈고, 이 클러스터가 견디는 비잔틴 노드는 ${count - 1}개까지입니다.`,
  }),
  'late-reply': ({ me, from }) => ({
    did: `${me}의 클라이언트에게 ${from}의 응답은 필요하지 않았습니다.`,
    because: '이미 결과를 받아들였거나 포기해서, 그 결과를 기다리고 있지 않습니다.',
  }),
  proposed: ({ me, sequence, digest }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}에 ${josa(digest, '을/를')} 제안했습니다.`,
    because: `${josa(me, '은/는')} 프라이머리이고, 아직 쓰지 않은 다음 순번이 ${sequence}입니다.`,
  }),
  'pre-prepared': ({ me, sequence, digest }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}에 ${josa(digest, '을/를')} 수락하고 PREPARE로 투표합니다.`,
    because: '프라이머리가 서명한 제안이고, 이 뷰에서 그 순번에 다른 요청을 수락한 기록이 없습니다.',
  }),
  'conflicting-pre-prepare': (values) => ({
    did: `${josa(values.me, '이/가')} 두 번째 PRE-PREPARE를 거절했습니다.`,
    because: `${compareRequests(values)} 프라이머리가 한 뷰에서 둘 다에 서명했습니다.`,
  }),
  'wrong-digest': ({ me, sequence }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 PRE-PREPARE를 거절했습니다.`,
    because: '안에 든 요청이 프라이머리가 서명한 다이제스트와 맞지 않습니다.',
  }),
  'repeated-pre-prepare': ({ me, sequence }) => ({
    did: `${josa(me, '이/가')} 다시 온 PRE-PREPARE를 무시했습니다.`,
    because: `순번 ${sequence}에 같은 제안을 이미 수락했습니다.`,
  }),
  'prepare-mismatch': (values) => ({
    did: `${josa(values.me, '이/가')} 일치하지 않는 PREPARE를 세지 않았습니다.`,
    because: compareRequests(values),
  }),
  'commit-mismatch': (values) => ({
    did: `${josa(values.me, '이/가')} 일치하지 않는 COMMIT을 세지 않았습니다.`,
    because: compareRequests(values),
  }),
  'early-vote': ({ me, view, sequence }) => ({
    did: `${josa(me, '이/가')} 표를 보관했지만 아직 셀 수는 없습니다.`,
    because: `이 표와 비교할 뷰 ${view}, 순번 ${sequence}의 PRE-PREPARE가 없습니다.`,
  }),
  'repeated-vote': ({ me }) => ({
    did: `${josa(me, '이/가')} 표를 다시 세지 않았습니다.`,
    because: '그 레플리카에게서 같은 표를 이미 받았습니다.',
  }),
  'superseded-vote': ({ me, view, laterView }) => ({
    did: `${josa(me, '이/가')} 뷰 ${view}의 표를 무시했습니다.`,
    because: `같은 레플리카가 그 순번에 대해 이미 뷰 ${laterView}에서 투표했습니다.`,
  }),
  'few-prepares': ({ me, count, needed }) => ({
    did: `${josa(me, '이/가')} PREPARE를 세고 더 기다립니다.`,
    because: `${needed}표가 필요한데 ${count}표뿐입니다(${countPrepares(count)}).`,
  }),
  prepared: ({ me, sequence, digest, count }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 ${digest}에 대해 prepared 상태가 되었습니다.`,
    because: `자기 표를 포함해 정족수인 ${count}표가 모였습니다(${countPrepares(count)}).`,
  }),
  'late-prepare': ({ me }) => ({
    did: `${me}에게 이 PREPARE는 필요하지 않았습니다.`,
    because: '일치하는 표이지만, 이미 정족수를 모아 prepared 상태입니다.',
  }),
  'prepare-from-primary': ({ me, view, primary }) => ({
    did: `${josa(me, '이/가')} PREPARE를 세지 않았습니다.`,
    because: `${josa(primary, '은/는')} 뷰 ${view}의 프라이머리여서 PRE-PREPARE로 투표합니다. 두 번 세면 안 됩니다.`,
  }),
  'not-prepared': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}의 COMMIT을 보관하고 더 기다립니다.`,
    because: `일치하는 표이지만, ${me} 자신이 먼저 prepared 상태가 되어야 합니다.`,
  }),
  'few-commits': ({ me, from, count, needed }) => ({
    did: `${josa(me, '이/가')} ${from}의 COMMIT을 세고 더 기다립니다.`,
    because: `일치하는 COMMIT이 ${needed}개 필요한데, 자신의 것을 포함해 ${count}개뿐입니다.`,
  }),
  committed: ({ me, sequence, digest, count }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}에 ${josa(digest, '을/를')} 커밋했습니다.`,
    because: `prepared 상태이고, 일치하는 COMMIT이 자신의 것을 포함해 ${count}개 모여 정족수를 채웠습니다.`,
  }),
  'commit-skipped': ({ me, sequence, digest }) => ({
    did: `${josa(me, '이/가')} prepared 상태가 되자마자 순번 ${sequence}에 ${josa(digest, '을/를')} 커밋했습니다.`,
    because: '커밋 단계가 꺼져 있어서, 다른 레플리카도 prepared 상태인지 알지 못합니다.',
  }),
  'new-view-unchecked': ({ me, view }) => ({
    did: `NEW-VIEW가 정족수의 VIEW-CHANGE와 맞지 않는데도 ${josa(me, '이/가')} 뷰 ${view}에 들어갔습니다.`,
    because: 'NEW-VIEW 검증이 꺼져 있어서, 새 프라이머리의 제안을 그대로 믿습니다.',
  }),
  'late-commit': ({ me, from }) => ({
    did: `${me}에게 ${from}의 COMMIT은 필요하지 않았습니다.`,
    because: '일치하는 표이지만, 이미 정족수를 모아 커밋했습니다.',
  }),
  executed: ({ me, sequence }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}까지의 요청을 실행했습니다.`,
    because: '그 순번까지 빠짐없이 커밋되었습니다.',
  }),
  'earlier-first': ({ me, sequence, next }) => ({
    did: `${josa(me, '은/는')} ${josa(`순번 ${sequence}`, '을/를')} 아직 실행하지 않습니다.`,
    because: `순번 ${next}부터 실행해야 합니다.`,
  }),
  'reply-repeated': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}에게 응답을 다시 보냈습니다.`,
    because: '이미 실행한 요청이고, 그 결과를 보관하고 있습니다.',
  }),
  'request-executed': ({ me, client }) => ({
    did: `${josa(me, '이/가')} 전달받은 ${client}의 요청을 무시했습니다.`,
    because: '이미 실행한 요청입니다.',
  }),
  'request-outdated': ({ me, client }) => ({
    did: `${josa(me, '이/가')} ${client}의 오래된 요청을 무시했습니다.`,
    because: '같은 클라이언트의 더 새로운 요청을 이미 실행했습니다.',
  }),
  'checkpoint-counted': ({ me, sequence, count, needed }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 CHECKPOINT를 셌습니다.`,
    because: `레플리카 ${count}개가 이 상태에 서명했습니다. 서명이 ${needed}개 모이고 ${me}도 같은 상태에 이르면 안정 체크포인트가 됩니다.`,
  }),
  'checkpoint-proven': ({ me, sequence, needed }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}의 체크포인트 증명을 받아들였습니다.`,
    because: `메시지에 일치하는 CHECKPOINT가 정족수(${needed}개)만큼 들어 있습니다.`,
  }),
  'checkpoint-stable': ({ me, sequence, count }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}까지의 메시지를 버렸습니다.`,
    because: `정족수(${count}개)가 같은 상태에 서명해 안정 체크포인트가 되었습니다.`,
  }),
  'late-checkpoint': ({ me, low }) => ({
    did: `${me}에게 이 CHECKPOINT는 필요하지 않았습니다.`,
    because: `이미 순번 ${low}에 안정 체크포인트가 있습니다.`,
  }),
  'unusable-checkpoint': ({ me }) => ({
    did: `${josa(me, '이/가')} CHECKPOINT를 세지 않았습니다.`,
    because: '새로 셀 수 있는 표가 없습니다. 체크포인트를 만들 순번에서만, 레플리카마다 한 번만 셉니다.',
  }),
  'state-offered': ({ me, from, sequence }) => ({
    did: `${josa(me, '이/가')} ${from}의 상태 요청을 받아들였습니다.`,
    because: `순번 ${sequence} 이상의 체크포인트가 있습니다. 레플리카 f + 1개의 서명이 모이는 대로 보냅니다.`,
  }),
  'state-unavailable': ({ me, from, sequence }) => ({
    did: `${josa(me, '이/가')} ${from}의 상태 요청을 무시했습니다.`,
    because: `${me}에게는 순번 ${sequence} 이상의 체크포인트가 없습니다.`,
  }),
  'state-accepted': ({ me, from, sequence, needed }) => ({
    did: `${josa(me, '이/가')} ${from}에게서 받은 순번 ${sequence}의 상태를 설치합니다.`,
    because: `자신보다 앞선 상태이고, 레플리카 ${needed}개(f + 1) 이상이 그 다이제스트에 서명했습니다.`,
  }),
  'state-unproven': ({ me, from, sequence, needed }) => ({
    did: `${josa(me, '이/가')} ${from}에게서 받은 순번 ${sequence}의 상태를 거절했습니다.`,
    because: `레플리카 ${needed}개(f + 1)가 바로 이 상태에 서명했다는 유효한 증명이 없습니다.`,
  }),
  'state-unwanted': ({ me, from, sequence, isBusy }) => ({
    did: `${josa(me, '이/가')} ${from}에게서 받은 순번 ${sequence}의 상태를 무시했습니다.`,
    because: isBusy
      ? '지금은 요청을 실행하거나, 상태를 저장 또는 설치하는 중입니다.'
      : '이미 그 순번까지 실행했거나, 더 나중의 체크포인트가 필요합니다.',
  }),
  'request-not-executed': ({ me, view }) => ({
    did: askForView(me, view),
    because: '기다리던 요청이 실행되기 전에 타이머가 만료되었습니다.',
  }),
  'view-change-invalid': ({ me, view, signer }) => ({
    did: `${josa(me, '이/가')} ${signer}의 VIEW-CHANGE(뷰 ${view})를 거절했습니다.`,
    because: '보고한 내용의 증명이 유효하지 않거나, 서명한 노드가 레플리카가 아닙니다.',
  }),
  'few-view-changes': ({ me, view, count, needed }) => ({
    did: `${josa(me, '이/가')} VIEW-CHANGE를 세고 더 기다립니다.`,
    because: `뷰 ${view} 이상을 요청한 레플리카가 ${needed}개 필요한데, 자신을 포함해 ${count}개뿐입니다.`,
  }),
  'few-usable-view-changes': ({ me, view, needed }) => ({
    did: `${josa(me, '은/는')} 아직 ${josa(`뷰 ${view}`, '을/를')} 시작할 수 없습니다.`,
    because: `바로 그 뷰의 VIEW-CHANGE가 ${needed}개 필요합니다. 일부는 더 높은 뷰의 것이거나, 먼저 받아 와야 하는 오래된 요청을 보고합니다.`,
  }),
  'new-view-sent': ({ me, view, count, proposals }) => ({
    did: `${josa(me, '이/가')} 프라이머리로서 NEW-VIEW를 보내 ${josa(`뷰 ${view}`, '을/를')} 시작했습니다.`,
    because: `VIEW-CHANGE가 정족수(${count}개)만큼 모였습니다. 다시 제안할 순번은 ${proposals === 0 ? '없습니다' : `${proposals}개입니다`}.`,
  }),
  'new-view-accepted': ({ me, view, count, proposals }) => ({
    did: `${josa(me, '이/가')} NEW-VIEW를 수락하고 뷰 ${view}에 들어갔습니다.`,
    because: `VIEW-CHANGE ${count}개로 직접 계산한 결과가 프라이머리의 것과 같습니다. 이어받을 제안은 ${proposals === 0 ? '없습니다' : `${proposals}개입니다`}.`,
  }),
  'new-view-incomplete': ({ me, view, signer }) => ({
    did: `${josa(me, '은/는')} NEW-VIEW를 검증할 수 없어 아직 뷰 ${view}에 들어가지 않습니다.`,
    because: `NEW-VIEW가 근거로 든 ${signer}의 VIEW-CHANGE가 ${me}에게 없습니다.`,
  }),
  'new-view-unproven': ({ me, view, count, needed }) => ({
    did: `${josa(me, '이/가')} 뷰 ${view}의 NEW-VIEW를 거절했습니다.`,
    because:
      count < needed
        ? `레플리카 ${needed}개의 VIEW-CHANGE가 필요한데 ${count}개의 것만 근거로 들었습니다.`
        : '한 레플리카의 VIEW-CHANGE를 두 번 근거로 들었습니다.',
  }),
  'new-view-wrong': ({ me, view, sequence, digest, expected }) => ({
    did: `${josa(me, '이/가')} 뷰 ${view}의 NEW-VIEW를 거절했습니다.`,
    because:
      expected === null
        ? `VIEW-CHANGE에 근거가 없는 제안이 순번 ${sequence}에 더 들어 있습니다.`
        : `VIEW-CHANGE에 따르면 순번 ${sequence}에는 ${josa(expected, '을/를')} 제안해야 하는데, ${digest === null ? '그 자리에 유효한 제안이 없습니다' : `${josa(digest, '을/를')} 제안했습니다`}.`,
  }),
  'new-view-refused': ({ me, view }) => ({
    did: askForView(me, view),
    because: `뷰 ${view - 1}의 프라이머리가 잘못된 NEW-VIEW에 서명했으므로 타이머를 기다리지 않습니다.`,
  }),
  'batch-received': ({ me, digest }) => ({
    did: `${josa(me, '이/가')} ${digest}의 사본을 받았습니다.`,
    because: '같은 다이제스트만 알고 요청은 없는 순번에만 이 사본을 씁니다.',
  }),
  'new-view-awaited': ({ me, view, count, primary }) => ({
    did: `${josa(me, '이/가')} 타이머를 켜고 ${primary}의 NEW-VIEW를 기다립니다.`,
    because: `레플리카 ${count}개가 뷰 ${view} 이상을 요청해 정족수를 채웠습니다. 뷰는 그 뷰의 프라이머리만 시작할 수 있습니다.`,
  }),
  'no-new-view': ({ me, view }) => ({
    did: askForView(me, view),
    because: `뷰 ${view - 1}의 유효한 NEW-VIEW가 오기 전에 타이머가 만료되었습니다.`,
  }),
  'few-have-left': ({ me, ownView, count, needed }) => ({
    did: `${josa(me, '이/가')} VIEW-CHANGE를 기록했지만 합류하지는 않습니다.`,
    because: `뷰 ${ownView}보다 높은 뷰를 요청한 레플리카가 ${count}개뿐이어서 거짓일 수 있습니다. ${needed}개(f + 1)가 필요합니다.`,
  }),
  'others-left': ({ me, view, count }) => ({
    did: `${josa(me, '이/가')} ${josa(`뷰 ${view}`, '으로/로')} 바꾸는 데 합류했습니다.`,
    because: `다른 레플리카 ${count}개가 그 뷰 이상을 요청했습니다. 거짓말할 수 있는 f개보다 많습니다.`,
  }),
  status: ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${josa(from, '이/가')} 놓친 메시지가 있는지 확인했습니다.`,
    because: `상태 알림에는 ${from}의 진행 상황이 담겨 있어, 빠진 메시지를 다시 보내 줄 수 있습니다.`,
  }),
  'status-too-soon': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}의 상태 알림을 무시했습니다.`,
    because: `방금 ${from}의 다른 상태 알림을 처리했습니다.`,
  }),
  'own-vote-unsaved': ({ me }) => ({
    did: `${josa(me, '이/가')} 표를 세고 더 기다립니다.`,
    because: '일치하는 표이지만, 이 단계의 자기 표가 디스크에 저장되어야 다음으로 넘어갑니다.',
  }),
  'few-witnesses': ({ me, sequence, count, needed, isReport }) => ({
    did: `${josa(me, '은/는')} ${josa(`순번 ${sequence}`, '을/를')} 아직 커밋된 것으로 보지 않습니다.`,
    because: `${countWitnesses(count, isReport)} ${needed}개가 필요합니다.`,
  }),
  learned: ({ me, sequence, digest, count, isReport }) => ({
    did: `${josa(me, '이/가')} 순번 ${sequence}에 ${josa(digest, '이/가')} 커밋된 것을 알게 되었습니다.`,
    because: `${countWitnesses(count, isReport)} ${isReport ? '거짓말할 수 있는 f개보다 많습니다.' : '정족수를 채우는 수입니다.'}`,
  }),
  'nothing-to-learn': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}의 메시지에서 새로 알게 된 것은 없습니다.`,
    because: '메시지에 담긴 순번은 이미 결과를 알고 있거나 워터마크 밖에 있습니다.',
  }),
  'batch-not-committed': ({ me, view }) => ({
    did: askForView(me, view),
    because: '정족수와 통신이 되는데도, 수락한 제안이 오랫동안 커밋되지 않았습니다.',
  }),
  'queue-full': ({ me, client }) => ({
    did: `${josa(me, '이/가')} ${client}의 요청을 버렸습니다.`,
    because: '대기 중인 요청이 이미 너무 많습니다.',
  }),
  'not-permitted': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}의 메시지를 무시했습니다.`,
    because: `${josa(from, '은/는')} ${me}에게 이런 메시지를 보낼 수 없습니다.`,
  }),
  'own-message': ({ me, from }) => ({
    did: `${josa(me, '이/가')} ${from}에게서 전달받은 메시지를 무시했습니다.`,
    because: `${me} 자신이 서명한 메시지입니다.`,
  }),
  'view-too-high': ({ me, view, ownView }) => ({
    did: `${josa(me, '이/가')} VIEW-CHANGE를 무시했습니다.`,
    because: `메시지의 뷰(${view})가 ${me}의 뷰(${ownView})보다 터무니없이 높습니다.`,
  }),
};
