/** How long an acceptor's grant lasts. It is also the election timeout. */
export const grantMs = 440;
/** The clock drift that the protocol is configured to tolerate. */
export const driftPercent = 10;
/** How long the lease lasts on the leader's clock. */
export const leaseMs = Math.round(grantMs / (1 + driftPercent / 100));
