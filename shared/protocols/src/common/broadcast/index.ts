export { decodeBroadcastReply } from './ids.js';
