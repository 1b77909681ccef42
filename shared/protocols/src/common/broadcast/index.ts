export { decodeBroadcastReply } from './reply.js';
