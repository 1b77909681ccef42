export { decodeBroadcastReply } from './accepted.js';
