import { useEffect, useState } from 'preact/hooks';

/** Returns true once a condition has held continuously for `durationMs`. */
export function useLasting(isSo: boolean, forMs: number): boolean {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    if (!isSo) return undefined;
    const timer = setTimeout(() => setLong(true), forMs);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [isSo, forMs]);
  return isSo && isLong;
}
