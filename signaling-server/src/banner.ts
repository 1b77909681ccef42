import { renderUnicodeCompact } from 'uqr';

/** The teacher's lines on the terminal: the addresses, and a QR code of the one that phones reach. */
export function banner(localUrl: string, lanUrls: readonly string[], isSelfSigned: boolean): string {
  const [first] = lanUrls;
  const lines = ['', `  Quorate is running.`, '', `  On this machine:  ${localUrl}`];
  for (const url of lanUrls) lines.push(`  In this network:  ${url}`);
  if (first === undefined)
    lines.push(
      '  In this network:  not reachable (no network, or --host keeps it here)',
      '  An IPv6-only network needs --host ::',
    );
  else lines.push('', renderUnicodeCompact(first, { border: 2 }).replaceAll(/^/gm, '  '));
  if (first?.startsWith('http:'))
    lines.push(
      '',
      '  Ask the class to keep their screens on. With --https phones do that by themselves,',
      '  but each first warns of the certificate.',
    );
  if (isSelfSigned)
    lines.push(
      '',
      '  Over https:// phones keep their screens on. Whoever types the address must type that, too.',
      '  Each browser first warns that the connection is not private: nobody vouches for this certificate.',
      '  Press Advanced (in Safari Show Details), then go on to the page all the same.',
    );
  lines.push('', '  Ctrl-C stops it.', '');
  return `${lines.join('\n')}\n`;
}
