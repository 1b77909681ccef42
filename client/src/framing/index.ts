export {
  FrameReader,
  getChannelForLane,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  MessageWriter,
  type WireLane,
} from './framing.js';
export {
  type ChannelName,
  type FrameLane,
  type LinkViolationCode,
  linkViolationCodes,
  MeshViolation,
} from './lanes.js';
export { QUEUE_LIMITS, SendQueue } from './send-queue.js';
