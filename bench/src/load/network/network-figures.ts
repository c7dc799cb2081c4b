/** The durations of one client's steps. */
export interface NetworkFigures {
  /** Time from creating the client to the acknowledgement of its first record. */
  readonly firstSendMs: number;
  /** Total time of all awaited sends. */
  readonly sendMs: number;
  /** Time from creating the client to the first record that a new group consumes. */
  readonly firstRecordMs: number;
  /**
   * Time from creating the client to the last consumed record. One fetch may return all records.
   */
  readonly consumeMs: number;
}
