import type { ApiError } from "@naru/protocol";
import type { ConsumerGroup } from "../consumer/consumer-group.ts";
import type { ConsumerMember } from "../consumer/consumer-member.ts";
import { memberById, memberByInstance } from "../consumer/find-member.ts";

/** Finds the classic member that sent a request. Its generation must be the member epoch. */
export function classicMemberOf(
  group: ConsumerGroup,
  sender: {
    readonly memberId: string;
    readonly groupInstanceId: string | null;
    readonly generationId: number;
  },
): (ConsumerMember & { readonly classic: object }) | ApiError {
  const { memberId, groupInstanceId, generationId } = sender;
  const member =
    groupInstanceId === null
      ? memberById(group, memberId)
      : memberByInstance(group, groupInstanceId, memberId);
  if ("error" in member) return member;

  const { classic, memberEpoch } = member;
  if (classic === null) {
    const message = `Member ${memberId} does not use the classic protocol.`;
    return { error: "UNKNOWN_MEMBER_ID", message };
  }
  if (memberEpoch !== generationId) {
    return {
      error: "ILLEGAL_GENERATION",
      message:
        `The request generation id ${generationId} is not equal to the member epoch ` +
        `${memberEpoch} of member ${memberId}.`,
    };
  }
  return { ...member, classic };
}

/** Returns the name of the member's preferred protocol, for use in responses. */
export function protocolOf({ classic }: ConsumerMember): string | null {
  return classic?.supportedProtocols[0]?.name ?? null;
}
