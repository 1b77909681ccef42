import { renderUnicodeCompact } from 'uqr';

/** Formats the startup message for the terminal: the server's URLs and a QR code of the first LAN URL. */
export function formatBanner(localUrl: string, lanUrls: readonly string[], isSelfSigned: boolean): string {
  const [first] = lanUrls;
  const lines = ['', `  Quorate is running.`, '', `  On this machine:  ${localUrl}`];
  for (const url of lanUrls) lines.push(`  In this network:  ${url}`);
  if (first === undefined)
    lines.push(
      '  In this network:  not reachable (no network, or --host is a loopback address)',
      '  On an IPv6-only network, use --host ::',
    );
  else lines.push('', renderUnicodeCompact(first, { border: 2 }).replaceAll(/^/gm, '  '));
  if (first?.startsWith('http:'))
    lines.push(
      '',
      '  Ask the class to keep their screens on. With --https, phones stay awake automatically,',
      '  but each browser shows a certificate warning first.',
    );
  if (isSelfSigned)
    lines.push(
      '',
      '  With HTTPS, phones keep their screens on. When typing the address, include https://.',
      '  The certificate is self-signed, so each browser warns that the connection is not private.',
      '  Press Advanced (in Safari, Show Details), then continue to the page.',
    );
  lines.push('', '  Press Ctrl-C to stop.', '');
  return `${lines.join('\n')}\n`;
}
