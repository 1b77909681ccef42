/** The room fuzzer is part of the client, which is not compiled for Node, so it runs from a bundle of this module. */
export const roomFuzzerEntry = 'client/testing/room-fuzzer/run-seed.ts';

/** Default number of random actions in a fuzzed room. */
export const defaultRoomSteps = 40;
