import { expect, test } from 'vitest';
import { behaviour } from '../byzantine/text.ko.js';
import { cause, narration } from './text.ko.js';

const outcome = '“피자”가 커밋되었습니다.';

test.each([
  [cause.crashed(['민지']), '민지가 다운되었는데도'],
  [cause.silent(['Jun']), 'Jun이 응답하지 않는데도'],
  [cause.faults.delay([]), '모든 링크가 느려졌는데도'],
  [cause.faults.drop(['Ada']), 'Ada의 링크에서 메시지가 유실되는데도'],
  [cause.faults.duplicate(['Ada', 'Jun']), 'Ada–Jun 링크에서 메시지가 중복되는데도'],
  [behaviour.active.equivocating(null), '내 노드가 거짓말을 하는데도'],
  [behaviour.active.manual(['Ada']), 'Ada가 비잔틴 노드인데도'],
])('joins the Korean fault "%s" and its outcome into one sentence', (fault, clause) => {
  expect(narration.despite(fault, outcome)).toBe(`${clause} ${outcome}`);
});
