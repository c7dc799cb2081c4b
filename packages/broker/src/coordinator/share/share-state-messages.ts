/** The layout that the requests of the five share state APIs have in common. */
export interface ShareStateRequest<Fields> {
  readonly groupId: string;
  readonly topics: readonly Topic<Fields>[];
}

/** The layout that the responses of the five share state APIs have in common. */
export interface ShareStateResponse<Value> {
  readonly results: readonly Topic<
    Value & { readonly errorCode: number; readonly errorMessage: string | null }
  >[];
}

interface Topic<Fields> {
  readonly topicId: string;
  readonly partitions: readonly (Fields & { readonly partition: number })[];
}
