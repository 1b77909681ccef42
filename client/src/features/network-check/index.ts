export { type NetworkCheckAddresses, resolveNetworkCheckAddresses } from './addresses.js';
export type { NetworkCheckError } from './check-error.js';
export type { NetworkCheckResults, PartialNetworkCheckResults } from './findings.js';
export { type FirewallRule, listRequiredFirewallRules } from './firewall-rules.js';
export { HostNetworkCheck, type RunningNetworkCheck } from './host-check.js';
export { isNetworkCheckRoom } from './members.js';
export { PhoneNetworkCheck } from './phone-check.js';
export type { PhoneStatus } from './phone-list.js';
export {
  computePhoneVerdict,
  getNetworkCheckStatus,
  isBlockingFailure,
  type NetworkAdvice,
  type NetworkCheckName,
  type NetworkCheckStatus,
  type NetworkCheckSummary,
  networkCheckNames,
  type PhoneVerdict,
  summariseChecks,
} from './verdict.js';
