export { AssignmentMonitor } from './assignment-monitor.js';
export { createCustomProtocol } from './protocol.js';
