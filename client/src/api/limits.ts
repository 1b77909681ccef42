/**
 * Maximum number of voters (nodes that count towards a quorum) in a run. It does not limit the number of
 * other nodes.
 */
export const maxVoters = 9;
/**
 * The reasons why a scripted scenario can pause a run: to put a question to the class, or to wait for a
 * command from each side of a network partition.
 */
export const pauseReasons = ['poll', 'commands'] as const;
