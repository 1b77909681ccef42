/**
 * The per-peer rate limit for sending and logging refusals, so that a flood of garbage does not cause a flood
 * of replies.
 */
export const refusalLimits = { maxMessages: 5, messagesPerSecond: 0.5 } as const;
