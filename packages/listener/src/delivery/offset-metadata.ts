// The format is defined in the client, because the lag monitor also reads it.
export {
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  METADATA_BYTES,
  METADATA_LENGTH_MAX,
  METADATA_SPAN,
  METADATA_SPAN_WITHOUT_BASE,
  varintBytes,
  type OffsetRange,
} from "@naru/client/parts";
