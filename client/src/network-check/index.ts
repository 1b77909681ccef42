export { type CheckAddresses, isLoopback, resolveCheckAddresses } from './addresses.js';
export type { NetworkCheckError } from './check-error.js';
export type { CheckResults, PartialCheckResults } from './findings.js';
export { type FirewallRule, requiredFirewallRules } from './firewall-rules.js';
export { HostNetworkCheck, type OpenCheckSession } from './host-check.js';
export { isNetworkCheckRoom } from './members.js';
export { PhoneNetworkCheck } from './phone-check.js';
export type { PhoneStatus } from './phone-list.js';
export {
  type CheckName,
  type CheckStatus,
  type CheckSummary,
  checkNames,
  checkStatus,
  isBlockingFailure,
  type NetworkAdvice,
  type PhoneVerdict,
  phoneVerdict,
  summariseChecks,
} from './verdict.js';
