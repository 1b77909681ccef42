const controlCharacter = /[^ -~\u00a0-\uffff]/g;

/**
 * Quotes untrusted text as a CSV field (RFC 4180) on one line. Text that a spreadsheet would run as a formula gets a
 * leading apostrophe, also after a semicolon, which separates cells in some locales.
 */
export function quoteCsvField(text: string): string {
  const escaped = text.replace(controlCharacter, ' ').replace(/(^|;)([\s"]*[=+@-])/g, "$1'$2");
  return `"${escaped.replaceAll('"', '""')}"`;
}
