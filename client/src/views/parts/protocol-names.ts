import { strings } from '../../strings/index.js';

type Words = { readonly name: string; readonly text: string };

function introductionOf(protocol: string): Words {
  const known: { readonly [name: string]: Words } = strings.value.protocols;
  return known[protocol] ?? { name: protocol, text: '' };
}

/** Returns a protocol's display name. */
export function protocolName(protocol: string): string {
  return introductionOf(protocol).name;
}

/** Returns a short description of a protocol's guarantees. */
export function protocolText(protocol: string): string {
  return introductionOf(protocol).text;
}
