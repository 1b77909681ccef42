/** Whether a URL has a loopback or wildcard host, so that it does not work from other machines. */
export function isLoopback({ hostname }: URL): boolean {
  return /^((.+\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostname);
}
