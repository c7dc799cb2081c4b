import { Reader, Writer } from "@naru/protocol";
import {
  decodeConsumerProtocolAssignment,
  encodeConsumerProtocolAssignment,
} from "@naru/protocol/messages/consumer-protocol-assignment";
import {
  decodeConsumerProtocolSubscription,
  encodeConsumerProtocolSubscription,
} from "@naru/protocol/messages/consumer-protocol-subscription";
import type { MemberAssignment, MemberMetadata } from "../../types/index.js";
import { asBuffer } from "../as-buffer.ts";

/** KafkaJS writes the assigner's own version number before the fields of version 0. */
const FORMAT = 0;
const INITIAL_BYTES = 512;

type Draft<Value> = Omit<Value, "userData"> & { userData?: Buffer | string | null };

/** The subscriptions and assignments that members of a classic group exchange. */
export const AssignerProtocol = {
  MemberMetadata: {
    encode({ version, topics, userData }: Draft<MemberMetadata>): Buffer {
      const draft = { topics, userData: bytesOf(userData) };
      return encodeVersioned(version, (writer) =>
        encodeConsumerProtocolSubscription(writer, draft, FORMAT),
      );
    },
    decode(bytes: Buffer): MemberMetadata {
      const reader = new Reader(bytes);
      const version = reader.int16("version");
      const { topics, userData } = decodeConsumerProtocolSubscription(reader, FORMAT);
      return { version, topics: [...topics], userData: (userData && asBuffer(userData))! };
    },
  },
  MemberAssignment: {
    encode({ version, assignment, userData }: Draft<MemberAssignment>): Buffer {
      const assignedPartitions = Object.entries(assignment).map(([topic, partitions]) => ({
        topic,
        partitions,
      }));
      const draft = { assignedPartitions, userData: bytesOf(userData) };
      return encodeVersioned(version, (writer) =>
        encodeConsumerProtocolAssignment(writer, draft, FORMAT),
      );
    },
    /** Returns null for a member that the leader did not assign anything. */
    decode(bytes: Buffer): MemberAssignment | null {
      if (bytes.length < Int16Array.BYTES_PER_ELEMENT) return null;
      const reader = new Reader(bytes);
      const version = reader.int16("version");
      const { assignedPartitions, userData } = decodeConsumerProtocolAssignment(reader, FORMAT);
      const assignment = Object.fromEntries(
        assignedPartitions.map(({ topic, partitions }) => [topic, [...partitions]]),
      );
      return { version, assignment, userData: (userData && asBuffer(userData))! };
    },
  },
};

function bytesOf(userData: Buffer | string | null = ""): Buffer | null {
  return typeof userData === "string" ? Buffer.from(userData) : userData;
}

function encodeVersioned(version: number, encode: (writer: Writer) => void): Buffer {
  const writer = new Writer(INITIAL_BYTES);
  writer.int16(version);
  encode(writer);
  return asBuffer(writer.toBytes());
}
