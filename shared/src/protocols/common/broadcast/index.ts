export { decodeBroadcastReply } from './reply.js';
export { createDeliveryInvariants } from './trace-invariants.js';
