import { joinUserTexts } from '../../ui/text/direction.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatEntryRange } from '../../ui/text/lists.ko.js';
import type { answerText } from './answer.text.js';

const afterPromises = (quorums: string | null): string =>
  quorums === null ? '어느 정족수의 약속을 받든' : `${quorums}의 약속을 받으면`;

export const situationAnswer: typeof answerText.value = {
  noQuorum: '서로 통신할 수 있는 노드가 정족수에 못 미칩니다.',
  quorums: (sets, omitted) =>
    omitted === 0 ? sets.join(' 또는 ') : `${sets.join(', ')} 등 정족수 ${sets.length + omitted}개 중 하나`,
  raft: {
    canWin: '당선 가능',
    nobody: '지금은 아무도 당선될 수 없습니다.',
    winners: (names) => `지금 당선될 수 있는 노드는 ${joinUserTexts(names)}입니다.`,
    needs: (quorum, nodes) => `후보는 ${nodes}표 중 ${quorum}표를 얻어야 합니다.`,
    noRestriction: '선거 제한이 꺼져 있어 로그를 비교하지 않습니다.',
    common: (winners, count) =>
      `표시된 ${formatEntryRange(1, count)}는 ${winners === 1 ? '당선될 노드의' : '누가 당선되든 리더의'} 로그에 있습니다.`,
    wins: (name, voters) => `${name}: ${joinUserTexts(voters)}의 표로 당선될 수 있습니다.`,
    loses: (name, voters) =>
      voters.length > 1
        ? `${name}: ${joinUserTexts(voters)}의 ${voters.length}표뿐입니다.`
        : `${name}: 자기 표뿐입니다.`,
    hasVoted: (names) =>
      `${appendKoreanParticle(joinUserTexts(names), '은/는')} 그 임기에 이미 투표했습니다.`,
    laterTerm: (names) => `${joinUserTexts(names)}의 임기가 더 높습니다.`,
    mustBeFirst: (names) =>
      `${joinUserTexts(names)}의 더 높은 임기를 알게 되면 물러나므로, 표가 먼저 도착해야 합니다.`,
    scope: '입력한 상황에서 치르는 첫 선거에 대한 답입니다. 그 뒤의 선거는 결과가 다를 수 있습니다.',
  },
  paxos: {
    none: '아직 선택된 값이 없습니다.',
    noneHeld:
      '같은 제안 번호로 값을 가진 정족수가 없습니다. 이 규칙에서는 선택된 값이 덮어써졌을 수도 있습니다.',
    several: (values) => `${values.map((value) => `“${value}”`).join(', ')} 모두 선택되어 합의가 깨졌습니다.`,
    chosen: (value) => `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었습니다.`,
    maybe: (value) => `${appendKoreanParticle(`“${value}”`, '이/가')} 선택되었을 수도 있습니다.`,
    rule: (quorum, nodes) => `수락자 ${nodes}개 중 ${quorum}개가 같은 제안 번호로 수락하면 값이 선택됩니다.`,
    accepted: (names, ballot) =>
      `${appendKoreanParticle(joinUserTexts(names), '이/가')} ${ballot}번 제안으로 수락했습니다.`,
    unclear: (names) =>
      `${appendKoreanParticle(joinUserTexts(names), '이/가')} 이 값을 갖고 있지만 제안 번호가 서로 다릅니다. 수락자는 마지막으로 수락한 제안만 기억합니다.`,
    bound: (value, quorums) =>
      `${afterPromises(quorums)} 새 제안자는 ${appendKoreanParticle(`“${value}”`, '을/를')} 제안해야 합니다.`,
    free: (quorums) => `${afterPromises(quorums)} 새 제안자는 자기 값을 제안할 수 있습니다.`,
    depends: (values, isFree) =>
      `정족수에 따라 새 제안자는 ${[...values.map((value) => `“${value}”`), ...(isFree ? ['자기 값'] : [])].join(', ')} 중 하나를 제안합니다.`,
    scope: '입력한 상황에서 처음 나오는 새 제안에 대한 답입니다.',
  },
  zab: {
    only: (names) => `어느 정족수든 ${joinUserTexts(names)}의 히스토리를 채택합니다.`,
    depends: '정족수에 따라 채택되는 히스토리가 다릅니다.',
    rule: (quorum, nodes) =>
      `정족수는 ${nodes}개 중 ${quorum}개이고, 그중 가장 최신인 히스토리를 채택합니다. currentEpoch를 먼저 비교하고, 같으면 zxid를 비교합니다.`,
    adopted: (names, epoch, zxid, quorums) =>
      `${joinUserTexts(names)}의 히스토리는 currentEpoch가 ${epoch}이고, ${zxid === null ? '비어 있습니다' : `마지막 zxid가 ${zxid}입니다`}.${quorums === null ? '' : ` 정족수가 ${quorums}일 때 채택됩니다.`}`,
    scope: '입력한 상황에서 처음 시작되는 새 에포크에 대한 답입니다.',
  },
};
