export {
  channelOf,
  FrameReader,
  MAX_FRAME_BYTES,
  MAX_MESSAGE_BYTES,
  MessageWriter,
  type WireLane,
} from './framing.js';
export { type ChannelName, type Lane, MeshViolation, type ViolationCode, violationCodes } from './lanes.js';
export { QUEUE_LIMITS, SendQueue } from './send-queue.js';
