export {
  FrameReader,
  getChannelForPriorityClass,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  MessageWriter,
  type WirePriorityClass,
} from './framing.js';
export {
  type ChannelName,
  type FrameLane,
  type LinkViolationCode,
  linkViolationCodes,
  PeerProtocolViolation,
} from './lanes.js';
export { QUEUE_LIMITS, SendQueue } from './send-queue.js';
