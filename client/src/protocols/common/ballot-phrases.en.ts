/** Compares a ballot that an acceptor has not rejected with its earlier promise, which is 0 if it had made none. */
export function compareWithPromise(me: string, ballot: number, promised: number): string {
  if (promised === 0) return `${me} had no record of an earlier promise.`;
  if (promised === ballot) return `Ballot ${ballot} is the highest that ${me} has promised.`;
  return `Ballot ${ballot} is higher than ${promised}, the highest that ${me} had promised.`;
}
