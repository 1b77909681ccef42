/**
 * The per-peer rate limit for sending and logging notices that a message was rejected, so that a flood of
 * invalid messages does not cause a flood of replies.
 */
export const rejectionNoticeRateLimits = { burst: 5, perSecond: 0.5 } as const;
