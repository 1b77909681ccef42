export { defaultServerLimits, type ServerLimits } from './limits.js';
export { createSignalingServer, type SignalingServer, type SignalingServerOptions } from './server.js';
