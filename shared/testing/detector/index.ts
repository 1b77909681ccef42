export { TestCluster } from './test-cluster.js';
export { makeAck, makePing, makePingReq, makePingReqResponse, TestDetector } from './test-detector.js';
