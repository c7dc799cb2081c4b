/** The JSON value of a record in the email topic. */
export interface Email {
  readonly id: number;
  readonly to: string;
  readonly text: string;
}
