/**
 * Derives a label such as `Chrome/phone` from a user agent string. It is only displayed in the tab list and
 * affects no behaviour.
 */
export function describeBrowser(userAgent: string): string {
  const brand = /Edg\//.test(userAgent)
    ? 'Edge'
    : /Firefox\//.test(userAgent)
      ? 'Firefox'
      : /Chrome\/|Chromium\//.test(userAgent)
        ? 'Chrome'
        : /Safari\//.test(userAgent)
          ? 'Safari'
          : 'other';
  const device = /iPad|Tablet/.test(userAgent)
    ? 'tablet'
    : /Mobi|Android/.test(userAgent)
      ? 'phone'
      : 'laptop';
  return `${brand}/${device}`;
}
