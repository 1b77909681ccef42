import { useEffect, useState } from 'preact/hooks';

/** Returns true once a condition has held continuously for `durationMs`. */
export function useSustainedCondition(condition: boolean, durationMs: number): boolean {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    if (!condition) return undefined;
    const timer = setTimeout(() => setLong(true), durationMs);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [condition, durationMs]);
  return condition && isLong;
}
