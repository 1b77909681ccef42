/**
 * Returns copies of a message that a parser must reject, each with an extra, missing or wrongly typed field.
 */
export function createMalformedMessages(message: object): readonly object[] {
  const fields = Object.keys(message).filter((field) => field !== 'type');
  return [
    { ...message, more: 1 },
    ...fields.map((field) => ({ ...message, [field]: undefined })),
    ...fields.map((field) => ({ ...message, [field]: {} })),
  ];
}
