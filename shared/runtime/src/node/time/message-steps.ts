/** What a manual step can do with one waiting message. `duplicate` delivers it twice. */
export const messageStepKinds = ['deliver', 'duplicate', 'delay', 'lose'] as const;
export type MessageStepKind = (typeof messageStepKinds)[number];

/** The time by which one `delay` step postpones a message, in cluster ms. */
export const messageStepDelayMs = 120;
