import { appendKoreanParticle as josa } from '../../ui/text/josa.js';

export function formatBallot(ballot: number, particle: Parameters<typeof josa>[1]): string {
  return josa(`제안 번호 ${ballot}`, particle);
}

/** Compares a ballot that an acceptor has not rejected with its earlier promise, which is 0 if it had made none. */
export function compareWithPromise(me: string, ballot: number, promised: number): string {
  if (promised === 0) return `${josa(me, '은/는')} 앞서 약속한 기록이 없었습니다.`;
  if (promised === ballot)
    return `${formatBallot(ballot, '은/는')} ${josa(me, '이/가')} 약속한 가장 큰 번호입니다.`;
  return `${formatBallot(ballot, '은/는')} ${josa(me, '이/가')} 약속했던 가장 큰 번호 ${promised}보다 큽니다.`;
}
