/** The durations of one client's steps. */
export interface NetworkFigures {
  /** From creating the client to the acknowledgement of its first record. */
  readonly firstSendMs: number;
  /** Of all awaited sends. */
  readonly sendMs: number;
  /** From creating the client to the first record of a new group. */
  readonly firstRecordMs: number;
  /** From creating the client to the last record. One fetch may return all records. */
  readonly consumeMs: number;
}
