/**
 * Codecs for the control records of the metadata log. Each body carries its own version field, and
 * is always written and read as version 0. Kafka fails to start on a version 1 LeaderChangeMessage.
 */
import { Reader, Writer } from "@naru/protocol";
import type { ControlRecord, ControlRecordType } from "@naru/protocol";
import {
  decodeKRaftVersionRecord,
  encodeKRaftVersionRecord,
} from "@naru/protocol/messages/kraft-version-record";
import { encodeLeaderChangeMessage } from "@naru/protocol/messages/leader-change-message";
import { encodeSnapshotFooterRecord } from "@naru/protocol/messages/snapshot-footer-record";
import { encodeSnapshotHeaderRecord } from "@naru/protocol/messages/snapshot-header-record";
import { decodeVotersRecord, encodeVotersRecord } from "@naru/protocol/messages/voters-record";
import type { VotersRecord, VotersRecordDraft } from "@naru/protocol/messages/voters-record";

/** Creates the first record of an epoch, for a leader that is the only voter. */
export function leaderChange(leaderId: number): ControlRecord {
  const voters = [{ voterId: leaderId }];
  return controlRecord("LEADER_CHANGE", (writer) => {
    encodeLeaderChangeMessage(writer, { version: 0, leaderId, voters, grantingVoters: voters }, 0);
  });
}

export function snapshotHeader(lastContainedLogTimestamp: number): ControlRecord {
  return controlRecord("SNAPSHOT_HEADER", (writer) => {
    encodeSnapshotHeaderRecord(writer, { version: 0, lastContainedLogTimestamp }, 0);
  });
}

export function snapshotFooter(): ControlRecord {
  return controlRecord("SNAPSHOT_FOOTER", (writer) => {
    encodeSnapshotFooterRecord(writer, { version: 0 }, 0);
  });
}

/**
 * Creates a kraft.version record. Level 1 stores the voters in the log (KIP-853), 0 in the config.
 */
export function kraftVersion(level: number): ControlRecord {
  return controlRecord("KRAFT_VERSION", (writer) => {
    encodeKRaftVersionRecord(writer, { version: 0, kRaftVersion: level }, 0);
  });
}

export function kraftVoters(voters: VotersRecordDraft["voters"]): ControlRecord {
  return controlRecord("KRAFT_VOTERS", (writer) => {
    encodeVotersRecord(writer, { version: 0, voters }, 0);
  });
}

export function readKraftVersion(value: Uint8Array): number {
  return decodeKRaftVersionRecord(new Reader(value), 0).kRaftVersion;
}

export function readKraftVoters(value: Uint8Array): VotersRecord["voters"] {
  return decodeVotersRecord(new Reader(value), 0).voters;
}

function controlRecord(type: ControlRecordType, encode: (writer: Writer) => void): ControlRecord {
  const writer = new Writer(512);
  encode(writer);
  return { type, value: writer.toBytes() };
}
