export type { CheckResults, PartialCheckResults } from './findings.js';
export { HostNetworkCheck, type OpenCheckSession } from './host-check.js';
export { isNetworkCheckRoom } from './members.js';
export { PhoneNetworkCheck } from './phone-check.js';
export type { PhoneStatus } from './phone-list.js';
export { isLoopback, type CheckAddresses, resolveCheckAddresses } from './places.js';
export { type FirewallRule, requiredFirewallRules } from './rules.js';
export type { NetworkCheckError } from './trouble.js';
export {
  type NetworkAdvice,
  type CheckName,
  checkNames,
  isBlockingFailure,
  type CheckStatus,
  checkStatus,
  type CheckSummary,
  summariseChecks,
  type PhoneVerdict,
  phoneVerdict,
} from './verdict.js';
