export { PartiallyConnectedRoom } from './sparse-room.js';
