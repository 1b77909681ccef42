import { strings } from '../../strings/index.js';

type ProtocolSummary = { readonly name: string; readonly text: string };

function summaryOf(protocol: string): ProtocolSummary {
  const known: { readonly [name: string]: ProtocolSummary } = strings.value.protocols;
  return known[protocol] ?? { name: protocol, text: '' };
}

/** Returns a protocol's display name. */
export function protocolName(protocol: string): string {
  return summaryOf(protocol).name;
}

/** Returns a short description of a protocol's guarantees. */
export function protocolDescription(protocol: string): string {
  return summaryOf(protocol).text;
}
